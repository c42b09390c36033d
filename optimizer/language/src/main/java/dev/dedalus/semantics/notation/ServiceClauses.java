package dev.dedalus.semantics.notation;

import dev.dedalus.library.RaftSchema;
import dev.dedalus.semantics.RowRules;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Merging;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Reliability;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Suggestion;
import java.util.List;

/**
 * Refuses the clauses of a {@code service} in other components, and invalid uses of them in a
 * service.
 */
record ServiceClauses(Scope scope, boolean isService) {
  void check(Declaration.Channel channel) {
    channel.shardedBy().ifPresent(key -> require("channel .. sharded by", key.span()));
    channel.reliable().ifPresent(clause -> check(channel, clause));
  }

  private void check(Declaration.Channel channel, Reliability clause) {
    if (isService) {
      scope.report(
          DiagnosticCode.RELIABLE_CHANNEL,
          clause.span(),
          "the messages of a service are always reliable",
          "replace the clause with `sharded by` and the receiver's key");
    } else if (!channel.rows().isEmpty()) {
      scope.report(
          DiagnosticCode.RELIABLE_CHANNEL,
          clause.span(),
          "a reliable channel cannot have rows",
          "declare a column with a `set` instead, and fill it with `collect`");
    }
    List<String> names = NamedColumns.names(channel.columns());
    for (Declaration.ColumnName column : Statements.joined(clause.from(), clause.to())) {
      if (!names.contains(column.name())) {
        scope.report(
            DiagnosticCode.RELIABLE_CHANNEL,
            column.span(),
            "`%s` has no column `%s`".formatted(channel.name(), column.name()),
            Suggestion.or(column.name(), names, "add the key to the channel's columns"));
      }
    }
  }

  void checkSentByTest(String request, Span span) {
    if (scope
        .declaration(request, Declaration.Request.class)
        .filter(one -> one.handling().isBackground())
        .isPresent()) {
      scope.report(
          DiagnosticCode.SERVICE_TEST,
          span,
          "a client cannot send `" + request + "`",
          "send a request whose rules cause it");
    }
  }

  /** An expansion keeps these clauses, because its routers merge the replies. */
  static void checkMerging(ParsedProgram program, Scope scope) {
    boolean isService =
        program.declarations(Declaration.Component.class).stream()
            .anyMatch(one ->
                one.form() == Declaration.Form.SERVICE
                    || one.keeps()
                        .orElse(List.of())
                        .contains(RaftSchema.UNKEYED_REPLIES.qualified()));
    List<Declaration.Request> reads =
        program.declarations(Declaration.Request.class).stream()
            .filter(one -> one.handling().spansShards())
            .toList();
    reads.forEach(
        read -> new ServiceClauses(scope, isService).require("from all shards", read.span()));
    for (Declaration.Reply reply : program.declarations(Declaration.Reply.class)) {
      if (!reply.merging().equals(Merging.NONE)
          && reads.stream().noneMatch(read -> read.replies().contains(reply.name()))) {
        scope.report(
            DiagnosticCode.NOT_MERGEABLE,
            reply.span(),
            "`" + reply.name() + "` has `sum` or `limit`, but answers no request `from all shards`",
            "remove that word; it only says how to merge the replies of several shards");
      }
    }
  }

  void check(Declaration.Request request) {
    if (!request.handling().waits().isEmpty()) {
      require("waits", request.span());
    }
    if (request.handling().otherwise().isEmpty()) {
      return;
    }
    require("otherwise", request.span());
    scope
        .declaration(request.handling().otherwise().get(), Declaration.Reply.class)
        .filter(reply -> reply.columns().size() > 1)
        .ifPresent(reply ->
            scope.report(
                DiagnosticCode.NOT_REPLICABLE,
                request.span(),
                "`" + reply.name() + "` has fields, so it cannot follow `otherwise`",
                "declare a reply without fields, or send this one from a rule"));
  }

  /**
   * An expansion keeps {@code check} and {@code converts}, because its nodes apply them to imported
   * rows.
   */
  void check(List<Declaration> body) {
    for (Declaration statement : body) {
      switch (statement) {
        case Declaration.Table table when !isExpanded(table.name()) ->
            table.checks().forEach(check -> require("check", check.span()));
        case Declaration.Convert(_, _, Rule rule) when !isExpanded(rule.head().relation()) ->
            require("converts", rule.span());
        default -> {}
      }
      if (statement instanceof Declaration.Table table) {
        table.firesAt().ifPresent(due -> require("fires at", due.span()));
      }
      Statements.rule(statement).ifPresent(rule -> rule.literals().forEach(this::checkFired));
      if (isService
          && declaredName(statement).startsWith("self::")
          && !isOutbox(declaredName(statement))) {
        scope.report(
            DiagnosticCode.NOT_REPLICABLE,
            statement.span(),
            "names that begin with `self::` belong to the compiler",
            "choose another name");
      }
    }
  }

  private void checkFired(BodyItem.Literal read) {
    if (read.relation().startsWith(Handling.FIRED) && scope.declared(read.relation()).isEmpty()) {
      scope.report(
          DiagnosticCode.UNKNOWN_RELATION,
          read.span(),
          "`" + read.relation().substring(Handling.FIRED.length()) + "` is not a table of timers",
          "declare it in a service, with `fires at` and the column of its deadline");
    }
  }

  private boolean isOutbox(String table) {
    return table.startsWith(Handling.SENT)
        && scope
            .declaration(Handling.shown(table), Declaration.Request.class)
            .filter(one -> one.handling().isBackground())
            .isPresent();
  }

  private static String declaredName(Declaration statement) {
    return switch (statement) {
      case Declaration.Table table -> table.name();
      case Declaration.Fact fact -> fact.relation();
      case Declaration.RuleStatement(Rule rule) -> rule.head().relation();
      default -> "";
    };
  }

  private boolean isExpanded(String table) {
    return scope
        .declaration(table, Declaration.Table.class)
        .filter(one -> NamedColumns.names(one.columns()).containsAll(RowRules.ADDED_COLUMNS))
        .isPresent();
  }

  private void require(String keyword, Span span) {
    if (!isService) {
      scope.report(
          DiagnosticCode.ONLY_REPLICATED,
          span,
          "`" + keyword + "` needs a service",
          "declare the component as `service NAME { .. }`");
    }
  }
}
