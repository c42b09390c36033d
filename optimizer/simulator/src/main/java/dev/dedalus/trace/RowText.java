package dev.dedalus.trace;

import dev.dedalus.evaluate.Message;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Handling;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Prints rows and messages.
 *
 * @param values prints a value, with the names of the run's clients
 */
record RowText(CheckedProgram program, Function<Value, String> values) {
  String of(Value value) {
    return values.apply(value);
  }

  String of(Row row) {
    return row.values().stream().map(values).collect(Collectors.joining(", ", "(", ")"));
  }

  String of(Fact fact) {
    Row row = isBackground(fact) ? fields(fact) : fact.row();
    return Handling.shown(RejectReply.shown(program, fact.relation())) + of(row);
  }

  /** Whether a fact is a message or a timer of a service, which run as requests of no client. */
  boolean isBackground(Fact fact) {
    Relation relation = program.globals().get(fact.relation());
    return relation != null
        && relation.kind() == Relation.Kind.REQUEST
        && fact.row().arity() >= 2
        && fact.row().get(0).equals(Value.ClientValue.NOBODY);
  }

  /** Returns the columns of such a fact without its client and its id. */
  static Row fields(Fact fact) {
    return fact.row().slice(2, fact.row().arity());
  }

  String of(Message message) {
    return RejectReply.shown(program, message.relation())
        + "@"
        + of(message.location())
        + of(message.row());
  }
}
