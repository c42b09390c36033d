package dev.dedalus.semantics.notation;

import dev.dedalus.semantics.RowRules;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import java.util.List;

/**
 * Refuses the clauses of a {@code service} in other components, and invalid uses of them in a
 * service.
 */
record ServiceClauses(Scope scope, boolean isService) {
  void check(Declaration.Request request) {
    if (request.otherwise().isEmpty()) {
      return;
    }
    require("otherwise", request.span());
    scope
        .declaration(request.otherwise().get(), Declaration.Reply.class)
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
        case Declaration.Update update -> require("update", update.span());
        case Declaration.Table table when !isExpanded(table.name()) ->
            table.checks().forEach(check -> require("check", check.span()));
        case Declaration.Convert(_, _, Rule rule) when !isExpanded(rule.head().relation()) ->
            require("converts", rule.span());
        default -> {}
      }
      if (isService && declaredName(statement).startsWith("self::")) {
        scope.report(
            DiagnosticCode.NOT_REPLICABLE,
            statement.span(),
            "names that begin with `self::` belong to the compiler",
            "choose another name");
      }
    }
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
