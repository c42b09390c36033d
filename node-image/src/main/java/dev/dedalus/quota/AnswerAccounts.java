package dev.dedalus.quota;

import dev.dedalus.transport.AnswerCredit;
import dev.dedalus.transport.AnswerCredit.Priority;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A router's estimate of the stored answers that the latest grants of some nodes do not reflect.
 * The router reserves the most that it expects when it sends a request, and settles the real size
 * when the request ends. Used by the router's thread.
 */
final class AnswerAccounts {

  /** A node's credit, which counts from a total of settled bytes. */
  private record Limit(AnswerCredit credit, long baseBytes) {}

  private final List<Limit> limits = new ArrayList<>();
  private final Set<Priority> exhausted = EnumSet.noneOf(Priority.class);
  private boolean awaitsCredit = true;
  private long reservedBytes;
  private long settledBytes;
  private long repliedBytes;

  void clearCredit() {
    limits.clear();
    exhausted.clear();
    awaitsCredit = false;
  }

  /** Covers nothing, because a node has yet to answer. */
  void awaitCredit() {
    awaitsCredit = true;
  }

  void limit(AnswerCredit credit, long baseBytes) {
    limits.add(new Limit(credit, baseBytes));
    for (Priority priority : Priority.values()) {
      if (credit.bytes(priority) <= 0) {
        exhausted.add(priority);
      }
    }
  }

  boolean isExhausted(Priority priority) {
    return exhausted.contains(priority);
  }

  /**
   * Returns whether any credit is left.
   *
   * @param alone whether the request's shard has no reservation. Those of other shards then do not
   *     count, so that a shard that answers nothing cannot stop the others.
   */
  boolean covers(Priority priority, boolean alone) {
    long reserved = alone ? 0 : reservedBytes;
    for (Limit limit : limits) {
      if (settledBytes - limit.baseBytes() + reserved >= limit.credit().bytes(priority)) {
        return false;
      }
    }
    return !awaitsCredit;
  }

  void reserve(long bytes) {
    reservedBytes += bytes;
  }

  void settle(long reserved, long storedBytes) {
    reservedBytes -= reserved;
    settledBytes += storedBytes;
  }

  /**
   * Counts an answer that may have been stored. This total only makes the next query come sooner.
   */
  void replied(long bytes) {
    repliedBytes += bytes;
  }

  long settledBytes() {
    return settledBytes;
  }

  long repliedBytes() {
    return repliedBytes;
  }

  boolean hasGrant() {
    return !limits.isEmpty();
  }
}
