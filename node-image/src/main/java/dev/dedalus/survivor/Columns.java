package dev.dedalus.survivor;

import dev.dedalus.function.Unpack;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.util.List;

/** The values of a row or a tuple whose types the library fixes. */
record Columns(List<Value> values) {
  static Columns of(Value tuple) {
    return new Columns(((Value.TupleValue) tuple).elements());
  }

  long number(int column) {
    return ((Value.IntValue) values.get(column)).value();
  }

  Columns tuple(int column) {
    return of(values.get(column));
  }

  List<Columns> tuples(int column) {
    return ((Value.SetValue) values.get(column)).elements().stream().map(Columns::of).toList();
  }

  /** Decodes a column that holds a packed tuple. */
  Columns unpack(int column, List<Type> types) throws IOException {
    List<Value> results =
        types.stream()
            .flatMap(
                type -> new Unpack(type, _ -> false).apply(List.of(values.get(column))).stream())
            .findFirst()
            .orElseThrow(
                () -> new IOException("a log entry does not contain a valid " + types.getFirst()));
    return of(results.getFirst());
  }
}
