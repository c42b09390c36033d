package dev.dedalus.syntax;

import dev.dedalus.value.StringLiteral;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Statements as text, each ended by {@code ;} or, where it reads like a sentence, by a dot. */
final class DeclarationPrinter {
  private final StringBuilder out;

  DeclarationPrinter(StringBuilder out) {
    this.out = out;
  }

  /** A statement; {@code indentation} stands before those inside of it. */
  void print(Declaration declaration, String indentation) {
    switch (declaration) {
      case Declaration.TypeAlias alias -> {
        out.append("type ").append(alias.name()).append(" = ");
        type(alias.type());
        out.append(';');
      }
      case Declaration.Const constant -> {
        out.append("const ").append(constant.name()).append(" = ");
        TermPrinter.print(constant.expression(), out);
        out.append(';');
      }
      case Declaration.Fact fact -> {
        atom("fact ", fact.relation(), fact.arguments());
        out.append('.');
      }
      case Declaration.Function function -> function(function);
      case Declaration.Channel channel -> channel(channel);
      case Declaration.Request request -> request(request);
      case Declaration.Reply reply -> reply(reply);
      case Declaration.Table table -> table(table);
      case Declaration.Timer timer -> timer(timer);
      case Declaration.RuleStatement(Rule rule) -> {
        RulePrinter.print(rule, out);
        out.append('.');
      }
      case Declaration.Forget forget -> forget(forget);
      case Declaration.Delete(var rows, var body, _) -> {
        out.append("delete ");
        RulePrinter.print(rows, out);
        out.append(" :+ ");
        RulePrinter.print(body, out);
        out.append('.');
      }
      case Declaration.Update(Rule rule) ->
          out.append("update ").append(Printer.print(rule)).append('.');
      case Declaration.Convert conversion -> conversion(conversion);
      case Declaration.Include include -> include(include);
      case Declaration.TableRole(var role, var tables, _) ->
          out.append(role.keywords()).append(' ').append(String.join(", ", tables)).append(';');
      case Declaration.TableKey(var table, var columns, _) ->
          out.append("log key %s(%s);".formatted(table, String.join(", ", columns)));
      case Declaration.Rename(var former, var table, var replacement, _) -> {
        out.append("renames ").append(former).append(" to ").append(table);
        replacement.ifPresent(row -> atom(" with ", "", row));
        out.append(';');
      }
      case Declaration.PeerRecovery recovery -> peerRecovery(recovery, out);
      case Declaration.Test test -> ScriptPrinter.print(test, indentation, out);
      case Declaration.Component component -> component(component, indentation);
    }
  }

  private void atom(String keyword, String relation, List<Term> columns) {
    out.append(keyword).append(relation);
    TermPrinter.columns(columns, List.of(), out);
  }

  private void conversion(Declaration.Convert conversion) {
    out.append("converts ").append(conversion.former());
    columns(conversion.columns(), List.of());
    Rule rule = conversion.rule();
    out.append(" to ")
        .append(rule.body().isEmpty() ? Printer.print(rule.head()) : Printer.print(rule))
        .append(';');
  }

  private void channel(Declaration.Channel channel) {
    out.append("channel ").append(channel.name());
    columns(channel.columns(), channel.rows());
    out.append(channel.mayRepeat() ? " may repeat" : "");
    channel.shardedBy().ifPresent(this::shardKey);
    channel.reliable().ifPresent(clause -> out.append(' ').append(clause));
    out.append(';');
  }

  private void reply(Declaration.Reply reply) {
    out.append("reply ").append(reply.name());
    columns(marked(reply.writtenColumns(), reply), marked(reply.rows(), reply));
    if (!reply.perShard().isEmpty()) {
      List<String> names = reply.perShard().stream().map(Declaration.ColumnName::name).toList();
      out.append(" per shard (").append(String.join(", ", names)).append(')');
    }
    reply.merging().limit().ifPresent(rows -> out.append(" limit ").append(rows));
    out.append(reply.status() == Declaration.Reply.OK ? "" : " status " + reply.status())
        .append(';');
  }

  private static List<Declaration.Column> marked(
      List<Declaration.Column> columns, Declaration.Reply reply) {
    return columns.stream()
        .map(one ->
            reply.merging().sums().contains(one.name())
                ? new Declaration.Column("sum " + one.name(), one.type(), one.span())
                : one)
        .toList();
  }

  private static String answer(String reply, Handling handling) {
    return (handling.otherwise().equals(Optional.of(reply)) ? "otherwise " : "")
        + reply
        + (handling.waits().contains(reply) ? " waits" : "");
  }

  private void shardKey(Declaration.ColumnName key) {
    out.append(" sharded by ").append(key.name());
  }

  private void forget(Declaration.Forget forget) {
    atom("forget ", forget.relation(), forget.arguments());
    out.append(" :- ");
    RulePrinter.print(forget.body(), out);
    out.append('.');
  }

  private void include(Declaration.Include include) {
    out.append("include ")
        .append(StringLiteral.quote(include.file()))
        .append(include.prefix().isEmpty() ? "" : " as ")
        .append(include.prefix())
        .append(';');
  }

  /** {@code participants: int = 3 in 1..99}. */
  void parameter(Declaration.Parameter parameter) {
    out.append(parameter.name()).append(": ");
    type(parameter.type());
    clauses(parameter.defaultValue(), parameter.bounds());
  }

  private void clauses(Optional<Term> defaultValue, Optional<Declaration.Bounds> range) {
    defaultValue.ifPresent(value -> TermPrinter.print(value, out.append(" = ")));
    range.ifPresent(bounds -> RulePrinter.bounds(bounds.low(), bounds.high(), out.append(" in ")));
  }

  /** {@code (id: int | slot: int)}. */
  void columns(List<Declaration.Column> columns, List<Declaration.Column> rows) {
    out.append('(');
    columns(columns);
    if (!rows.isEmpty()) {
      out.append(columns.isEmpty() ? "| " : " | ");
      columns(rows);
    }
    out.append(')');
  }

  /** {@code id: int, payload: bytes}. */
  void columns(List<Declaration.Column> columns) {
    for (int i = 0; i < columns.size(); i++) {
      out.append(i == 0 ? "" : ", ").append(columns.get(i).name()).append(": ");
      type(columns.get(i).type());
      clauses(columns.get(i).defaultValue(), columns.get(i).range());
    }
  }

  void type(TypeName type) {
    switch (type) {
      case TypeName.Simple simple -> out.append(simple.name());
      case TypeName.SetOf set -> {
        out.append("set<");
        type(set.element());
        out.append('>');
      }
      case TypeName.ListOf list ->
          out.append("list<").append(Printer.print(list.element())).append('>');
      case TypeName.OptionalOf optional ->
          out.append(Printer.print(optional.element())).append('?');
      case TypeName.RecordOf record ->
          out.append('{').append(Printer.print(record.members())).append('}');
      case TypeName.Tuple tuple -> {
        out.append('(');
        for (int i = 0; i < tuple.elements().size(); i++) {
          out.append(i == 0 ? "" : ", ");
          type(tuple.elements().get(i));
        }
        out.append(')');
      }
    }
  }

  private void function(Declaration.Function function) {
    out.append("function ").append(function.name());
    columns(function.arguments(), List.of());
    out.append(" -> ");
    columns(function.results(), List.of());
    out.append(function.pure() ? " pure;" : ";");
  }

  private void request(Declaration.Request request) {
    out.append("request ").append(request.name());
    columns(request.columns(), List.of());
    request.shardedBy().ifPresent(this::shardKey);
    out.append(request.handling().spansShards() ? " from all shards" : "");
    request
        .target()
        .ifPresent(target ->
            out.append(target.all() ? " to all " : " to any ").append(target.component()));
    if (!request.replies().isEmpty()) {
      out.append(
          request.replies().stream()
              .map(reply -> answer(reply, request.handling()))
              .collect(Collectors.joining(", ", " -> ", "")));
    }
    out.append(request.exemptFromQuota() ? " exempt from quota;" : ";");
  }

  private void table(Declaration.Table table) {
    out.append("table ").append(table.name());
    columns(table.columns(), List.of());
    table
        .until()
        .ifPresent(until -> {
          out.append(" until ");
          RulePrinter.print(until, out);
        });
    for (int i = 0; i < table.init().size(); i++) {
      out.append(i == 0 ? " init " : ", ");
      TermPrinter.columns(table.init().get(i), List.of(), out);
    }
    table.key().ifPresent(key -> out.append(" key (").append(String.join(", ", key)).append(')'));
    table
        .keep()
        .ifPresent(keep ->
            out.append(keep.max() ? " keep max(" : " keep min(").append(keep.column()).append(')'));
    table.expiresAt().ifPresent(column -> out.append(" expires at ").append(column.name()));
    table.firesAt().ifPresent(column -> out.append(" fires at ").append(column.name()));
    table.shardedBy().ifPresent(this::shardKey);
    table.checks().forEach(check -> RulePrinter.print(check.condition(), out.append(" check ")));
    out.append(table.storesAnswers() ? " stores answers;" : ";");
  }

  private void timer(Declaration.Timer timer) {
    out.append("timer ").append(timer.name());
    if (timer.after().isPresent()) {
      TermPrinter.columns(timer.key(), List.of(), out);
      out.append(' ').append(timer.periodMillis()).append("ms after ");
      RulePrinter.print(timer.after().get(), out);
    } else {
      out.append(" every ").append(timer.periodMillis()).append("ms");
      if (timer.jitterMillis() > 0) {
        out.append(" jitter ").append(timer.jitterMillis()).append("ms");
      }
    }
    out.append(';');
  }

  private void component(Declaration.Component component, String indentation) {
    out.append(component.form() == Declaration.Form.SERVICE ? "service " : "component ")
        .append(component.name());
    component
        .instances()
        .ifPresent(instances -> {
          out.append('[');
          TermPrinter.print(instances, out);
          out.append(']');
        });
    component
        .survives()
        .ifPresent(survives -> {
          out.append(" survives ");
          TermPrinter.print(survives, out);
        });
    component
        .keeps()
        .ifPresent(keeps ->
            out.append(" keeps ").append(keeps.isEmpty() ? "nothing" : String.join(", ", keeps)));
    component.ready().ifPresent(ready -> out.append(" ready ").append(ready.relation()));
    out.append(" {\n");
    statements(component.body(), indentation + "  ");
    out.append(indentation).append('}');
  }

  /** Statements, each on a line of its own, components and tests set off by empty lines. */
  void statements(List<Declaration> statements, String indentation) {
    boolean first = true;
    boolean wasBlock = false;
    for (Declaration statement : statements) {
      boolean block =
          statement instanceof Declaration.Component || statement instanceof Declaration.Test;
      out.append(!first && (block || wasBlock) ? "\n" : "").append(indentation);
      print(statement, indentation);
      out.append('\n');
      first = false;
      wasBlock = block;
    }
  }

  private static void peerRecovery(Declaration.PeerRecovery recovery, StringBuilder out) {
    out.append("recovers from peers");
    recovery.relation().ifPresent(name -> out.append(" as ").append(name));
    if (recovery.merge().isPresent()) {
      Declaration.Merge merge = recovery.merge().get();
      out.append(" by merging ").append(merge.table()).append(" from ");
      TermPrinter.print(merge.peers(), out);
      merge.cleared().ifPresent(name -> out.append(" after clearing ").append(name));
    }
    out.append(';');
  }
}
