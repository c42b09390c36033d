package dev.dedalus.evaluate;

import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The rows of an aggregating rule: of changed groups, the head's rows are computed anew. */
final class Aggregation {
  /** A group of this size that changes again gets a {@link RunningFold} for each column. */
  static final int LARGE_ROWS = 256;

  private final Map<Row, List<RunningFold>> large = new HashMap<>();
  private final AggregateRule rule;
  private final int index;
  private final Map<Row, Row> heads = new HashMap<>();
  private Set<Row> changed = new LinkedHashSet<>();

  /**
   * Without rows.
   *
   * @param index of the body's store on the group
   */
  Aggregation(AggregateRule rule, int index) {
    this.rule = rule;
    this.index = index;
  }

  /** A row of the body comes or goes. */
  void mark(Row row, int sign) {
    Value[] group = new Value[rule.groupSize()];
    for (int i = 0; i < group.length; i++) {
      group[i] = row.get(i);
    }
    Row key = Row.wrap(group);
    changed.add(key);
    if (!large.isEmpty()) {
      large.getOrDefault(key, List.of()).forEach(column -> column.change(row, sign));
    }
  }

  /** Derives the heads of the groups that changed. */
  void flush(RowStore body, RowStore head, Derivations derivations) {
    if (changed.isEmpty()) {
      return;
    }
    Set<Row> groups = changed;
    changed = new LinkedHashSet<>();
    for (Row group : groups) {
      Bucket bucket = body.bucket(index, group.arity() == 1 ? group.get(0) : group);
      if (bucket == null) {
        large.remove(group);
      }
      Row now = bucket == null ? null : head(group, bucket);
      Row before = now == null ? heads.remove(group) : heads.put(group, now);
      if (!Objects.equals(now, before)) {
        replace(before, now, head, derivations);
      }
    }
  }

  private void replace(
      @Nullable Row before, @Nullable Row now, RowStore head, Derivations derivations) {
    if (before != null) {
      head.add(before, -1);
    }
    if (now != null) {
      derivations.count(rule.rule(), rule.head());
      head.add(now, 1);
    }
  }

  private List<RunningFold> running(Bucket bucket) {
    List<RunningFold> columns = rule.columns().stream().map(RunningFold::new).toList();
    for (RunningFold column : columns) {
      for (int i = 0; i < bucket.size; i++) {
        column.change(bucket.cells[i].row, 1);
      }
    }
    return columns;
  }

  /** Returns the head of a group, or null if one of its sums overflows. */
  private @Nullable Row head(Row group, Bucket bucket) {
    if (large.containsKey(group) || (bucket.size >= LARGE_ROWS && heads.containsKey(group))) {
      List<RunningFold> running = large.computeIfAbsent(group, _ -> running(bucket));
      return row(i -> running.get(i).value());
    }
    List<Row> rows = new ArrayList<>(bucket.size);
    for (int i = 0; i < bucket.size; i++) {
      rows.add(bucket.cells[i].row);
    }
    return row(i -> rule.columns().get(i).of(rows));
  }

  private @Nullable Row row(IntFunction<@Nullable Value> column) {
    Value[] columns = new Value[rule.columns().size()];
    for (int i = 0; i < columns.length; i++) {
      Value value = column.apply(i);
      if (value == null) {
        return null;
      }
      columns[i] = value;
    }
    return Row.wrap(columns);
  }
}
