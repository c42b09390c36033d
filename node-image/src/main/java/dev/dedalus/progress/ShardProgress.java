package dev.dedalus.progress;

import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.health.Log;
import dev.dedalus.placement.Shard;
import dev.dedalus.value.Sha256;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Follows the log of one shard through all incarnations of a process. A refusal is normal for a few
 * seconds, until the servers have skipped the command. One that lasts blocks the shard.
 */
final class ShardProgress {
  static final long BLOCKED_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The pause between two requests for a retry, each of which can cost an election. */
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final int ID_BYTES = 6;
  private static final int CAUSE_CHARACTERS_MAX = 400;

  /** An error that no refusal follows within so many checks has nothing to do with a later one. */
  private static final int CAUSE_CHECKS_MAX = 20;

  private final LibraryLog rules;
  private final Shard shard;
  private final Predicate<String> isAccepted;
  private final Log log;
  private OptionalLong refused = OptionalLong.empty();
  private long refusedNanos;
  private Optional<String> cause = Optional.empty();
  private long causeChecks;
  private boolean isSkipLogged;

  /** A new process may have more memory, a larger budget or other rules, so it gets one attempt. */
  private boolean mayRetry = true;

  private long retryNanos;

  ShardProgress(LibraryLog rules, Shard shard, Predicate<String> isAccepted, Log log) {
    this.rules = rules;
    this.shard = shard;
    this.isAccepted = isAccepted;
    this.log = log;
  }

  /** Records the error of a failed step. */
  void failed(String error) {
    mayRetry = false;
    blame(error);
  }

  private void blame(String error) {
    causeChecks = 0;
    String line = error.replaceAll("\\s+", " ");
    cause = Optional.of(line.substring(0, Math.min(line.length(), CAUSE_CHARACTERS_MAX)));
  }

  /** Passes the repairs that are due to the rules, and returns a status if the shard is blocked. */
  Optional<ProgressStatus> advance(ShardState state, long nowNanos) {
    state.takeAbandonment().ifPresent(this::blame);
    OptionalLong before = refused;
    refused = rules.refusedIndex(state);
    if (!refused.equals(before)) {
      refusedNanos = nowNanos;
      retryNanos = nowNanos;
      isSkipLogged = false;
      cause = cause.filter(_ -> refused.isPresent());
    }
    if (refused.isEmpty()) {
      if (++causeChecks > CAUSE_CHECKS_MAX) {
        cause = Optional.empty();
      }
      mayRetry = false;
      return Optional.empty();
    }
    long index = refused.getAsLong();
    if (mayRetry && rules.canRetry() && nowNanos - retryNanos >= 0) {
      retryNanos = nowNanos + RETRY_NANOS;
      rules.retry(state, index);
    }
    if (nowNanos - refusedNanos < BLOCKED_NANOS) {
      return Optional.empty();
    }
    if (rules.isSkipped(state, index)) {
      return Optional.of(blockedByExpiry(index));
    }
    // The entry has its client, so an accepted ID never applies to a later command at this index.
    Optional<String> lossId =
        rules.command(state, index).map(one -> Sha256.hex(shard.index() + "/" + one, ID_BYTES));
    lossId.filter(isAccepted).ifPresent(id -> skip(state, index, id));
    return Optional.of(blockedByCommand(index, lossId));
  }

  private void skip(ShardState state, long index, String lossId) {
    if (!isSkipLogged) {
      isSkipLogged = true;
      log.warn("skips " + entry(index) + ", because the data loss " + lossId + " is accepted");
    }
    rules.skip(state, index);
  }

  private ProgressStatus blockedByExpiry(long index) {
    String message =
        "is blocked at "
            + entry(index)
            + ", although its command is skipped. If a majority is running, the expiry of rows"
            + " fails a view. Apply a corrected program, or raise the memory limit or"
            + " spec.requestBudget";
    return new ProgressStatus(ProgressStatus.State.BLOCKED, message, cause, Optional.empty());
  }

  private ProgressStatus blockedByCommand(long index, Optional<String> lossId) {
    String retry =
        ", or apply a corrected program, or raise the memory limit or spec.requestBudget";
    String message =
        "is blocked at "
            + entry(index)
            + ": its command fails, and an absent or empty server may have executed it."
            + " Bring that server back"
            + (rules.isRaft() ? retry : "")
            + (rules.isRaft() && !rules.canRetry() ? ", each with library revision 5 or later" : "")
            + lossId
                .map(". As a last resort, skip the command by accepting the data loss "::concat)
                .orElse("")
            + "; see docs/operate/troubleshooting.md#a-service-is-blocked";
    return new ProgressStatus(ProgressStatus.State.BLOCKED, message, cause, lossId);
  }

  private String entry(long index) {
    return "log entry " + index + (shard.count() == 1 ? "" : " of shard " + shard.index());
  }
}
