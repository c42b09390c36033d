package dev.dedalus.transfer;

import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.frame.WireInput;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.InitialSnapshot;
import dev.dedalus.wal.WalFloor;
import dev.dedalus.wal.WalSettings;
import dev.dedalus.wal.WriteAheadLog;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Writes the WAL of a node that has not run yet, containing its initial rows. */
final class InitialWal implements Closeable {
  private static final int BYTES_AT_ONCE = 1024 * 1024;

  private final WalSchema kept;
  private final WriteAheadLog log;
  private final ChangeBuffer changes = new ChangeBuffer();
  private final Set<String> known = new HashSet<>();
  private Optional<InitialSnapshot> first = Optional.empty();
  private boolean hasRows;
  private boolean isFinished;

  InitialWal(Path folder, WalSchema kept) throws IOException {
    this(DirectoryDisk.take(folder), kept);
  }

  InitialWal(Disk disk, WalSchema kept) throws IOException {
    this(disk, kept, WalFloor.NONE);
  }

  /** Opens a WAL that may exist, and fails if it contains less than the floor. */
  InitialWal(Disk disk, WalSchema kept, WalFloor floor) throws IOException {
    this.kept = kept;
    this.log =
        new WriteAheadLog(
            disk,
            kept.owner(),
            new WalSettings(
                WalSettings.FILE_BYTES,
                noRoom -> {
                  throw noRoom;
                },
                Runnable::run,
                said -> {}),
            floor);
  }

  /** Marks a relation as durable in the source, so that its {@code init} rows are not added. */
  void know(String relation) {
    known.add(relation);
  }

  /**
   * Adds a row. While rows arrive in sorted order, as they do from a single snapshot, they are
   * written directly to a snapshot.
   *
   * @param relation the relation's number in this WAL
   */
  void add(int relation, WireInput row) throws IOException {
    if (!hasRows) {
      hasRows = true;
      first = Optional.of(log.begin());
    }
    if (first.isPresent()) {
      if (first.get().add(relation, row)) {
        return;
      }
      endFirst();
    }
    changes.add(relation, true, row);
    if (changes.size() >= BYTES_AT_ONCE) {
      log.write(changes, log.lifeMillis());
    }
  }

  private void endFirst() throws IOException {
    if (first.isPresent()) {
      first.get().finish();
      first = Optional.empty();
    }
  }

  /**
   * Adds the {@code init} rows of newly durable relations, and makes all rows durable.
   *
   * @param lifeMillis the start time of the source's latest incarnation, which the next incarnation
   *     must exceed
   */
  void finish(long lifeMillis) throws IOException {
    endFirst();
    kept.begin((relation, comes, row) -> {
      boolean isNew =
          !known.contains(kept.relations().get(kept.relationOf(relation)).relation().name());
      if (isNew || !hasRows) {
        changes.add(relation, true, row);
      }
      if (!isNew && !hasRows) {
        // Insert and delete the row: a WAL that never held a row would start from the init rows.
        changes.add(relation, false, row);
      }
    });
    log.write(changes, lifeMillis);
    isFinished = true;
  }

  /** Returns the WAL, with the rows with which the node would start. */
  WriteAheadLog finished() throws IOException {
    if (log.isNew() && !isFinished) {
      finish(log.lifeMillis());
    }
    return log;
  }

  /** Returns a snapshot of those rows. */
  Disk.DiskFile copy() throws IOException {
    return finished().copy().join();
  }

  @Override
  public void close() throws IOException {
    if (first.isPresent()) {
      first.get().close();
    }
    log.close();
  }
}
