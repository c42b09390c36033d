package dev.dedalus.operator.job;

import dev.dedalus.admin.backup.BackupManifest;
import dev.dedalus.admin.backup.BackupWriter;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.s3.BackupName;
import dev.dedalus.admin.s3.BackupStore;
import dev.dedalus.admin.s3.Lineage;
import dev.dedalus.admin.s3.Retention;
import dev.dedalus.admin.s3.S3Url;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.admin.transfer.TransferContext;
import dev.dedalus.crds.ScheduledBackup;
import dev.dedalus.crds.Tls;
import dev.dedalus.crds.status.ProtocolStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/** One attempt at a scheduled backup. */
record BackupRun(JobCluster cluster, BackupStore store, TransferContext context) {
  /** A backup interrupts a migration's copy, but a stalled migration must not prevent backups. */
  static final Duration MIGRATION_WAIT_MAX = Duration.ofMinutes(10);

  private static final Duration POLL = Duration.ofSeconds(5);

  JobResult run() throws IOException {
    JobSettings settings = cluster.settings();
    String plan = awaitActivePlan();
    JobCluster.Nodes nodes = cluster.nodes(plan);
    Optional<String> owner = Optional.of(Lineage.abbreviate(settings.uid()));
    Lineage lineage = cluster.protocol().lineage();
    BackupWriter.Taken taken =
        new BackupWriter(settings.protocol(), nodes.plan(), nodes.endpoints(), context)
            .take(
                BackupWriter.Coverage.AVAILABLE_NODES,
                manifest -> {
                  // After a migration's commit, the old nodes lack the writes to the new plan.
                  cluster.requireActive(plan);
                  return store.destination(settings.url(), lineage, owner).open(manifest);
                });
    BackupManifest manifest = taken.contents();
    JobResult.Backup stored =
        JobResult.Backup.of(manifest, taken.stored().location(), taken.stored().bytes());
    try {
      deleteExpired(new BackupName(manifest.taken(), manifest.id(), owner, Optional.of(lineage)));
      return new JobResult(stored, null);
    } catch (IOException failed) {
      return new JobResult(stored, Causes.describe(failed));
    }
  }

  private String awaitActivePlan() throws IOException {
    Scheduler scheduler = context.scheduler();
    long start = scheduler.nanos();
    ProtocolStatus status = cluster.protocol().getStatus();
    while (status.migration() != null
        && !status.migration().blocked()
        && scheduler.nanos() - start < MIGRATION_WAIT_MAX.toNanos()) {
      scheduler.sleep(POLL.toNanos());
      status = cluster.protocol().getStatus();
    }
    return Optional.ofNullable(status.activePlan())
        .orElseThrow(() -> new IOException("the protocol has no active plan"));
  }

  private void deleteExpired(BackupName stored) throws IOException {
    ScheduledBackup.Limits limits = Objects.requireNonNull(cluster.settings().retention());
    Retention retention =
        new Retention(
            limits.count() == null ? OptionalInt.empty() : OptionalInt.of(limits.count()),
            Optional.ofNullable(limits.maxAge()).map(Tls::duration));
    if (retention.isLimited()) {
      S3Url directory = cluster.settings().url();
      for (BackupName expired : retention.expired(store.list(directory), stored)) {
        store.delete(directory, expired);
      }
    }
  }
}
