package dev.dedalus.router.pacing;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Similar requests of one type and shard: their queue, the expected size of their replies, and a
 * limit on their number in flight. Like a congestion window of TCP, the limit starts low, grows
 * with each reply, and shrinks when it is not used. A burst thus reveals its cost before most of it
 * is sent.
 */
final class Lane {
  /** The factor by which the limit grows in a round trip, and by which it may exceed its use. */
  private static final int GROWTH = 4;

  /** The wait after which the newest request takes turns with the oldest. */
  private static final long BACKLOG_MILLIS = 1_000;

  enum Kind {
    ORDINARY,
    LARGE_REQUEST,
    /** An equal request has had a large reply. */
    LARGE_REPLY
  }

  final Kind kind;
  final RequestProfile profile;

  /** The index of the shard among those of its window. */
  final int shard;

  long expectedBytes;
  int inFlight;

  /** The time of the last costly failure, behind which other replies are late but not lost. */
  long failedMillis;

  /** Whether the lane is in its window's rotation. */
  boolean scheduled;

  /** Whether a plain program has left a request unanswered, perhaps until others arrive. */
  boolean withholdsReplies;

  private final SequencedSet<PacedRequest> waiting = new LinkedHashSet<>();
  private final int initialLimit;
  private int limit;
  private int peak;
  private boolean newestNext;

  Lane(Kind kind, RequestProfile profile, int shard, int initialLimit) {
    this.kind = kind;
    this.profile = profile;
    this.shard = shard;
    this.initialLimit = initialLimit;
    this.limit = initialLimit;
  }

  boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  boolean isFull() {
    return inFlight >= limit;
  }

  void add(PacedRequest request) {
    waiting.add(request);
    request.lane = this;
    if (request.origin != null) {
      request.origin.waiting++;
    }
  }

  void remove(PacedRequest request) {
    waiting.remove(request);
    request.lane = null;
    if (request.origin != null) {
      request.origin.waiting--;
    }
  }

  /**
   * Returns the request to send next. A backlog must not starve a later client, but a request does
   * not overtake others of its connection, whose responses have to be sent first.
   */
  PacedRequest next(long nowMillis) {
    PacedRequest oldest = waiting.getFirst();
    if (!newestNext || nowMillis - oldest.admittedMillis < BACKLOG_MILLIS) {
      return oldest;
    }
    PacedRequest newest = waiting.getLast();
    return newest.origin != null && newest.origin.waiting == 1 ? newest : oldest;
  }

  void sent() {
    peak = Math.max(peak, ++inFlight);
    newestNext = !newestNext;
  }

  /** Learns from a reply. The estimate rises at once, and falls gradually. */
  void replied(long bytes) {
    expectedBytes = Math.max(bytes, (3 * expectedBytes + bytes) / 4);
    grow();
  }

  void grow() {
    if (limit < GROWTH * peak) {
      limit += GROWTH - 1;
    }
  }

  /** Lowers the limit, but not below its initial value. */
  void restrict(long requests) {
    limit = Math.clamp(requests, initialLimit, limit);
  }

  /** Gives up the part of the limit that the past period has not needed. */
  void endPeriod() {
    restrict((long) GROWTH * peak);
    peak = inFlight;
  }
}
