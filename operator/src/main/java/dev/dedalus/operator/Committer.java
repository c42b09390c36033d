package dev.dedalus.operator;

import dev.dedalus.admin.cutover.CutoverAttempt;
import dev.dedalus.admin.cutover.Timeline;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.MigrationStatus;
import dev.dedalus.operator.apply.ApiErrors;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.migrate.MigrationState;
import dev.dedalus.operator.migrate.MigrationTasks;
import dev.dedalus.operator.migrate.StageTimes;
import dev.dedalus.operator.status.CutoverJournal;
import dev.dedalus.operator.status.ProtocolStatusWriter;
import dev.dedalus.operator.volumes.ProtocolVolumes;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Makes another plan the active one. A cutover runs here from the hold to the release, so that
 * clients wait for no reconcile, and no reconcile of the protocol runs in the meantime.
 */
record Committer(MigrationTasks migrations, InstantSource clock) {
  /** Returns whether the change is known to have committed. */
  boolean commit(
      Fetched fetched,
      Context<ProtocolResource> context,
      ReconcileAction.Commit change,
      Blueprint to,
      ProtocolVolumes volumes) {
    ProtocolResource protocol = fetched.protocol();
    MigrationStatus migration = protocol.getStatus().migration();
    if (change.kind() == ReconcileAction.Commit.Kind.RECREATE || migration == null) {
      new ProtocolStatusWriter(protocol, context, clock).commit(change);
      return true;
    }
    Timeline timeline = StageTimes.timeline(migration, clock.instant());
    CutoverJournal journal = new CutoverJournal(protocol, context, clock, change);
    if (!journal.isCurrent()) {
      // The first write would fail the whole migration. The next reconcile decides again.
      return false;
    }
    try {
      migrations
          .transfer()
          .fencing()
          .cutOver(
              to, journal.lastAttempt(), new RecordingVolumes(journal, volumes, change), timeline);
    } catch (IOException failure) {
      // After a commit, the next reconcile records the volumes and releases the nodes.
      if (!journal.hasCommitted()) {
        migrations.fail(MigrationState.group(fetched, to), Causes.describe(failure));
      }
    }
    if (journal.hasCommitted()) {
      Optional<PreCopyTransfer.Progress> copied = migrations.transfer().progress(to);
      journal.report(timeline, copied.map(PreCopyTransfer.Progress::relayedBytes).orElse(null));
    }
    return journal.hasCommitted();
  }

  /** A journal whose commit returns only when the new volumes would outlive the protocol. */
  private record RecordingVolumes(
      CutoverJournal journal, ProtocolVolumes volumes, ReconcileAction.Commit change)
      implements CutoverAttempt.Journal {
    @Override
    public void begin(long attempt) throws IOException {
      journal.begin(attempt);
      write(() -> volumes.recordCutover(change.from().orElseThrow(), attempt));
    }

    @Override
    public void commit() throws IOException {
      journal.commit();
      write(() -> volumes.recordCommitted(change.to()));
    }

    @Override
    public void abort() throws IOException {
      journal.abort();
    }

    private static void write(Runnable requests) throws IOException {
      try {
        requests.run();
      } catch (KubernetesClientException refusal) {
        throw new IOException("cannot record the volumes: " + ApiErrors.text(refusal), refusal);
      }
    }
  }
}
