package dev.dedalus.gate;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** What the upstream node of a keyed or joint gate has in flight with one partition. */
final class Lane {
  final Outbox outbox;
  final ChunkAssembler answer = new ChunkAssembler();
  private final Deque<Sent> sent = new ArrayDeque<>();
  State state = State.IDLE;
  boolean awaitsMarker;
  private long taken;

  /** The last logged batch that the partition is known to have applied. */
  private long applied;

  enum State {
    RECOVERING,
    IDLE,
    /** It is frozen for a joint step, and owes nothing. */
    JOINED,
    ANSWERING,
    VOTING,
    VOTED,
    /** It has voted, and has durable changes. */
    PREPARED
  }

  /**
   * A batch or a commit that the partition has not acknowledged.
   *
   * @param logged its number in the outbox, or 0
   */
  record Sent(long logged, long bytes, boolean isCommit) {}

  Lane(Outbox outbox) {
    this.outbox = outbox;
  }

  void add(Sent item) {
    sent.add(item);
  }

  /** The number of unacknowledged batches and commits. */
  int unacknowledged() {
    return sent.size();
  }

  boolean mayAcknowledge(long number) {
    return number > taken && number <= taken + sent.size();
  }

  /** Removes the items up to a number, counted from the start of the incarnation. */
  void acknowledge(long number, Consumer<Sent> removed) {
    for (; taken < number; taken++) {
      Sent oldest = sent.remove();
      applied = Math.max(applied, oldest.logged());
      removed.accept(oldest);
    }
  }

  void recovered() {
    state = State.IDLE;
    applied = outbox.last();
  }

  /** Deletes the batches that the partition has applied. */
  void trim() {
    outbox.trim(applied);
  }

  @Override
  public String toString() {
    return List.of(sent, taken, applied, state, awaitsMarker, answer).toString();
  }
}
