/**
 * The write-ahead log (WAL) that holds a node's durable state.
 *
 * <p>A WAL is a directory of numbered segments and snapshots. It records insertions and deletions
 * of rows, not requests, so recovery evaluates no rules. docs/internals/wal.md describes the
 * format.
 *
 * <h2>Lifecycle</h2>
 *
 * <p>Opening a {@link WriteAheadLog} validates the newest intact snapshot and the segments after
 * it, or creates the first segment in an empty directory. The owner then replays the rows, appends
 * changes, and finally closes the WAL, which unlocks the directory:
 *
 * <pre>{@code
 * try (WriteAheadLog wal = new WriteAheadLog(DirectoryDisk.take(directory), header, settings)) {
 *   wal.restore(sink); // replays the snapshot and the later segments
 *   long incarnation = Math.max(System.currentTimeMillis(), wal.lifeMillis() + 1);
 *
 *   ChangeBuffer changes = new ChangeBuffer();
 *   changes.add(relation, true, row); // true inserts the row, false deletes it
 *   wal.write(changes, incarnation); // returns after the fsync
 *   // Messages that depend on the changes may be sent now.
 * }
 * }</pre>
 *
 * <p>Each write appends one checksummed block and is atomic. Only one thread may write. If a write
 * fails, the state of the disk is unknown and the node must stop.
 *
 * <p>When a segment is full, the WAL continues in a preallocated file. Once the segments since the
 * last snapshot reach half its size, a background task merges them into a new snapshot. On a disk
 * with ample space, it may wait for up to three segments. The WAL retains the two newest snapshots
 * and the segments since the older one.
 *
 * <h2>Recovery</h2>
 *
 * <p>A crash can tear only the last block, and recovery ignores that block. If a snapshot is
 * corrupt, recovery falls back to the previous one. If a required segment is missing or corrupt,
 * opening fails with an {@link UnreadableWalException} and changes no file.
 *
 * <h2>Copies</h2>
 *
 * <p>{@link WriteAheadLog#copy()} and {@link WriteAheadLog#changes()} produce the snapshots and
 * deltas for backups and live migrations, and {@link SnapshotFile} reads them. {@link WalSummary}
 * reads a WAL without locking it.
 */
@NullMarked
package dev.dedalus.wal;

import org.jspecify.annotations.NullMarked;
