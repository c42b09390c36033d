package dev.dedalus.gate;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.placement.Gate;
import dev.dedalus.value.Value.BytesValue;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Finds the committed steps that a partition has lost in a crash, from the outbox that the upstream
 * node resends. They are either logged batches, or the prepared changes of one joint step.
 */
public final class MissingSteps {
  private final Gate gate;
  private final BatchCodec codec;
  private final AppliedNumber applied;
  private final List<List<BytesValue>> batches = new ArrayList<>();
  private long firstResent = Long.MAX_VALUE;
  private long last;

  MissingSteps(Gate gate, BatchCodec codec, AppliedNumber applied) {
    this.gate = gate;
    this.codec = codec;
    this.applied = applied;
    this.last = applied.get();
  }

  void resent(long number, List<BytesValue> chunks) {
    firstResent = Math.min(firstResent, number);
    if (number == last + 1) {
      last++;
      batches.add(chunks);
    }
  }

  /**
   * Ends the outbox.
   *
   * @param committed the number of the partition's last committed step
   * @throws OutboxMismatchException if one of the two nodes has lost writes
   */
  void end(long committed, LongPredicate hasPrepared) {
    if (gate.isJoint() && firstResent == Long.MAX_VALUE && committed == last + 1) {
      if (!hasPrepared.test(committed)) {
        throw OutboxMismatchException.unprepared(committed);
      }
      last++;
    }
    if (last != committed) {
      throw OutboxMismatchException.of(
          applied.get(), Math.min(firstResent - 1, committed), committed);
    }
  }

  /** The number of the last committed step. */
  long last() {
    return last;
  }

  boolean isEmpty() {
    return last <= applied.get();
  }

  /** Returns the number of the prepared changes, if those are missing. */
  public OptionalLong prepared() {
    return batches.isEmpty() ? OptionalLong.of(last) : OptionalLong.empty();
  }

  /**
   * Passes on the batches for the steps of a replay, unless {@link #prepared} changes are missing.
   * The first step only gets the tables that the missing batches have read.
   */
  public void replay(Consumer<StepBatch> steps) {
    steps.accept(part(batches.getFirst(), false));
    batches.forEach(chunks -> steps.accept(part(chunks, true)));
  }

  private StepBatch part(List<BytesValue> chunks, boolean isPushed) {
    return new StepBatch(
        codec.decode(chunks).entries().stream()
            .filter(entry -> gate.pushed().contains(entry.relation()) == isPushed)
            .toList());
  }

  /**
   * Records that the steps are applied, and returns their number.
   *
   * @param journal its changes must be committed together with the rows of those steps
   */
  long settle(Journal journal) {
    long count = last - applied.get();
    batches.clear();
    applied.raise(last, journal);
    return count;
  }

  @Override
  public String toString() {
    return batches.toString();
  }
}
