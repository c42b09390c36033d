package dev.dedalus.cli.local;

import dev.dedalus.admin.health.Readiness;
import dev.dedalus.process.PortAnnouncement;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Supervises one process of a cluster and restarts it on the same ports when it exits. */
final class ProcessSupervisor {
  private static final long POLL_MILLIS = 20;

  private final LocalCluster cluster;
  private final ProcessSpec spec;
  private final PortAnnouncement announcement;
  private final RestartBudget budget;
  private final ClusterListener listener;
  private final ScheduledExecutorService scheduler;

  /**
   * Creates a supervisor, which begins with {@link #watch}.
   *
   * @param scheduler runs the delayed restarts and the readiness checks, on one thread
   */
  ProcessSupervisor(
      LocalCluster cluster,
      ProcessSpec spec,
      PortAnnouncement announcement,
      RestartBudget budget,
      ClusterListener listener,
      ScheduledExecutorService scheduler) {
    this.cluster = cluster;
    this.spec = spec;
    this.announcement = announcement;
    this.budget = budget;
    this.listener = listener;
    this.scheduler = scheduler;
  }

  /** Supervises a process that has been started. */
  void watch(ChildProcess child) {
    var _ =
        child
            .ended()
            .thenAccept(failure -> {
              if (cluster.isWanted()) {
                ended(failure);
              }
            });
  }

  private void ended(NodeFailure failure) {
    OptionalLong waitMillis = budget.next(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    if (waitMillis.isPresent()) {
      listener.restarting(failure);
      later(waitMillis.getAsLong(), () -> startAgain(failure));
    } else {
      giveUp(failure);
    }
  }

  private void giveUp(NodeFailure failure) {
    cluster.giveUp(failure);
    listener.failed(failure);
  }

  private void startAgain(NodeFailure failure) {
    try {
      ChildProcess child = cluster.startAgain(spec, announcement);
      watch(child);
      awaitReady(child, System.nanoTime(), false);
    } catch (IOException e) {
      cluster.unlessClosing(() -> giveUp(failure));
    }
  }

  /**
   * A process that answers is left to catch up, however long that takes.
   *
   * @param told whether the listener already knows that it is not ready yet
   */
  private void awaitReady(ChildProcess child, long startNanos, boolean told) {
    if (child.ended().isDone()) {
      return;
    }
    Readiness readiness = Readiness.ask(announcement.health());
    Optional<String> waitsFor = readiness.waitsFor();
    long nanos = System.nanoTime() - startNanos;
    if (readiness.ready()) {
      listener.restarted(spec.name(), child.handle().pid());
    } else if (waitsFor.isEmpty() && nanos > cluster.startMax().toNanos()) {
      var _ = child.handle().destroyForcibly();
    } else {
      boolean late = waitsFor.isPresent() && nanos > ClusterStartup.PATIENT_NANOS;
      if (late && !told) {
        listener.waiting(new TreeMap<>(Map.of(spec.name(), waitsFor.get())));
      }
      later(POLL_MILLIS, () -> awaitReady(child, startNanos, told || late));
    }
  }

  private void later(long millis, Runnable action) {
    var _ = scheduler.schedule(() -> cluster.unlessClosing(action), millis, TimeUnit.MILLISECONDS);
  }
}
