package dev.dedalus.encoding;

import dev.dedalus.value.Value;
import java.util.List;
import java.util.stream.IntStream;

/** Tests whether values can be compared, and so be the elements of one set. */
public final class UniformValues {
  private UniformValues() {}

  /** Whether all values have the same type. An empty set has the type of every set. */
  public static boolean haveOneType(List<Value> values) {
    if (values.isEmpty()) {
      return true;
    }
    Value first = values.getFirst();
    if (values.stream().anyMatch(value -> value.getClass() != first.getClass())) {
      return false;
    }
    if (first instanceof Value.TupleValue(List<Value> elements)) {
      List<List<Value>> tuples =
          values.stream().map(value -> ((Value.TupleValue) value).elements()).toList();
      return tuples.stream().allMatch(tuple -> tuple.size() == elements.size())
          && IntStream.range(0, elements.size())
              .allMatch(i -> haveOneType(tuples.stream().map(tuple -> tuple.get(i)).toList()));
    }
    return !(first instanceof Value.SetValue)
        || haveOneType(
            values.stream().flatMap(set -> ((Value.SetValue) set).elements().stream()).toList());
  }
}
