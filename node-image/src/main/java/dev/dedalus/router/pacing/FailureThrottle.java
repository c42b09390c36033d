package dev.dedalus.router.pacing;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Limits the share of a shard's time that failing requests take
 * (docs/reference/client-api.md#repeated-failures). Each failure causes a pause in proportion to
 * its cost.
 *
 * <p>A <em>repeat</em> has the type of a failed request, and its connection or its fields. Repeats
 * wait for the pause. Any other failure is reported only after the pause, which slows a client that
 * waits for its responses and affects no other client. If such failures still accumulate,
 * <em>similar</em> requests wait too.
 */
public final class FailureThrottle {
  /** Each of the two groups of suspects gets at most a seventh of the shard's time. */
  private static final int PAUSE_FACTOR = 6;

  /** A request that waits for one pause can still complete within the default timeout. */
  private static final long PAUSE_MILLIS_MAX = 7_000;

  /** The limit for a repeat whose own cost needs a longer pause. That cost grows with the data. */
  private static final long REPEAT_PAUSE_MILLIS_MAX = 300_000;

  /** How long a failure or a success is remembered. */
  private static final long MEMORY_MILLIS = 60_000;

  private static final int SLOT_BITS = 9;

  /** The requests that count as similar to a failed one. */
  private enum Scope {
    NONE,
    /** Those of its type with its key or source, unless their like have succeeded. */
    UNPROVEN,
    /** All of its type. */
    TYPE
  }

  private enum Trait {
    FIELDS,
    CONNECTION,
    KEY,
    SOURCE,
    TYPE
  }

  /** Requests that wait for a pause and then go one at a time. Each success allows one more. */
  static final class Suspects {
    private final SequencedSet<PacedRequest> waiting = new LinkedHashSet<>();
    private long pausedUntilMillis = Long.MIN_VALUE;
    private int inFlight;
    private long limit = 1;

    private boolean isOpen(long nowMillis) {
      return nowMillis >= pausedUntilMillis && inFlight < limit;
    }
  }

  /** A direct-mapped set of traits that expire. */
  private static final class Marks {
    private final long[] hashes = new long[4 << SLOT_BITS];
    private final long[] untilMillis = new long[4 << SLOT_BITS];

    void put(RequestTraits of, Trait trait, long until) {
      long hash = hash(of, trait);
      hashes[slot(trait, hash)] = hash;
      untilMillis[slot(trait, hash)] = until;
    }

    boolean has(RequestTraits of, Trait trait, long nowMillis) {
      long hash = hash(of, trait);
      return hashes[slot(trait, hash)] == hash
          && nowMillis < untilMillis[slot(trait, hash)]
          && (trait != Trait.CONNECTION || of.connection() != 0);
    }

    /** Separate regions keep a stream of new connections from evicting keys, and the reverse. */
    private static int slot(Trait trait, long hash) {
      int region =
          switch (trait) {
            case FIELDS -> 0;
            case CONNECTION -> 1;
            case KEY -> 2;
            case SOURCE, TYPE -> 3;
          };
      return (region << SLOT_BITS) + (int) (hash >>> (Long.SIZE - SLOT_BITS));
    }

    private static long hash(RequestTraits of, Trait trait) {
      long value =
          switch (trait) {
            case FIELDS -> 8 * of.fields() + 1;
            case CONNECTION -> 8L * of.connection() + 2;
            case KEY -> 8 * of.key() + 3;
            case SOURCE -> 8 * of.source() + 4;
            case TYPE -> 5;
          };
      return (value * 65_537 + 8L * of.type()) * 0x9E3779B97F4A7C15L;
    }
  }

  private final int routers;
  private final Stalls stalls = new Stalls();
  private final Marks failed = new Marks();
  private final Marks succeeded = new Marks();
  private final Suspects repeats = new Suspects();
  private final Suspects similar = new Suspects();
  private long activeUntilMillis = Long.MIN_VALUE;
  private Scope scope = Scope.NONE;
  private long widenedMillis;
  private long succeededMillis = Long.MIN_VALUE;

  /** Creates the throttle of one of several routers, which divide the shard's time. */
  public FailureThrottle(int routers) {
    this.routers = routers;
  }

  /** Returns whether a failure is remembered. Otherwise no request needs to be examined. */
  public boolean isActive(long nowMillis) {
    return nowMillis < activeUntilMillis;
  }

  /** Records any answer of the shard. Call this before reporting its success or failure. */
  public void answered(long nowMillis) {
    stalls.answered(nowMillis);
  }

  /** Records the latency of a request that did not fail. */
  public void served(long latencyMillis) {
    stalls.served(latencyMillis);
  }

  /** Returns true if a request may continue now. Otherwise queues it. */
  public boolean admit(PacedRequest request, RequestTraits traits, long nowMillis) {
    Suspects group = request.suspects == null ? groupOf(traits, nowMillis) : null;
    if (group == null) {
      return true;
    }
    request.suspects = group;
    if (group.waiting.isEmpty() && group.isOpen(nowMillis)) {
      group.inFlight++;
      return true;
    }
    group.waiting.add(request);
    return false;
  }

  private @Nullable Suspects groupOf(RequestTraits traits, long now) {
    if (isRepeat(traits, now)) {
      return repeats;
    }
    boolean suspect =
        switch (scope) {
          case NONE -> false;
          case UNPROVEN -> isUnproven(traits, now);
          case TYPE -> failed.has(traits, Trait.TYPE, now);
        };
    return suspect ? similar : null;
  }

  private boolean isRepeat(RequestTraits traits, long now) {
    return failed.has(traits, Trait.FIELDS, now) || failed.has(traits, Trait.CONNECTION, now);
  }

  private boolean isUnproven(RequestTraits traits, long now) {
    if (succeeded.has(traits, Trait.CONNECTION, now) || succeeded.has(traits, Trait.FIELDS, now)) {
      return false;
    }
    return failed.has(traits, Trait.KEY, now)
        || (!succeeded.has(traits, Trait.KEY, now) && failed.has(traits, Trait.SOURCE, now));
  }

  /**
   * Returns whether to report a success. Before a failure, a sample identifies the usual clients.
   */
  public boolean wantsSuccess(long nowMillis) {
    return isActive(nowMillis) || nowMillis > succeededMillis;
  }

  /** Records an answer that has cost no failure. */
  public void succeeded(PacedRequest request, RequestTraits traits, long nowMillis) {
    succeededMillis = nowMillis;
    succeeded.put(traits, Trait.KEY, nowMillis + MEMORY_MILLIS);
    succeeded.put(traits, Trait.FIELDS, nowMillis + MEMORY_MILLIS);
    succeeded.put(traits, Trait.CONNECTION, nowMillis + MEMORY_MILLIS);
    if (failed.has(traits, Trait.FIELDS, nowMillis)) {
      failed.put(traits, Trait.FIELDS, nowMillis);
    }
    if (request.suspects != null) {
      request.suspects.limit++;
    }
  }

  /** Returns the time for which a failed request has stalled the shard. No stall counts twice. */
  public long takeCostMillis(long sentMillis) {
    return stalls.takeSince(sentMillis);
  }

  /** Records a costly failure, and returns for how many milliseconds to withhold it. */
  public long failed(RequestTraits traits, long sentMillis, long costMillis, long now) {
    boolean first = !isActive(now);
    boolean repeat = isRepeat(traits, now);
    if (similar.pausedUntilMillis < now - MEMORY_MILLIS) {
      scope = Scope.NONE;
    }
    Suspects group = repeat ? repeats : similar;
    long pause = first ? 0 : costMillis * PAUSE_FACTOR * routers;
    long until = Math.max(now, group.pausedUntilMillis) + pause;
    if (groupOf(traits, now) == null
        && group.pausedUntilMillis > now
        && until > now + PAUSE_MILLIS_MAX
        && (scope == Scope.NONE || sentMillis > widenedMillis)) {
      scope = scope == Scope.NONE ? Scope.UNPROVEN : Scope.TYPE;
      widenedMillis = now;
    }
    long pauseMax =
        repeat ? Math.clamp(pause, PAUSE_MILLIS_MAX, REPEAT_PAUSE_MILLIS_MAX) : PAUSE_MILLIS_MAX;
    group.pausedUntilMillis = Math.max(group.pausedUntilMillis, Math.min(until, now + pauseMax));
    group.limit = 1;
    repeats.limit = 1;
    activeUntilMillis = Math.max(now, repeats.pausedUntilMillis) + MEMORY_MILLIS;
    for (Trait trait : Trait.values()) {
      failed.put(traits, trait, activeUntilMillis);
    }
    return repeat ? 0 : group.pausedUntilMillis - now;
  }

  /** Removes a request that waits or has passed. */
  public void remove(PacedRequest request) {
    Suspects group = request.suspects;
    if (group != null) {
      request.suspects = null;
      group.inFlight -= group.waiting.remove(request) ? 0 : 1;
    }
  }

  public boolean hasWaiting() {
    return !repeats.waiting.isEmpty() || !similar.waiting.isEmpty();
  }

  /** Passes on the requests whose wait is over. */
  public void release(long nowMillis, Consumer<PacedRequest> next) {
    for (Suspects group : List.of(similar, repeats)) {
      while (!group.waiting.isEmpty() && group.isOpen(nowMillis)) {
        group.inFlight++;
        next.accept(group.waiting.removeFirst());
      }
    }
  }
}
