package dev.dedalus.trace;

import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** The rows of a node's relations in one tick, with an index on every column. */
final class TickRows {
  private final Map<String, Set<Row>> relations = new HashMap<>();
  private final Map<ColumnValue, Set<Row>> index = new HashMap<>();

  private record ColumnValue(String relation, int column, Value value) {}

  void add(Fact fact) {
    Row row = fact.row();
    relations.computeIfAbsent(fact.relation(), none -> new LinkedHashSet<>()).add(row);
    for (int column = 0; column < row.arity(); column++) {
      index.computeIfAbsent(key(fact, column), none -> new LinkedHashSet<>()).add(row);
    }
  }

  void remove(Fact fact) {
    remove(relations, fact.relation(), fact.row());
    for (int column = 0; column < fact.row().arity(); column++) {
      remove(index, key(fact, column), fact.row());
    }
  }

  private static <K> void remove(Map<K, Set<Row>> sets, K key, Row row) {
    Set<Row> rows = sets.get(key);
    if (rows != null && rows.remove(row) && rows.isEmpty()) {
      sets.remove(key);
    }
  }

  private static ColumnValue key(Fact fact, int column) {
    return new ColumnValue(fact.relation(), column, fact.row().get(column));
  }

  boolean contains(Fact fact) {
    return all(fact.relation()).contains(fact.row());
  }

  /** Returns a relation's rows, from the oldest to the newest. */
  Set<Row> all(String relation) {
    return relations.getOrDefault(relation, Set.of());
  }

  /** Returns the rows that have a value in a column, from the oldest to the newest. */
  Set<Row> with(String relation, int column, Value value) {
    return index.getOrDefault(new ColumnValue(relation, column, value), Set.of());
  }
}
