package dev.dedalus.router.request;

import dev.dedalus.placement.Shard;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a request that has waited for a long time is retried at another instance. An
 * instance that answers other requests is busy, and retries would only add to its load. It answers
 * roughly in order, however, so a request that it has skipped is lost. An instance that answers
 * nothing may be slow, down, or not the leader. In that case a few requests per second try another
 * instance, and all requests follow once that instance has answered and the first is still silent.
 * In the long run there is at most one retry for every ten replies, so that a wrong guess cannot
 * create the overload that confirms it.
 *
 * <p>Each shard has its own policy. In a sharded plan, a policy sees only a small part of the
 * replies, and under overload they arrive in bursts. Its times therefore grow with the shard's
 * latency. It also chooses the instance for new requests ({@link #first}).
 */
final class RetryPolicy {
  /**
   * An instance that has answered a request within this time counts as working. A request counts as
   * lost once the instance has answered one that was sent this much later.
   */
  private static final long PATIENCE_MILLIS = 500;

  /** In a sharded plan, the patience is twice the recent peak latency, up to this limit. */
  static final long PATIENCE_MILLIS_MAX = 4_000;

  /**
   * The limit of the patience with a request that later ones have overtaken. The router learns of
   * that only one latency later, and a retry needs another latency before the request times out.
   */
  private static final long OVERTAKEN_MILLIS_MAX = 1_000;

  /** The peak latency falls by one millisecond in this time. */
  private static final int PEAK_DECAY_MILLIS = 8;

  /**
   * In each period of patience, this many requests that wait for a silent instance probe another.
   */
  private static final int PROBES = 5;

  /** After a failover, one request tries the preferred instance at intervals that double. */
  static final long TRIAL_MILLIS = 1_000;

  static final long TRIAL_MILLIS_MAX = 8_000;

  private static final int REPLIES_PER_REPEAT = 10;

  /** The maximum burst of retries, which covers all requests that one instance can lose. */
  private static final int REPEATS_MAX = 4_096;

  private static final long NEVER = Long.MIN_VALUE / 2;

  private final Shard shard;
  private final Map<String, Instances> parts = new HashMap<>();

  /** The entries of {@link #parts} by request number, which saves a lookup for each request. */
  private @Nullable Instances[] byRequest = {};

  private int credit = REPLIES_PER_REPEAT * REPEATS_MAX;
  private long peakMillis;
  private long peakAtMillis;

  /** The observed behavior of an instance. */
  private static final class Instance {
    /** The latest send time among the answered requests that only this instance received. */
    private long reached = NEVER;

    /** When the instance last answered a request that only it received. */
    private long answered = NEVER;

    /** When a request was last answered after being retried from this instance to another. */
    private long answeredElsewhere = NEVER;

    private long tried = NEVER;
  }

  /** The instances of one part, and the choice among them for new requests. */
  private static final class Instances {
    private final Instance[] all;
    private final int preferred;
    private int current;
    private long trialAtMillis;
    private long trialMillis;

    Instances(int count, int preferred) {
      this.all = new Instance[count];
      Arrays.setAll(all, _ -> new Instance());
      this.preferred = preferred;
      this.current = preferred;
    }

    void failOver(int instance, long nowMillis) {
      current = instance;
      trialMillis = TRIAL_MILLIS;
      trialAtMillis = nowMillis + TRIAL_MILLIS;
    }

    int next(long nowMillis) {
      if (current == preferred || nowMillis < trialAtMillis) {
        return current;
      }
      trialMillis = Math.min(2 * trialMillis, TRIAL_MILLIS_MAX);
      trialAtMillis = nowMillis + trialMillis;
      return preferred;
    }
  }

  RetryPolicy(Shard shard) {
    this.shard = shard;
  }

  /**
   * Chooses the instance for a new request. In a sharded plan, this is the shard's preferred
   * instance, {@code shard % instances}, or the instance that has replaced it.
   *
   * @param unsharded the choice in a plan with one shard
   */
  int first(RequestType entry, int unsharded, long nowMillis) {
    return shard.count() > 1 && entry.hasChoice() ? instances(entry).next(nowMillis) : unsharded;
  }

  /** Records a reply, which also earns retry credit. */
  void replied(InFlightRequest request, long nowMillis) {
    if (!request.entry().hasChoice()) {
      return;
    }
    credit = Math.min(credit + 1, REPLIES_PER_REPEAT * REPEATS_MAX);
    Instances known = instances(request.entry());
    if (request.isMoved()) {
      known.all[request.instanceBefore()].answeredElsewhere = nowMillis;
      if (request.instance() != known.current && !works(known.all[known.current], nowMillis)) {
        known.failOver(request.instance(), nowMillis);
      }
      return;
    }
    Instance by = known.all[request.instance()];
    by.answered = nowMillis;
    by.reached = Math.max(by.reached, request.sentMillis());
    if (request.instance() == known.preferred) {
      known.current = known.preferred;
    }
    long latency = nowMillis - request.sentMillis();
    if (shard.count() > 1 && latency > peak(nowMillis)) {
      peakMillis = Math.min(latency, PATIENCE_MILLIS_MAX);
      peakAtMillis = nowMillis;
    }
  }

  /** Returns whether to retry a request at another instance now, and accounts for the retry. */
  boolean take(InFlightRequest request, long nowMillis) {
    long patience = patience(nowMillis);
    long probeMillis = patience / PROBES;
    Instance asked = instances(request.entry()).all[request.instance()];
    boolean passed =
        asked.reached > request.sentMillis() + Math.min(patience, OVERTAKEN_MILLIS_MAX);
    boolean gone =
        asked.answeredElsewhere > asked.answered + patience
            && asked.answeredElsewhere <= nowMillis - probeMillis;
    if (!passed && (works(asked, nowMillis) || nowMillis - request.sentMillis() < patience)) {
      return false;
    }
    if ((passed || gone) && credit >= REPLIES_PER_REPEAT) {
      credit -= REPLIES_PER_REPEAT;
      return true;
    }
    if (asked.tried > nowMillis - probeMillis) {
      return false;
    }
    asked.tried = nowMillis;
    return true;
  }

  private boolean works(Instance instance, long nowMillis) {
    return instance.answered >= nowMillis - patience(nowMillis);
  }

  private long patience(long nowMillis) {
    return Math.clamp(2 * peak(nowMillis), PATIENCE_MILLIS, PATIENCE_MILLIS_MAX);
  }

  private long peak(long nowMillis) {
    return peakMillis - Math.max(0, nowMillis - peakAtMillis) / PEAK_DECAY_MILLIS;
  }

  private Instances instances(RequestType entry) {
    if (entry.number() >= byRequest.length) {
      byRequest = Arrays.copyOf(byRequest, entry.number() + 1);
    }
    Instances known = byRequest[entry.number()];
    if (known == null) {
      known =
          parts.computeIfAbsent(
              entry.part(),
              _ -> new Instances(entry.instances(), shard.index() % entry.instances()));
      byRequest[entry.number()] = known;
    }
    return known;
  }
}
