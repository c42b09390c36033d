package dev.dedalus.semantics.notation;

import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lowers the channels and timers of a service to requests without replies, so that all later passes
 * treat them as transactions of a key.
 *
 * <pre>
 * channel credit(k: int) sharded by k    request credit(k: int) sharded by k, table self::sent::credit(k: int)
 * credit{k} :~ body                      self::sent::credit{k} :+ body
 * table gifts(..) fires at due           also request self::fired::gifts(..)
 * </pre>
 */
final class Triggers {
  /** The number of a message has six bits for its channel. */
  private static final int CHANNELS_MAX = 64;

  private final Map<String, Declaration.Channel> channels = new LinkedHashMap<>();
  private final List<Diagnostic> errors;

  private Triggers(List<Diagnostic> errors) {
    this.errors = errors;
  }

  static ParsedProgram lower(ParsedProgram service, List<Diagnostic> errors) {
    Triggers triggers = new Triggers(errors);
    service.declarations(Declaration.Channel.class).forEach(triggers::add);
    List<Declaration> declarations = new ArrayList<>();
    List<Declaration> requests = new ArrayList<>();
    for (Declaration one : service.declarations()) {
      switch (one) {
        case Declaration.Channel channel ->
            requests.add(
                request(
                    channel.name(),
                    channel.columns(),
                    channel.shardedBy(),
                    Handling.Kind.MESSAGE,
                    channel.span()));
        case Declaration.Component component -> {
          declarations.add(triggers.component(component));
          component.statements(Declaration.Table.class).stream()
              .filter(table -> table.firesAt().isPresent())
              .forEach(table ->
                  requests.add(
                      request(
                          Handling.FIRED + table.name(),
                          table.columns(),
                          table.shardedBy(),
                          Handling.Kind.TIMER,
                          table.span())));
        }
        default -> declarations.add(one);
      }
    }
    return service.withDeclarations(Statements.joined(declarations, requests));
  }

  private void add(Declaration.Channel channel) {
    channels.put(channel.name(), channel);
    if (channel.shardedBy().isEmpty()) {
      refuse(
          channel.span(),
          "channel `" + channel.name() + "` has no receiving key",
          "add `sharded by` with the column of that key; a service without keys can write any row directly");
    } else if (channel.mayRepeat() || !channel.rows().isEmpty()) {
      refuse(
          channel.span(),
          "a channel of a service has no `may repeat` and no rows",
          "use a column of type `list<..>` for rows; each message is executed exactly once");
    } else if (channels.size() == CHANNELS_MAX + 1) {
      refuse(
          channel.span(),
          "a service can have at most " + CHANNELS_MAX + " channels",
          "merge channels that have the same columns");
    }
  }

  private static Declaration request(
      String name,
      List<Declaration.Column> columns,
      Optional<Declaration.ColumnName> key,
      Handling.Kind kind,
      Span span) {
    return new Declaration.Request(
        name, columns, key, Optional.empty(), List.of(), Handling.of(kind), false, span);
  }

  /** Renames the fields that a request cannot have, once no rule names them any more. */
  static Declaration.Request withFreeNames(Declaration.Request request) {
    List<Declaration.Column> columns = new ArrayList<>(request.columns());
    columns
        .subList(1, columns.size())
        .replaceAll(one -> new Declaration.Column(free(one.name()), one.type(), one.span()));
    return new Declaration.Request(
        request.name(),
        columns,
        request.shardedBy().map(key -> new Declaration.ColumnName(free(key.name()), key.span())),
        request.target(),
        request.replies(),
        request.handling(),
        false,
        request.span());
  }

  private static String free(String column) {
    return Request.AUTOMATIC_COLUMNS.contains(column) || column.equals("client")
        ? "raft_" + column
        : column;
  }

  private Declaration component(Declaration.Component component) {
    List<Declaration> body =
        new ArrayList<>(component.body().stream().map(this::statement).toList());
    for (Declaration.Channel channel : channels.values()) {
      body.add(
          new Declaration.Table(
              Handling.SENT + channel.name(),
              channel.columns(),
              Optional.empty(),
              List.of(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              channel.span()));
    }
    return component.withBody(body);
  }

  private Declaration statement(Declaration statement) {
    return switch (statement) {
      case Declaration.RuleStatement(Rule rule)
          when channels.containsKey(rule.head().relation()) -> {
        if (rule.kind() != Rule.Kind.SEND || rule.head().location().isPresent()) {
          refuse(
              rule.head().span(),
              "`"
                  + rule.head().relation()
                  + "` is a channel, whose messages go to the key in their `sharded by` column",
              "send it with `:~`, and without `@`");
        }
        yield new Declaration.RuleStatement(
            new Rule(Rule.Kind.NEXT, sent(rule.head()), rule.body(), rule.span()));
      }
      case Declaration.Convert(var former, var columns, Rule rule)
          when channels.containsKey(rule.head().relation()) ->
          new Declaration.Convert(
              Handling.SENT + former, columns, rule.with(sent(rule.head()), rule.body()));
      case Declaration.Rename(var former, var name, var row, var span)
          when channels.containsKey(name) ->
          new Declaration.Rename(Handling.SENT + former, Handling.SENT + name, row, span);
      default -> statement;
    };
  }

  private static Rule.Head sent(Rule.Head head) {
    return new Rule.Head(
        Handling.SENT + head.relation(),
        Optional.empty(),
        head.arguments(),
        head.rows(),
        head.span());
  }

  private void refuse(Span span, String message, String help) {
    errors.add(new Diagnostic(DiagnosticCode.NOT_REPLICABLE, span, message, help));
  }
}
