package dev.dedalus.operator.backup;

import dev.dedalus.crds.CronSchedule;
import dev.dedalus.crds.status.BackupStatus;
import dev.dedalus.crds.status.EventReason;
import dev.dedalus.crds.status.JobFailure;
import dev.dedalus.operator.apply.Fingerprint;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.job.JobResult;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Maintains the CronJob of {@code spec.backup}, and reports the results of its Jobs. */
record BackupSchedule(JobApi api, Consumer<ProtocolEvent> events) {
  /** Returns the status with the Jobs that have finished since, and writes their events. */
  BackupStatus observe(BackupStatus before) {
    List<Job> jobs = api.backupJobs();
    List<JobEnd> ends = jobs.stream().flatMap(job -> JobEnd.of(job).stream()).toList();
    BackupStatus.Success last = before.lastSuccess();
    return new BackupStatus(
        latest(ends, true)
            .filter(end -> last == null || end.follows(last.time(), last.job()))
            .map(this::succeeded)
            .orElse(last),
        latest(ends, false)
            .filter(end -> end.follows(before.lastFailure()))
            .map(this::failed)
            .orElse(before.lastFailure()),
        jobs.stream()
            .filter(job -> JobEnd.of(job).isEmpty())
            .flatMap(job -> api.obstacle(job).stream())
            .findFirst()
            .orElse(null),
        null);
  }

  /** Reads the CronJob and not the spec, which may be invalid, paused or not applied yet. */
  Optional<Instant> next(Instant now) {
    return api.cronJob()
        .filter(job -> !job.isMarkedForDeletion())
        .map(CronJob::getSpec)
        .filter(spec -> !Boolean.TRUE.equals(spec.getSuspend()))
        .flatMap(spec -> next(spec, now));
  }

  private static Optional<Instant> next(CronJobSpec spec, Instant now) {
    try {
      CronSchedule schedule = CronSchedule.parse(spec.getSchedule());
      return Optional.ofNullable(spec.getTimeZone())
          .flatMap(CronSchedule::zone)
          .flatMap(zone -> schedule.next(now, zone));
    } catch (IllegalArgumentException _) {
      // A manual change can use a form that the spec does not allow, such as `@every 1h`.
      return Optional.empty();
    }
  }

  private static Optional<JobEnd> latest(List<JobEnd> ends, boolean succeeded) {
    return ends.stream()
        .filter(end -> end.succeeded() == succeeded)
        .max(Comparator.comparing(JobEnd::time).thenComparing(JobEnd::name));
  }

  private BackupStatus.Success succeeded(JobEnd end) {
    JobResult result = api.result(end);
    JobResult.Backup stored = result.backup();
    if (stored == null) {
      return new BackupStatus.Success(
          end.time().toString(), end.name(), null, null, null, List.of());
    }
    String message =
        "stored backup %s in %s, %,d bytes".formatted(stored.id(), stored.url(), stored.bytes());
    events.accept(
        stored.omitted().isEmpty()
            ? new ProtocolEvent(EventReason.BackupStored, message)
            : new ProtocolEvent(
                EventReason.BackupOmitsNodes,
                message
                    + ", without the unavailable nodes "
                    + String.join(", ", stored.omitted())));
    if (result.problem() != null) {
      events.accept(
          new ProtocolEvent(
              EventReason.BackupRetentionFailed, "expired backups remain: " + result.problem()));
    }
    return new BackupStatus.Success(
        end.time().toString(),
        end.name(),
        stored.id(),
        stored.url(),
        stored.bytes(),
        stored.omitted());
  }

  private JobFailure failed(JobEnd end) {
    JobFailure failure = api.failure(end);
    events.accept(
        new ProtocolEvent(
            EventReason.BackupFailed, "Job " + end.name() + ": " + failure.message()));
    return failure;
  }

  /**
   * Writes the CronJob if it differs.
   *
   * @param renewsAccess whether to write the permissions in any case: a failed Job may have lacked
   *     them, and a finished restore needs fewer
   */
  void maintain(CronJob desired, List<HasMetadata> access, boolean renewsAccess)
      throws JobApi.RefusedException {
    CronJob stamped = api.stamp(desired);
    if (api.cronJob().filter(actual -> isCurrent(actual, stamped)).isEmpty()) {
      api.write(stamped, access);
    } else if (renewsAccess) {
      api.grant(access);
    }
  }

  private static boolean isCurrent(CronJob actual, CronJob desired) {
    return Fingerprint.isSame(actual, desired)
        && desired.getSpec().getSchedule().equals(actual.getSpec().getSchedule())
        && desired.getSpec().getSuspend().equals(actual.getSpec().getSuspend());
  }
}
