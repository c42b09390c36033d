package dev.dedalus.node.gate;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepBatch.Entry;
import dev.dedalus.evaluate.StepBatch.Kind;
import dev.dedalus.node.flow.ValueBytes;
import dev.dedalus.placement.Gate;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Reassembles the batches that one node upstream of a gate sends during one incarnation. */
final class GateBatchAssembler {
  private static final int ADDED_COLUMNS = 3;

  /** The heap space of an entry or of a batch, without the values of a row. */
  private static final int OVERHEAD_BYTES = 64;

  private final String end;
  private final String from;
  private final Deque<StepBatch> batches = new ArrayDeque<>();
  private List<Entry> entries = new ArrayList<>();
  private long coming;
  private long next;
  private long bytes;

  /**
   * Creates an assembler that expects batch 0.
   *
   * @param from the name of the upstream node
   */
  GateBatchAssembler(Gate gate, String from) {
    this.end = gate.end().name();
    this.from = from;
  }

  /**
   * Accepts a row or an end-of-batch marker.
   *
   * @throws IllegalStateException if a message is missing or duplicated
   */
  void arrived(Fact fact) {
    long number = GateRows.integer(fact, 0);
    if (number != coming) {
      throw new IllegalStateException(
          "gate: expected batch "
              + coming
              + ", but received "
              + fact.relation()
              + " of batch "
              + number);
    }
    if (fact.relation().equals(end)) {
      long rows = GateRows.integer(fact, 1);
      if (rows != entries.size()) {
        throw new IllegalStateException(
            "gate: batch " + coming + " has " + rows + " rows, but " + entries.size() + " arrived");
      }
      batches.add(new StepBatch(entries));
      bytes += bytes(batches.getLast());
      entries = new ArrayList<>();
      coming++;
    } else {
      entries.add(entry(fact));
    }
  }

  private static Entry entry(Fact fact) {
    Row row = fact.row();
    long change = GateRows.integer(fact, 2);
    Kind kind = change > 0 ? Kind.COMES : change < 0 ? Kind.GOES : Kind.PASSES;
    Row columns = row.slice(ADDED_COLUMNS, row.arity());
    return new Entry((int) GateRows.integer(fact, 1), kind, fact.relation(), columns);
  }

  /** Returns the name of the upstream node. */
  String from() {
    return from;
  }

  /** Returns whether a complete batch is available. */
  boolean hasBatch() {
    return !batches.isEmpty();
  }

  /** Returns the number of the batch that {@link #take} returns next. */
  long next() {
    return next;
  }

  /** Removes and returns the next complete batch. */
  StepBatch take() {
    next++;
    bytes -= bytes(batches.getFirst());
    return batches.remove();
  }

  /** Returns the size of the complete batches. */
  long bytes() {
    return bytes;
  }

  /** Returns the heap space of a batch. */
  static long bytes(StepBatch batch) {
    long size = OVERHEAD_BYTES;
    for (Entry entry : batch.entries()) {
      size += OVERHEAD_BYTES + ValueBytes.of(entry.row());
    }
    return size;
  }
}
