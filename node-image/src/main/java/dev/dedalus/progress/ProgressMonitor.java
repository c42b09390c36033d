package dev.dedalus.progress;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.health.Log;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Reports a step that does not end, and a log entry that blocks a shard. The health port's thread
 * calls {@link #checkStep}, and the node's thread records everything else. Any thread may read the
 * status.
 */
public final class ProgressMonitor {
  /** The number of checks, one per second, after which a step counts as stuck. */
  public static final int STUCK_CHECKS = 10;

  private static final long LOG_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final Map<Integer, ShardProgress> shards = new TreeMap<>();
  private final Log log;
  private volatile Optional<ProgressStatus> stuck = Optional.empty();
  private volatile Optional<ProgressStatus> blocked = Optional.empty();
  private Optional<String> silentPeer = Optional.empty();
  private long stepsBefore = -1;
  private int checks;
  private boolean hasCheckedLogs;
  private long checkedNanos;

  /**
   * Creates the monitor of a process.
   *
   * @param environment names the directory with the accepted losses
   */
  public ProgressMonitor(
      Placement placement, PhysicalNode node, Map<String, String> environment, Log log) {
    this.log = log;
    String records = environment.get(StorageRecords.VARIABLE);
    Predicate<String> isAccepted =
        id -> records != null && Files.exists(Path.of(records, StorageRecords.accepted(id)));
    Optional<LibraryLog> library = LibraryLog.of(placement.program(), node.component());
    for (Shard shard : placement.shardsOf(node).shards()) {
      library.ifPresent(
          rules -> shards.put(shard.index(), new ShardProgress(rules, shard, isAccepted, log)));
    }
  }

  /** Returns the most urgent problem. */
  public ProgressStatus status() {
    return stuck.or(() -> blocked).orElse(ProgressStatus.RUNNING);
  }

  /**
   * Records a failed step. The health port has no authentication, so it shows only an exceeded
   * limit. The text of any other exception can quote stored values.
   */
  public void failed(int shard, RuntimeException failure) {
    String error =
        failure instanceof StepException exceeded
            ? Causes.describe(exceeded)
            : "a step failed; the node's log has the error";
    Optional.ofNullable(shards.get(shard)).ifPresent(progress -> progress.failed(error));
  }

  /** Whether it is time for {@link #checkLogs}. */
  public boolean isDue(long nowNanos) {
    return !hasCheckedLogs || nowNanos - checkedNanos >= LOG_CHECK_NANOS;
  }

  /**
   * Looks at the log of each shard, and may queue arrivals that repair it.
   *
   * @param states returns a shard that has run its first step, by its index
   */
  public void checkLogs(IntFunction<ShardState> states, long nowNanos) {
    hasCheckedLogs = true;
    checkedNanos = nowNanos;
    List<ProgressStatus> found = new ArrayList<>();
    shards.forEach(
        (index, shard) -> shard.advance(states.apply(index), nowNanos).ifPresent(found::add));
    blocked = logged(blocked, found.stream().findFirst());
  }

  /**
   * Looks at the node's thread. It counts checks instead of time, so a frozen process is not stuck.
   *
   * @param steps the number of steps that have ended
   * @param rule the rule that is running; empty between steps
   */
  public void checkStep(long steps, Optional<String> rule) {
    checks = steps == stepsBefore && rule.isPresent() ? checks + 1 : 0;
    stepsBefore = steps;
    stuck = logged(stuck, rule.filter(_ -> checks >= STUCK_CHECKS).map(ProgressMonitor::stuckIn));
  }

  /** Logs when a silent process of the joint gate stops this node, and when the node continues. */
  public void checkGroup(Optional<String> silent) {
    if (silent.isPresent() && silentPeer.isEmpty()) {
      log.warn("takes no steps, because " + silent.get() + " has not answered for over a second");
    } else if (silent.isEmpty() && silentPeer.isPresent()) {
      log.info("continues, because " + silentPeer.get() + " answers again");
    }
    silentPeer = silent;
  }

  private static ProgressStatus stuckIn(String rule) {
    return ProgressStatus.of(
        ProgressStatus.State.STUCK,
        "is stuck: a step has run for more than "
            + STUCK_CHECKS
            + " s, and is in "
            + rule
            + ". Correct that rule, or a custom function that it calls");
  }

  private Optional<ProgressStatus> logged(
      Optional<ProgressStatus> before, Optional<ProgressStatus> now) {
    if (before.isEmpty()) {
      now.flatMap(ProgressStatus::problem).ifPresent(log::warn);
    } else if (now.isEmpty()) {
      log.info("makes progress again");
    }
    return now;
  }
}
