package dev.dedalus.gate;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepBatch.Entry;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** The current rows of some tables of a gate. */
final class Copies {
  private final Map<String, Set<Row>> tables = new TreeMap<>();

  Copies(Collection<String> channels) {
    channels.forEach(channel -> tables.put(channel, new LinkedHashSet<>()));
  }

  /** Applies the changes that concern these tables, and returns whether there were any. */
  boolean apply(List<Entry> changes) {
    boolean hasChanged = false;
    for (Entry change : changes) {
      Set<Row> rows = tables.get(change.relation());
      if (rows != null && change.kind() != StepBatch.Kind.PASSES) {
        hasChanged |= change.sign() > 0 ? rows.add(change.row()) : rows.remove(change.row());
      }
    }
    return hasChanged;
  }

  Set<Row> rows(String channel) {
    return Objects.requireNonNull(tables.get(channel));
  }

  int size() {
    return tables.values().stream().mapToInt(Set::size).sum();
  }

  /** Returns the changes that insert all rows in a first tick. */
  List<Entry> entries() {
    List<Entry> entries = new ArrayList<>();
    tables.forEach((channel, rows) ->
        rows.forEach(row -> entries.add(new Entry(0, StepBatch.Kind.COMES, channel, row))));
    return entries;
  }
}
