package dev.dedalus.client;

import dev.dedalus.value.Row;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A request of a {@link ClientSession}, with all its attempts. One without a future was posted. */
final class ClientRequest {
  private static final long PAUSE_MILLIS_MAX = 1_000;

  final RequestForm form;
  final FieldDetails details;
  final Row fields;
  final @Nullable CompletableFuture<Reply> future;

  /** 0 unless the request may wait. */
  final long waitMillis;

  /** Both are assigned when the session takes the request. */
  long id;

  int lane = Release.NO_LANE;

  /** The connection of the current attempt, and the request's age when that began. */
  Link.@Nullable Listener connection;

  long sentAtMillis;

  /** The age at which the request first lacked a connection, or -1. */
  long postponedAtMillis = -1;

  /** What the caller learns if no further attempt begins. */
  RefusalReason lastReason = RefusalReason.STOPPING;

  String lastDetail =
      "the client has reached only routers that are stopping or down; the request was not sent";

  /** Whether an earlier attempt may have taken effect. */
  boolean isUncertain;

  private final long beganNanos = System.nanoTime();
  private final long beganEpochMillis = System.currentTimeMillis();
  private long pauseMillis = 25;

  ClientRequest(
      RequestForm form,
      FieldDetails details,
      Row fields,
      Duration wait,
      @Nullable CompletableFuture<Reply> future) {
    this.form = form;
    this.details = details;
    this.fields = fields;
    this.future = future;
    this.waitMillis = details.canWait() ? wait.toMillis() : 0;
  }

  boolean isCancelled() {
    return future != null && future.isDone();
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

  /** Returns the error for the caller. No refusal denies the effect of an earlier attempt. */
  RequestException failure(RefusalReason reason, String detail) {
    return isUncertain && !reason.mayHaveTakenEffect()
        ? new RequestException(
            RefusalReason.TIME_OUT,
            "an earlier attempt may have taken effect; the last one ended with: " + detail)
        : new RequestException(reason, detail);
  }
}
