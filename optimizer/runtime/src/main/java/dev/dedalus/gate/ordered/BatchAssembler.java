package dev.dedalus.gate.ordered;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepBatch.Entry;
import dev.dedalus.placement.Gate;
import dev.dedalus.value.Fact;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Reassembles the batches of one upstream node. */
final class BatchAssembler {
  /** The heap space of an entry or of a batch, without the values of a row. */
  private static final int OVERHEAD_BYTES = 64;

  private final String end;
  private final String from;
  private final Deque<Batch> batches = new ArrayDeque<>();
  private final GateHost host;
  private List<Entry> entries = new ArrayList<>();
  private long coming;

  /** A complete batch, with the name of its upstream node and its heap space. */
  record Batch(String from, long number, StepBatch rows, long bytes) {}

  BatchAssembler(Gate gate, String from, GateHost host) {
    this.end = gate.end().name();
    this.from = from;
    this.host = host;
  }

  /** Accepts a row or an end-of-batch marker, and returns the size of a batch that it completes. */
  long arrived(Fact fact) {
    long number = GateRows.integer(fact, 0);
    if (number != coming) {
      throw new IllegalStateException(
          "gate: expected batch %s, but received %s of batch %s"
              .formatted(coming, fact.relation(), number));
    }
    if (!fact.relation().equals(end)) {
      entries.add(GateRows.entry(fact));
      return 0;
    }
    long rows = GateRows.integer(fact, 1);
    if (rows != entries.size()) {
      throw new IllegalStateException(
          "gate: batch " + coming + " has " + rows + " rows, but " + entries.size() + " arrived");
    }
    StepBatch batch = new StepBatch(entries);
    batches.add(new Batch(from, coming++, batch, bytes(batch, host)));
    entries = new ArrayList<>();
    return batches.getLast().bytes();
  }

  boolean hasBatch() {
    return !batches.isEmpty();
  }

  /** Removes and returns the next complete batch. */
  Batch take() {
    return batches.remove();
  }

  /** Returns the heap space of a batch. */
  static long bytes(StepBatch batch, GateHost host) {
    long size = OVERHEAD_BYTES;
    for (Entry entry : batch.entries()) {
      size += OVERHEAD_BYTES + host.bytes(entry.row());
    }
    return size;
  }
}
