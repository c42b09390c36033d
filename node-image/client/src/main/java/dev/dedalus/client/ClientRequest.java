package dev.dedalus.client;

import dev.dedalus.value.Row;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A request of a {@link ClientSession}, with all its attempts. One without a future was posted. */
final class ClientRequest {
  private static final long PAUSE_MILLIS_MAX = 1_000;

  final long id;
  final RequestForm form;
  final FieldDetails details;
  final Row fields;
  final @Nullable CompletableFuture<Reply> future;

  /** The connection of the current attempt, and the request's age when that began. */
  Link.@Nullable Listener connection;

  long sentAtMillis;
  boolean hasDeadline;
  boolean isOverdue;
  int lane = -1;
  long waitMillis;

  /** Whether an earlier attempt may have taken effect. */
  boolean isUncertain;

  private long beganNanos;
  private long beganEpochMillis;
  private long pauseMillis = 25;

  ClientRequest(
      long id,
      RequestForm form,
      FieldDetails details,
      Row fields,
      @Nullable CompletableFuture<Reply> future) {
    this.id = id;
    this.form = form;
    this.details = details;
    this.fields = fields;
    this.future = future;
  }

  /** Starts the request's age. Only waits and retries depend on it. */
  void startClocks() {
    beganNanos = System.nanoTime();
    beganEpochMillis = System.currentTimeMillis();
  }

  long ageMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
  }

  /** The monotonic clock stops while a host is suspended, but stored answers expire. */
  long millisLeft(Retries retries) {
    long age = Math.max(ageMillis(), System.currentTimeMillis() - beganEpochMillis);
    return waitMillis + retries.within().toMillis() - age;
  }

  /** Returns the time for which the current attempt has been open, without its wait. */
  long silentMillis() {
    return ageMillis() - Math.max(sentAtMillis, waitMillis);
  }

  /** Returns the pause before the next attempt, which doubles each time. */
  long nextPauseMillis() {
    pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
    return ThreadLocalRandom.current().nextLong(pauseMillis / 2, pauseMillis);
  }

  /** Fails the future. No refusal denies the effect of an earlier attempt. */
  void fail(RefusalReason reason, String detail) {
    if (future != null) {
      future.completeExceptionally(
          isUncertain && !reason.mayHaveTakenEffect()
              ? new RequestException(
                  RefusalReason.TIME_OUT,
                  "an earlier attempt may have taken effect; the last one ended with: " + detail)
              : new RequestException(reason, detail));
    }
  }
}
