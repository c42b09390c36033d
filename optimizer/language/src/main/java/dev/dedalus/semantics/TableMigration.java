package dev.dedalus.semantics;

import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The declarations that decide whether and how a table takes over the rows of an earlier program.
 *
 * @param formerName the name in its {@code renames} statement
 * @param replacement the row after {@code with} in that statement
 * @param defaults the default of each column that has one, by the column's name
 * @param key the columns of its {@code log key}
 */
public record TableMigration(
    Optional<String> formerName,
    Optional<Row> replacement,
    SortedMap<String, Value> defaults,
    Optional<List<String>> key) {
  /** The migration of a relation without any of these declarations. */
  public static final TableMigration NONE =
      new TableMigration(Optional.empty(), Optional.empty(), new TreeMap<>(), Optional.empty());

  public TableMigration {
    defaults = Collections.unmodifiableSortedMap(new TreeMap<>(defaults));
    key = key.map(List::copyOf);
  }

  /** Returns the declarations of a relation, which need not be a table. */
  public static TableMigration of(Relation relation) {
    return relation.table().map(Relation.Table::migration).orElse(NONE);
  }
}
