package dev.dedalus.evaluate;

import dev.dedalus.value.Value;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Estimates the memory of the large strings, bytes and sets in rows. Rows share such values, so
 * each object counts once. An instance retains the values that it has counted.
 */
public final class LargeValues {
  /** Smaller values are part of the estimate for a row. */
  private static final int BYTES_MIN = 64;

  private static final int ELEMENT_BYTES = 32;

  private final Set<Value> counted = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Counts values, and returns the bytes of those that are new. */
  public long add(List<Value> values) {
    long bytes = 0;
    for (Value value : values) {
      if (value instanceof Value.StringValue text) {
        bytes += once(text, text.value().length());
      } else if (value instanceof Value.BytesValue array) {
        bytes += once(array, array.array().length);
      } else if (value instanceof Value.TupleValue tuple) {
        bytes += add(tuple.elements());
      } else if (value instanceof Value.SetValue set && counted.add(set)) {
        bytes += ELEMENT_BYTES * (1L + set.elements().size()) + add(set.elements());
      }
    }
    return bytes;
  }

  private long once(Value value, int bytes) {
    return bytes >= BYTES_MIN && counted.add(value) ? bytes : 0;
  }
}
