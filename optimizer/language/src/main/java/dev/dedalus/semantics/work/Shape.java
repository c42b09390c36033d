package dev.dedalus.semantics.work;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.value.Type;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rows that a relation can have for one request. Columns are numbered from 0.
 *
 * @param key the columns whose values select a few rows; none if the relation is small
 * @param varying the columns that can have many values
 * @param numbered the columns of {@code index()}
 * @param fields the columns that depend on request fields without bounds
 */
record Shape(
    Set<Integer> key, Set<Integer> varying, Set<Integer> numbered, Map<Integer, FieldSum> fields) {

  static final Shape SMALL = new Shape(Set.of(), Set.of(), Set.of(), Map.of());

  /** Returns the shape of a table that grows. */
  static Shape ofTable(List<Relation.Column> columns, Collection<Integer> key) {
    Set<Integer> varying =
        IntStream.range(0, columns.size())
            .filter(i -> columns.get(i).type() != Type.Basic.BOOL)
            .boxed()
            .collect(Collectors.toSet());
    return new Shape(
        key.stream().filter(varying::contains).collect(Collectors.toSet()),
        varying,
        Set.of(),
        Map.of());
  }

  static Shape ofRequest(Request request, Relation relation) {
    Map<Integer, FieldSum> fields = new HashMap<>();
    for (int i = 0; i < relation.arity(); i++) {
      Relation.Column column = relation.columns().get(i);
      if (column.type() == Type.Basic.INT
          && request.range(column.name()).isEmpty()
          && !Request.AUTOMATIC_COLUMNS.contains(column.name())) {
        fields.put(
            i, new FieldSum(Map.of(new FieldSum.Field(relation.name(), column.name()), 1.0)));
      }
    }
    return new Shape(Set.of(), Set.of(), Set.of(), fields);
  }

  /** Returns the shape of a relation with the rows of both. */
  Shape union(Shape other) {
    Map<Integer, FieldSum> all = new HashMap<>(other.fields);
    all.putAll(fields);
    return new Shape(
        union(key, other.key), union(varying, other.varying), union(numbered, other.numbered), all);
  }

  private static Set<Integer> union(Set<Integer> one, Set<Integer> other) {
    return Stream.concat(one.stream(), other.stream()).collect(Collectors.toSet());
  }
}
