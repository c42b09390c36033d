/**
 * The coordinator's side of backups, restores and live migrations. The coordinator is the operator
 * or the command line.
 *
 * <p>{@link ConsistentSnapshot} pauses all source nodes at the same time and copies their durable
 * state. {@link RestoreCoordinator} sends snapshots to the nodes that wait for them. {@link
 * PreCopyTransfer} combines the two for a live migration: a bulk copy while the old plan serves,
 * then deltas, and finally the start of the new nodes.
 *
 * <p>Commands travel through an {@link Endpoint}. Files travel directly between pods where both
 * have a {@link DataNetwork} ({@link FileServer}), and otherwise through the endpoints too.
 *
 * <p>{@link TransferProtocol} defines the line protocol. The node's side is in {@code
 * dev.dedalus.transfer}. See docs/operate/backups.md and docs/operate/migration.md.
 */
@NullMarked
package dev.dedalus.admin.transfer;

import org.jspecify.annotations.NullMarked;
