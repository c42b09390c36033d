/**
 * The node's side of backups, restores and live migrations.
 *
 * <p>On a source node, {@link SnapshotServer} serves a snapshot and later deltas. On a target node,
 * {@link RestoreReceiver} imports the snapshots, and {@link DeltaReceiver} applies the deltas of a
 * live migration. {@link RowAssignment} selects the target's rows, so the source and the target may
 * run different plans.
 *
 * <p>{@link Backup} writes a local {@link BackupFile}, and {@link OfflineRestore} creates WALs
 * without running nodes. The coordinator is in {@code dev.dedalus.admin.transfer}. See
 * docs/operate/backups.md and docs/operate/migration.md.
 */
@NullMarked
package dev.dedalus.transfer;

import org.jspecify.annotations.NullMarked;
