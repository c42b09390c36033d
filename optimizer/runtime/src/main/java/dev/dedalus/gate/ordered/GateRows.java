package dev.dedalus.gate.ordered;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch.Entry;
import dev.dedalus.evaluate.StepBatch.Kind;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.IntValue;
import java.util.ArrayList;
import java.util.List;

/** Encodes and decodes the rows of gate messages (docs/internals/peer-protocol.md). */
final class GateRows {
  private GateRows() {}

  static Row encode(long batch, Entry entry) {
    int change =
        switch (entry.kind()) {
          case COMES -> 1;
          case PASSES -> 0;
          case GOES -> -1;
        };
    List<Value> columns = new ArrayList<>(entry.row().arity() + 3);
    columns.add(Value.of(batch));
    columns.add(Value.of(entry.tick()));
    columns.add(Value.of(change));
    columns.addAll(entry.row().values());
    return Row.of(columns);
  }

  static Row encode(long batch, Message sealed) {
    List<Value> columns = new ArrayList<>(sealed.row().arity() + 2);
    columns.add(Value.of(batch));
    columns.add(sealed.location());
    columns.addAll(sealed.row().values());
    return Row.of(columns);
  }

  static Entry entry(Fact fact) {
    long change = integer(fact, 2);
    Kind kind = change > 0 ? Kind.COMES : change < 0 ? Kind.GOES : Kind.PASSES;
    Row row = fact.row();
    return new Entry((int) integer(fact, 1), kind, fact.relation(), row.slice(3, row.arity()));
  }

  static Message sealed(String channel, Row row) {
    return new Message(channel, row.get(1), row.slice(2, row.arity()));
  }

  static long integer(Fact fact, int column) {
    if (fact.row().get(column) instanceof IntValue number) {
      return number.value();
    }
    throw new IllegalStateException("gate: no number in column " + column + " of " + fact.row());
  }
}
