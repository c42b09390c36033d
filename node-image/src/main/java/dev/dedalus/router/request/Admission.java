package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.router.memory.MemoryPools;
import dev.dedalus.router.request.Answer.Refused;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the router takes a request, and reserves its memory and its place in a window.
 */
final class Admission {
  private final ShardStates shards;
  private final MemoryPools memory;
  private final RequestCounters counters;
  private final int requestersMax;
  private boolean isStopping;

  /** What one request holds, from {@link #reserve} until {@link #release}. */
  static final class Reservation {
    private int fieldBytes;

    /** The number of further requesters that have been charged. */
    private int joined;
  }

  Admission(ShardStates shards, MemoryPools memory, RequestCounters counters, int requestersMax) {
    this.shards = shards;
    this.memory = memory;
    this.counters = counters;
    this.requestersMax = requestersMax;
  }

  void stop() {
    isStopping = true;
  }

  boolean isStopping() {
    return isStopping;
  }

  /** Runs the checks in their order. Counts and returns the first rejection, or returns null. */
  @Nullable Refused check(Destination destination, RequestType entry, int shard, int fieldBytes) {
    if (isStopping) {
      return Refused.STOPPING;
    }
    Refused closed = destination.refusal(entry, shard);
    if (closed != null) {
      return count(closed);
    }
    if (!memory.fits(shard, fieldBytes)) {
      return count(Refused.NO_MEMORY);
    }
    if (entry.form().answered() && window(shard).isFull(entry.part())) {
      return count(window(shard).refusal(entry.part()));
    }
    return null;
  }

  /** Reserves for a request that has passed {@link #check}. */
  void reserve(InFlightRequest request, int fieldBytes) {
    request.reservation.fieldBytes = fieldBytes;
    memory.acquire(request.shard(), fieldBytes);
    if (request.entry().form().answered()) {
      window(request.shard()).acquire(request.entry().part());
    }
  }

  /** Extends a reservation for a client's retry and returns null, or returns the rejection. */
  @Nullable Refused join(InFlightRequest request, Submission retry) {
    if (!request.canAnswer(retry)
        || request.requesters() >= requestersMax
        || !memory.fits(request.shard(), 0)) {
      return count(window(request.shard()).refusal(request.entry().part()));
    }
    if (request.requesters() > request.reservation.joined) {
      request.reservation.joined++;
      memory.acquire(request.shard(), 0);
    }
    return null;
  }

  void release(InFlightRequest request) {
    Reservation held = request.reservation;
    memory.release(request.shard(), held.fieldBytes);
    for (; held.joined > 0; held.joined--) {
      memory.release(request.shard(), 0);
    }
    if (request.entry().form().answered()) {
      window(request.shard()).release(request.entry().part());
    }
  }

  private RequestWindow window(int shard) {
    return shards.get(shard).window();
  }

  private Refused count(Refused refusal) {
    if (refusal.reason() == RefusalReason.BUSY) {
      counters.refused.increment();
    } else if (refusal.reason() == RefusalReason.QUOTA) {
      counters.errors(RefusalReason.QUOTA).increment();
    }
    return refusal;
  }
}
