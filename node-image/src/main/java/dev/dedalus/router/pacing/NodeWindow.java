package dev.dedalus.router.pacing;

import dev.dedalus.placement.ShardRange;
import dev.dedalus.router.memory.BufferPool;
import dev.dedalus.router.memory.SharedBytes;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Limits the bytes in flight towards the nodes that host a range of shards
 * (docs/operate/memory.md#requests-in-flight). A request counts with its expected reply. Requests
 * that do not fit wait in {@link Lane}s, which take turns. Small requests have their own bytes, so
 * they never wait for large ones.
 */
public final class NodeWindow {
  /** The limits of all routers together. A router does not know the memory of the nodes. */
  private static final long LARGE_BYTES = 8L << 20;

  private static final long SMALL_BYTES = 4L << 20;
  private static final long RESENT_BYTES = 4L << 20;

  private static final int SMALL_BYTES_MAX = 4096;

  /** The assumed size of a reply of variable size, which determines a lane's initial limit. */
  private static final int UNKNOWN_REPLY_BYTES = 1 << 20;

  /** The initial limit for fixed replies, which bounds the time that a burst of failures takes. */
  private static final int INITIAL_REQUESTS = 10;

  /** How long a reply is expected. A program need not answer, and a request can be lost. */
  private static final long REPLY_MILLIS = 2_000;

  private static final long RESENT_MILLIS = 1_000;
  private static final long ABANDONED_MILLIS = 1_000;
  private static final long PINNED_MILLIS = 10_000;
  private static final long PERIOD_MILLIS = 1_000;
  private static final int DIGEST_BITS = 12;

  /** A busy router reads no replies, so a longer gap between ticks lets no charge expire. */
  private static final long ADVANCE_MILLIS_MAX = 250;

  /** Receives the requests whose wait is over. Neither method may end a request. */
  public interface Sender {
    /** Takes a request that must not be sent after all and returns true, or returns false. */
    boolean divert(PacedRequest request);

    void send(PacedRequest request);
  }

  private record Lanes(Lane ordinary, Lane largeRequest, Lane largeReply) {}

  /** The charge of a request that has ended without an answer, and that a node may still have. */
  private record Abandoned(long untilMillis, Lane lane, boolean counted, long largeBytes) {}

  private final int firstShard;
  private final int types;
  private final long largeBytesMax;
  private final SharedBytes small;
  private final SharedBytes large;
  private final SharedBytes retransmissions;
  private final BufferPool unread;
  private final Lanes[] lanes;
  private final ArrayDeque<Lane> rotation = new ArrayDeque<>();
  private final ArrayDeque<Abandoned> abandoned = new ArrayDeque<>();

  /** A direct-mapped set of the digests whose last reply was large; null before the first. */
  private long @Nullable [] largeReplies;

  private boolean hasSentLargeRequest;
  private long advancedMillis;
  private long nowMillis;
  private long periodMillis;

  /**
   * Creates an empty window.
   *
   * @param profiles the request types by number
   * @param unread while this pool is congested, requests that expect a large reply wait
   */
  public NodeWindow(
      ShardRange shards, List<RequestProfile> profiles, int routers, BufferPool unread) {
    this.firstShard = shards.first();
    this.types = profiles.size();
    this.largeBytesMax = LARGE_BYTES / routers;
    this.small = new SharedBytes(SMALL_BYTES / routers, shards.size());
    this.large = new SharedBytes(largeBytesMax, shards.size());
    this.retransmissions = new SharedBytes(RESENT_BYTES / routers, shards.size());
    this.unread = unread;
    this.lanes = new Lanes[shards.size() * types];
    int cautious = (int) Math.max(2, largeBytesMax / UNKNOWN_REPLY_BYTES / shards.size());
    for (int i = 0; i < lanes.length; i++) {
      RequestProfile profile = profiles.get(i % types);
      int initial = profile.variableReply() ? cautious : INITIAL_REQUESTS;
      int limit = profile.startsSlowly() ? initial : Integer.MAX_VALUE;
      lanes[i] =
          new Lanes(
              new Lane(Lane.Kind.ORDINARY, profile, i / types, limit),
              new Lane(Lane.Kind.LARGE_REQUEST, profile, i / types, limit),
              new Lane(Lane.Kind.LARGE_REPLY, profile, i / types, limit));
    }
  }

  /** Charges a request and returns true if it may be sent now. Otherwise queues it. */
  public boolean admit(PacedRequest request) {
    Lane lane = laneOf(request);
    if (!lane.hasWaiting() && hasSpace(lane)) {
      charge(lane, request);
      return true;
    }
    request.admittedMillis = nowMillis;
    enqueue(lane, request);
    return false;
  }

  private Lanes lanesOf(PacedRequest request) {
    return lanes[(request.shard() - firstShard) * types + request.type];
  }

  private Lane laneOf(PacedRequest request) {
    Lanes of = lanesOf(request);
    if (request.rowBytes * of.ordinary.profile.requestWeight() > SMALL_BYTES_MAX) {
      return of.largeRequest;
    }
    return largeReplies != null && largeReplies[slot(request)] == request.digest
        ? of.largeReply
        : of.ordinary;
  }

  private static int slot(PacedRequest request) {
    return (int) ((request.digest * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - DIGEST_BITS));
  }

  private void enqueue(Lane lane, PacedRequest request) {
    lane.add(request);
    if (!lane.scheduled) {
      lane.scheduled = true;
      rotation.add(lane);
    }
  }

  /** One ordinary request at a time counts as small, so that a high estimate gets corrected. */
  private static long expected(Lane lane) {
    return lane.kind == Lane.Kind.ORDINARY && lane.inFlight == 0 ? 0 : lane.expectedBytes;
  }

  private SharedBytes pool(Lane lane) {
    return lane.kind == Lane.Kind.ORDINARY && expected(lane) <= SMALL_BYTES_MAX ? small : large;
  }

  private boolean hasSeenLargeValues() {
    return hasSentLargeRequest || largeReplies != null;
  }

  private boolean hasSpace(Lane lane) {
    return (!lane.isFull() || (lane.withholdsReplies && !hasSeenLargeValues()))
        && pool(lane).hasSpace(lane.shard)
        && (expected(lane) <= SMALL_BYTES_MAX || !unread.isCongested());
  }

  private void charge(Lane lane, PacedRequest request) {
    SharedBytes pool = pool(lane);
    request.lane = lane;
    request.pool = pool;
    request.inFlight = true;
    request.counted = true;
    request.admittedMillis = nowMillis;
    request.requestCharge = (long) request.rowBytes * lane.profile.requestWeight();
    request.replyCharge = expected(lane);
    pool.add(lane.shard, request.requestCharge + request.replyCharge);
    hasSentLargeRequest |= lane.kind == Lane.Kind.LARGE_REQUEST;
    lane.sent();
  }

  /** Sends the waiting requests that fit. */
  public void release(Sender sender) {
    int blocked = 0;
    while (blocked < rotation.size()) {
      Lane lane = rotation.removeFirst();
      boolean advanced = lane.hasWaiting() && releaseNext(lane, sender);
      lane.scheduled = lane.hasWaiting();
      if (lane.scheduled) {
        rotation.addLast(lane);
        blocked++;
      }
      if (advanced) {
        blocked = 0;
      }
    }
  }

  private boolean releaseNext(Lane lane, Sender sender) {
    PacedRequest request = lane.next(nowMillis);
    Lane proper = laneOf(request);
    if (proper.equals(lane) && !hasSpace(lane)) {
      return false;
    }
    lane.remove(request);
    if (!proper.equals(lane)) {
      enqueue(proper, request);
    } else if (!sender.divert(request)) {
      charge(lane, request);
      sender.send(request);
    }
    return true;
  }

  /** Learns from the answer to a request in flight, which has this size on the wire. */
  public void replied(PacedRequest request, int replyBytes) {
    Lane lane = request.lane;
    if (lane == null || !request.inFlight) {
      return;
    }
    long bytes = (long) replyBytes * lane.profile.replyWeight();
    lane.replied(bytes);
    if (bytes > SMALL_BYTES_MAX) {

      lane.restrict(largeBytesMax / bytes);
      Lane known = lanesOf(request).largeReply;
      known.expectedBytes = Math.max(known.expectedBytes, bytes);
      if (largeReplies == null) {
        largeReplies = new long[1 << DIGEST_BITS];
      }
      largeReplies[slot(request)] = request.digest;
      pin(request, lane.profile.stored() ? replyBytes : 0);
    } else if (largeReplies != null && largeReplies[slot(request)] == request.digest) {
      largeReplies[slot(request)] = 0;
    }
  }

  /** Returns the lane of a request that has failed at a high cost to its initial limit. */
  public void failed(PacedRequest request) {
    if (request.lane != null) {
      request.lane.restrict(0);
      request.lane.failedMillis = nowMillis;
    }
  }

  /**
   * Retains a charge for a request that is about to end unanswered. Short timeouts would otherwise
   * bypass the window.
   */
  public void abandon(PacedRequest request) {
    Lane lane = request.lane;
    if (lane == null || !request.counted) {
      return;
    }
    long bytes = large.equals(request.pool) ? request.requestCharge + request.replyCharge : 0;
    boolean counted = lane.profile.startsSlowly();
    if (counted || bytes > 0) {
      lane.inFlight += counted ? 1 : 0;
      large.add(lane.shard, bytes);
      abandoned.add(new Abandoned(nowMillis + ABANDONED_MILLIS, lane, counted, bytes));
    }
  }

  /**
   * Removes a request that waits or is in flight.
   *
   * @param older an open request that keeps the session's {@code low} below this one, or null
   */
  public void remove(PacedRequest request, @Nullable PacedRequest older) {
    Lane lane = request.lane;
    if (lane == null) {
      return;
    }
    if (!request.inFlight) {
      lane.remove(request);
      return;
    }
    uncount(lane, request);
    Objects.requireNonNull(request.pool).add(lane.shard, -request.requestCharge);
    if (request.pinnedBytes > 0 || request.resentBytes > 0) {
      if (older != null && older.inFlight) {
        pin(older, request.pinnedBytes);
      }
      pin(request, -request.pinnedBytes);
      forgetRetransmissions(request);
    }
    request.inFlight = false;
    request.lane = null;
  }

  private static void uncount(Lane lane, PacedRequest request) {
    if (request.counted) {
      request.counted = false;
      lane.inFlight--;
      Objects.requireNonNull(request.pool).add(lane.shard, -request.replyCharge);
    }
  }

  private void pin(PacedRequest request, long bytes) {
    request.pinnedBytes += bytes;
    large.add(request.shard() - firstShard, bytes);
  }

  /** Returns whether a request may be sent once more now. */
  public boolean mayResend(PacedRequest request) {
    return !isLarge(request) || retransmissions.hasSpace(request.shard() - firstShard);
  }

  /** Charges a retransmission. */
  public void resent(PacedRequest request) {
    if (isLarge(request)) {
      long bytes = request.requestCharge + request.replyCharge;
      request.resentBytes += bytes;
      request.resentMillis = nowMillis;
      retransmissions.add(request.shard() - firstShard, bytes);
    }
  }

  private boolean isLarge(PacedRequest request) {
    return request.inFlight && large.equals(request.pool);
  }

  private void forgetRetransmissions(PacedRequest request) {
    retransmissions.add(request.shard() - firstShard, -request.resentBytes);
    request.resentBytes = 0;
  }

  /** Drops the charges of a request that have expired. */
  public void expire(PacedRequest request) {
    Lane lane = request.lane;
    if (lane == null || !request.inFlight) {
      return;
    }
    if (request.counted
        && nowMillis - Math.max(request.admittedMillis, lane.failedMillis) >= REPLY_MILLIS) {
      uncount(lane, request);
      // The program may withhold its replies until further requests arrive.
      if (!lane.profile.variableReply() || !lane.profile.stored()) {
        lane.grow();
      }
      lane.withholdsReplies = !lane.profile.stored();
    }
    if (nowMillis - request.admittedMillis >= PINNED_MILLIS) {
      pin(request, -request.pinnedBytes);
    }
    if (nowMillis - request.resentMillis >= RESENT_MILLIS) {
      forgetRetransmissions(request);
    }
  }

  /** Advances the clock. */
  public void advance(long routerMillis) {
    nowMillis += Math.min(routerMillis - advancedMillis, ADVANCE_MILLIS_MAX);
    advancedMillis = routerMillis;
    while (!abandoned.isEmpty() && abandoned.getFirst().untilMillis <= nowMillis) {
      Abandoned over = abandoned.removeFirst();
      over.lane.inFlight -= over.counted ? 1 : 0;
      large.add(over.lane.shard, -over.largeBytes);
    }
    if (nowMillis - periodMillis >= PERIOD_MILLIS) {
      periodMillis = nowMillis;
      for (Lanes of : lanes) {
        of.ordinary.endPeriod();
        of.largeRequest.endPeriod();
        of.largeReply.endPeriod();
      }
    }
  }
}
