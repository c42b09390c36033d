package dev.dedalus.engine;

import dev.dedalus.engine.io.LoggedRelation;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.wal.DurableRowSink;
import java.util.List;
import java.util.Set;

/** Generates the durable rows of a node. Every column of row {@code n} is derived from n. */
record SyntheticRows(WalSchema schema, Set<String> relations) {
  /** Inserts or deletes the rows with the numbers from {@code from} until before {@code to}. */
  void handOut(int from, int to, boolean comes, DurableRowSink sink)
      throws MalformedFrameException {
    for (int number = 0; number < schema.relations().size(); number++) {
      LoggedRelation kept = schema.relations().get(number);
      for (int n = from; n < to && relations.contains(kept.relation().name()); n++) {
        sink.row(number, comes, kept.rows().bytes(row(kept, n)));
      }
    }
  }

  private static Row row(LoggedRelation kept, int n) {
    return Row.of(kept.relation().columns().stream().map(each -> value(each.type(), n)).toList());
  }

  private static Value value(Type type, int n) {
    return switch (type) {
      case Type.Basic.INT -> Value.of(n);
      case Type.Basic.BOOL -> Value.of(true);
      case Type.Basic.STRING -> Value.of("key-" + n);
      case Type.Basic.BYTES -> Value.bytes("key-" + n);
      case Type.Basic.CLIENT -> new Value.ClientValue(1, n);
      case Type.Basic.NODE -> Value.NodeValue.NOBODY;
      case Type.Tuple(var elements) ->
          new Value.TupleValue(elements.stream().map(each -> value(each, n)).toList());
      case Type.SetOf(var element) -> new Value.SetValue(List.of(value(element, n)));
    };
  }
}
