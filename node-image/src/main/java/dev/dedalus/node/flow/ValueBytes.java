package dev.dedalus.node.flow;

import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.List;

/** Estimates the heap space of decoded values, as if none were shared. */
public final class ValueBytes {
  private static final long OBJECT_BYTES = 24;

  private ValueBytes() {}

  /** Returns the size of a row. */
  public static long of(Row row) {
    return of(row.values());
  }

  private static long of(List<Value> values) {
    long bytes = OBJECT_BYTES * values.size();
    for (Value value : values) {
      bytes +=
          switch (value) {
            case Value.StringValue(String text) -> text.length();
            case Value.BytesValue content -> content.array().length;
            case Value.TupleValue(List<Value> elements) -> of(elements);
            case Value.SetValue(List<Value> elements) -> of(elements);
            default -> 0;
          };
    }
    return bytes;
  }
}
