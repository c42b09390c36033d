package dev.dedalus.operator;

import dev.dedalus.admin.cutover.Timeline;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.MigrationStatus;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.migrate.MigrationTasks;
import dev.dedalus.operator.migrate.StageTimes;
import dev.dedalus.operator.status.CutoverJournal;
import dev.dedalus.operator.status.ProtocolStatusWriter;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Makes another plan the active one. A cutover with fences runs here from the hold to the release,
 * so that clients wait for no reconcile, and no reconcile of the protocol runs in the meantime.
 */
record Committer(MigrationTasks migrations, InstantSource clock) {
  /** Returns whether the change is known to have committed. */
  boolean commit(
      ProtocolResource protocol,
      Context<ProtocolResource> context,
      ReconcileAction.Commit change,
      Blueprint to) {
    MigrationStatus migration = protocol.getStatus().migration();
    if (change.kind() == ReconcileAction.Commit.Kind.RECREATE || migration == null) {
      new ProtocolStatusWriter(protocol, context, clock).commit(change);
      return true;
    }
    Timeline timeline = StageTimes.timeline(migration, clock.instant());
    CutoverJournal journal = new CutoverJournal(protocol, context, clock, change);
    try {
      if (change.kind() == ReconcileAction.Commit.Kind.FENCE) {
        migrations
            .transfer()
            .fencing()
            .orElseThrow()
            .cutOver(to, journal.lastAttempt(), journal, timeline);
      } else {
        journal.commit();
      }
    } catch (IOException failure) {
      // After a commit, the next reconcile releases the nodes. Without fences, it tries again.
      if (!journal.hasCommitted() && change.kind() == ReconcileAction.Commit.Kind.FENCE) {
        migrations.fail(String.valueOf(to.move()), Causes.describe(failure));
      }
    }
    if (journal.hasCommitted()) {
      Optional<PreCopyTransfer.Progress> copied = migrations.transfer().progress(to);
      journal.report(timeline, copied.map(PreCopyTransfer.Progress::relayedBytes).orElse(null));
    }
    return journal.hasCommitted();
  }
}
