package dev.dedalus.operator.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.ScheduledBackup;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.BackupStatus;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.EventReason;
import dev.dedalus.crds.status.JobFailure;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.RestoreStatus;
import dev.dedalus.operator.apply.EventWriter;
import dev.dedalus.operator.apply.ObjectWriter;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.build.BackupAccess;
import dev.dedalus.operator.build.BackupJobs;
import dev.dedalus.operator.build.NodePod;
import dev.dedalus.operator.build.ObjectNames;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Advances a protocol's scheduled backups and its restore from object storage, for one reconcile.
 */
public final class ProtocolBackups {
  /** No informer sees a Job's pod that cannot start, or the end of a refusal. */
  private static final Duration POLL = Duration.ofSeconds(15);

  /** A change of the status causes no reconcile by itself. */
  private static final Duration SOON = Duration.ofSeconds(1);

  private final ProtocolResource protocol;
  private final ProtocolStatus before;
  private final Instant now;
  private final JobApi api;
  private final Consumer<ProtocolEvent> events;
  private final BackupSchedule schedule;
  private final StoredRestore restore;
  private @Nullable BackupStatus backupStatus;
  private @Nullable RestoreStatus restoreStatus;

  /**
   * The result of a reconcile.
   *
   * @param nextCheck when to reconcile again, even if no informer reports a change
   */
  public record Report(
      @Nullable BackupStatus backup,
      @Nullable RestoreStatus restore,
      Optional<Duration> nextCheck) {
    /** Adds this report to a status. */
    public ProtocolStatus addTo(ProtocolStatus status) {
      return status.withBackups(backup, restore);
    }
  }

  /** Reads the Jobs from the informers. */
  public ProtocolBackups(
      Context<ProtocolResource> context,
      ProtocolResource protocol,
      ObjectWriter objects,
      InstantSource clock) {
    this.protocol = protocol;
    this.before = protocol.getStatus();
    this.api = new JobApi(context, protocol, objects);
    EventWriter writer = new EventWriter(context.getClient(), clock);
    this.events = event -> writer.write(protocol, event);
    this.schedule = new BackupSchedule(api, events);
    this.now = clock.instant();
    this.restore = new StoredRestore(api, events, now);
  }

  /**
   * Reports finished Jobs, and writes the objects that differ.
   *
   * @param jobs builds the Jobs of the active plan; empty if no object may be written, for example
   *     while the protocol is paused. An existing CronJob then keeps taking backups.
   */
  public Report advance(Optional<BackupJobs> jobs) {
    JsonNode spec = protocol.getSpec();
    boolean hasSchedule = spec.has("backup");
    boolean hasSource = spec.path("restore").has("source");
    RestoreStatus stored = Objects.requireNonNullElse(before.restore(), RestoreStatus.NONE);
    boolean isRestored =
        !spec.has("restore")
            || stored.completed() != null
            || ((hasSchedule || hasSource) && api.isRestored());
    if (hasSchedule) {
      backupStatus =
          schedule.observe(Objects.requireNonNullElse(before.backup(), BackupStatus.NONE));
    }
    if (hasSource) {
      boolean isReady = before.trueCondition(ConditionType.Ready).isPresent();
      restoreStatus = restore.observe(stored, isRestored && isReady);
    }
    jobs.ifPresent(builder -> write(builder, stored, isRestored));
    Optional<Instant> next = hasSchedule ? schedule.next(now) : Optional.empty();
    if (next.isPresent()) {
      backupStatus = Objects.requireNonNull(backupStatus).withNextScheduleTime(next.get());
    }
    // Server-side apply turns an object whose last field is removed into null, which is invalid.
    BackupStatus backup = BackupStatus.NONE.equals(backupStatus) ? null : backupStatus;
    RestoreStatus restored = RestoreStatus.NONE.equals(restoreStatus) ? null : restoreStatus;
    // No informer reports a backup that Kubernetes skips, after which the next time is outdated.
    Optional<Duration> untilNext = next.map(time -> Duration.between(now, time).plus(SOON));
    return new Report(backup, restored, nextCheck(restored).or(() -> untilNext));
  }

  private void write(BackupJobs jobs, RestoreStatus stored, boolean isRestored) {
    ProtocolSpec spec = jobs.blueprint().spec();
    boolean restores = restoreStatus != null && stored.completed() == null;
    Optional<Job> finished =
        api.restoreJob().filter(job -> !restores && !job.isMarkedForDeletion());
    Optional<CronJob> removed =
        api.cronJob().filter(job -> spec.backup() == null && !job.isMarkedForDeletion());
    if (restores && Objects.requireNonNull(restoreStatus).completed() == null) {
      advanceRestore(jobs, stored, isRestored);
    }
    if (spec.backup() != null) {
      maintainSchedule(jobs, spec.backup(), isRestored, restores, finished.isPresent());
    } else if (!restores && (finished.isPresent() || removed.isPresent())) {
      api.revoke();
    }
    finished.ifPresent(api::delete);
    removed.ifPresent(api::delete);
  }

  private void advanceRestore(BackupJobs jobs, RestoreStatus stored, boolean isRestored) {
    try {
      restore.advance(
          jobs, Objects.requireNonNull(jobs.blueprint().spec().restore()), stored, isRestored);
    } catch (JobApi.RefusedException refused) {
      String message = String.valueOf(refused.getMessage());
      warnOnce(EventReason.RestoreFailed, message, stored.waitingFor());
      restoreStatus = Objects.requireNonNull(restoreStatus).withWaitingFor(message);
    }
  }

  /** The CronJob is suspended until the restore is complete, because the nodes have no data yet. */
  private void maintainSchedule(
      BackupJobs jobs,
      ScheduledBackup backup,
      boolean isRestored,
      boolean restores,
      boolean hasRestored) {
    BackupStatus status = Objects.requireNonNull(backupStatus);
    BackupStatus last = Objects.requireNonNullElse(before.backup(), BackupStatus.NONE);
    boolean isStateless = NodePod.ofLogged(jobs.blueprint()).isEmpty();
    JobFailure failure = status.lastFailure();
    // A resumed CronJob makes up for a missed backup at once, which would fail without nodes.
    boolean isWaking = before.hibernation().isPresent();
    String obstacle = status.waitingFor();
    if (isStateless) {
      obstacle = "the program has no durable state to back up";
    } else if (!isRestored) {
      obstacle = "the restore is not complete";
    } else if (isWaking) {
      obstacle = "the pods are not all ready yet after the hibernation";
    }
    try {
      schedule.maintain(
          jobs.schedule(backup, isStateless || !isRestored || isWaking),
          BackupAccess.of(jobs.blueprint(), restores),
          hasRestored || !Objects.equals(status.lastFailure(), last.lastFailure()));
    } catch (JobApi.RefusedException refused) {
      obstacle = String.valueOf(refused.getMessage());
      warnOnce(EventReason.BackupFailed, obstacle, last.waitingFor());
      if (failure == null || !obstacle.equals(last.waitingFor())) {
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        failure =
            new JobFailure(
                time, new ObjectNames(protocol.getMetadata().getName()).backup(), obstacle);
      }
    }
    backupStatus = new BackupStatus(status.lastSuccess(), failure, obstacle, null);
  }

  private void warnOnce(EventReason reason, String message, @Nullable String reported) {
    if (!message.equals(reported)) {
      events.accept(new ProtocolEvent(reason, message));
    }
  }

  private Optional<Duration> nextCheck(@Nullable RestoreStatus reported) {
    if (!Objects.equals(reported, before.restore())) {
      return Optional.of(SOON);
    }
    boolean isWaiting =
        (restoreStatus != null && restoreStatus.completed() == null)
            || (backupStatus != null && backupStatus.waitingFor() != null)
            || api.backupJobs().stream().anyMatch(job -> JobEnd.of(job).isEmpty());
    return isWaiting ? Optional.of(POLL) : Optional.empty();
  }
}
