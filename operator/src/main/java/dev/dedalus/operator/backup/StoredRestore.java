package dev.dedalus.operator.backup;

import dev.dedalus.crds.Restore;
import dev.dedalus.crds.resource.SurvivorOrigin;
import dev.dedalus.crds.status.EventReason;
import dev.dedalus.crds.status.JobFailure;
import dev.dedalus.crds.status.RestoreStatus;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.operator.apply.Fingerprint;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.build.BackupAccess;
import dev.dedalus.operator.build.BackupJobs;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.job.JobResult;
import dev.dedalus.operator.job.JobSettings;
import dev.dedalus.operator.job.JobTask;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Restores {@code spec.restore.source} with two Jobs in turn. The first finds the backup, and the
 * status records its ID and its number of shards. The second sends that backup to the nodes, once
 * the active plan has enough shards. If it finds that the replicas must be aligned, the status
 * records that, and a Job that can do so replaces it.
 *
 * <p>The second Job is built only from a status that the API server has stored. Its backup is
 * therefore the same in every attempt, also after a failover of the operator.
 */
record StoredRestore(JobApi api, Consumer<ProtocolEvent> events, Instant now) {
  static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  /**
   * Returns the status with the result of the current Job.
   *
   * @param isServing whether the protocol is ready, and its restore recorded as complete
   */
  RestoreStatus observe(RestoreStatus before, boolean isServing) {
    if (before.completed() != null) {
      return before;
    }
    Optional<Job> job = api.restoreJob();
    Optional<JobEnd> end = job.flatMap(JobEnd::of);
    if (isServing) {
      return completed(before);
    }
    if (end.isEmpty()) {
      return before.withWaitingFor(job.flatMap(api::obstacle).orElse(null));
    }
    if (!end.get().succeeded()) {
      return failed(before, end.get());
    }
    if (JobApi.task(end.get().job()).equals(JobTask.RESTORE.name())) {
      return completed(before);
    }
    JobResult.Backup found = before.id() == null ? api.result(end.get()).backup() : null;
    if (found == null) {
      return before.withWaitingFor(null);
    }
    // Without the ID in the status, no Job sends the backup.
    return Optional.ofNullable(found.survivors())
        .flatMap(this::obstacle)
        .map(before::withWaitingFor)
        .orElseGet(() -> new RestoreStatus(found.id(), found.shards(), null, null, null, null));
  }

  private Optional<String> obstacle(SurvivorOrigin origin) {
    String subject =
        "backup %s is from the survivors of %s".formatted(origin.backup(), origin.name());
    Optional<SurvivorOrigin.Workload> workload = api.workload(origin);
    if (workload.isEmpty()) {
      events.accept(
          new ProtocolEvent(
              EventReason.OldPodsUnchecked,
              subject
                  + ", which must have stopped. The operator has no access to namespace "
                  + origin.namespace()));
    }
    return workload
        .flatMap(found -> origin.obstacle(found, api.uid()))
        .map(evidence -> subject + ", and " + evidence);
  }

  private RestoreStatus completed(RestoreStatus before) {
    if (before.id() != null) {
      events.accept(
          new ProtocolEvent(
              EventReason.Restored, "all nodes have started from backup " + before.id()));
    }
    String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
    return new RestoreStatus(before.id(), before.shards(), time, null, null, before.alignment());
  }

  private RestoreStatus failed(RestoreStatus before, JobEnd end) {
    JobFailure last = before.lastFailure();
    if (!end.follows(last)) {
      return before.withWaitingFor(null);
    }
    String misalignment = api.result(end).misalignment();
    if (misalignment != null) {
      return new RestoreStatus(before.id(), before.shards(), null, last, null, misalignment);
    }
    JobFailure failure = api.failure(end);
    if (last == null || !last.message().equals(failure.message())) {
      events.accept(new ProtocolEvent(EventReason.RestoreFailed, failure.message()));
    }
    return new RestoreStatus(before.id(), before.shards(), null, failure, null, before.alignment());
  }

  /**
   * Starts or replaces the Job.
   *
   * @param stored the status as the API server has it
   * @param isRecorded whether all nodes have received the backup, and only need to be started
   */
  void advance(BackupJobs jobs, Restore restore, RestoreStatus stored, boolean isRecorded)
      throws JobApi.RefusedException {
    Blueprint blueprint = jobs.blueprint();
    String awaited = Restore.awaitedId(restore.backup());
    String backup = Objects.toString(stored.id(), restore.backup());
    Job desired =
        api.stamp(
            stored.id() == null && !isRecorded
                ? jobs.restore(
                    JobTask.RESOLVE, restore, new JobSettings.Wanted(awaited, backup, null), false)
                : jobs.restore(
                    JobTask.RESTORE,
                    restore,
                    new JobSettings.Wanted(awaited, backup, blueprint.planName()),
                    stored.alignment() != null));
    Optional<Job> actual = api.restoreJob();
    if (actual.isPresent()) {
      if (!Fingerprint.isSame(actual.get(), desired)
          || (stored.waitingFor() == null && isDue(actual.get()))) {
        api.delete(actual.get());
      }
    } else if (stored.shards() == null
        || stored.shards() <= RecordedState.shards(blueprint.plan())) {
      api.write(desired, BackupAccess.of(blueprint, true));
    }
  }

  /** A Job that succeeded but left no result is also repeated. */
  private boolean isDue(Job job) {
    return JobEnd.of(job).filter(end -> end.time().plus(RETRY_DELAY).isBefore(now)).isPresent();
  }
}
