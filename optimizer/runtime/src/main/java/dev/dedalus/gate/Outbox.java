package dev.dedalus.gate;

import static dev.dedalus.gate.MessageKind.integer;

import dev.dedalus.placement.Gate;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The logged batches of one partition that the upstream node has not deleted from its WAL. Their
 * numbers follow each other without gaps.
 */
final class Outbox {
  private final String chunks;
  private final int partition;
  private final Journal journal;
  private final AppliedNumber deleted;
  private final NavigableMap<Long, List<BytesValue>> batches = new TreeMap<>();

  /** Recovers the outbox from the gate's rows in the WAL, which may have any order. */
  Outbox(Gate gate, int partition, Collection<Fact> stored, Journal journal) {
    this.chunks = gate.outbox().name();
    this.partition = partition;
    this.journal = journal;
    this.deleted = new AppliedNumber(gate, partition, stored);
    stored.stream()
        .filter(fact -> fact.relation().equals(chunks) && integer(fact.row(), 0) == partition)
        .map(Fact::row)
        .sorted()
        .forEach(row ->
            batches
                .computeIfAbsent(integer(row, 1), _ -> new ArrayList<>())
                .add((BytesValue) row.get(3)));
  }

  /** The number of the last batch that was ever appended, or 0. */
  long last() {
    return batches.isEmpty() ? deleted.get() : batches.lastKey();
  }

  NavigableMap<Long, List<BytesValue>> batches() {
    return batches;
  }

  /** Logs a batch, and returns its number. */
  long append(List<BytesValue> batch) {
    long number = last() + 1;
    batches.put(number, batch);
    record(number, batch, true);
    return number;
  }

  /** Deletes the batches up to a number, which the partition has durably applied. */
  void trim(long number) {
    while (!batches.isEmpty() && batches.firstKey() <= number) {
      Map.Entry<Long, List<BytesValue>> oldest = batches.pollFirstEntry();
      record(oldest.getKey(), oldest.getValue(), false);
    }
    deleted.raise(number, journal);
  }

  /** Takes the next number for a joint step, before which the partition has applied every batch. */
  long commit() {
    long number = last() + 1;
    trim(number);
    return number;
  }

  private void record(long number, List<BytesValue> batch, boolean isInsertion) {
    for (int index = 0; index < batch.size(); index++) {
      Row row = Row.of(Value.of(partition), Value.of(number), Value.of(index), batch.get(index));
      journal.change(new Fact(chunks, row), isInsertion);
    }
  }
}
