package dev.dedalus.transfer;

import dev.dedalus.admin.backup.BackupManifest;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.ConversionLines;
import dev.dedalus.admin.transfer.DataNetwork;
import dev.dedalus.admin.transfer.Greeting;
import dev.dedalus.admin.transfer.Listener;
import dev.dedalus.admin.transfer.TransferConnection;
import dev.dedalus.admin.transfer.TransferProtocol;
import dev.dedalus.admin.transfer.TransferSecret;
import dev.dedalus.plan.Conversion;
import dev.dedalus.storage.PeerPositionsFile;
import dev.dedalus.storage.StorageFile;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.SnapshotFile;
import dev.dedalus.wal.WalFileNames;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The node's side of {@code spec.restore}: receives the node's rows from a backup before its first
 * start. The node starts with these rows when the coordinator tells it to, or when it restarts
 * after the cluster has recorded the restore as complete. It never restores a second time, because
 * other nodes may have made progress.
 *
 * <p>During a live migration the node loads the bulk copy while the source nodes still run, and
 * receives their later changes last ({@link DeltaReceiver}).
 */
public final class RestoreReceiver implements Closeable {
  /** The marker file that exists while the WAL in the same directory must not be used. */
  private static final String MARKER = "restoring";

  private enum Outcome {
    /** The node continues to wait. */
    WAIT,
    /** The node starts with the rows that it has. */
    GO_ON,
    /** The node loads its rows, and starts after the deltas of a live migration. */
    LOAD
  }

  /** A blank as long as a backup id, so that the id can overwrite it in place. */
  private static final String NONE = " ".repeat(2 * BackupManifest.ID_BYTES);

  private static final int SILENCE_MILLIS_MAX = 30_000;

  private final RestoreDirectory directory;
  private final RowAssignment assignment;
  private final String backup;
  private final Listener server;
  private final Supplier<Optional<DataNetwork>> network;
  private final Executor threads;
  private int copies;
  private boolean resizes;
  private Conversion conversion = Conversion.NONE;

  /**
   * Creates a receiver that serves a listener, and closes it at the end.
   *
   * @param backup the id of the expected backup or migration
   * @param network gives each connection the present credentials for direct transfers, if any
   * @param threads runs the task that listens for another coordinator while deltas arrive
   */
  public RestoreReceiver(
      Listener server,
      RestoreDirectory directory,
      RowAssignment assignment,
      String backup,
      Supplier<Optional<DataNetwork>> network,
      Executor threads) {
    this.network = network;
    this.server = server;
    this.directory = directory;
    this.assignment = assignment;
    this.backup = backup;
    this.threads = threads;
  }

  /**
   * Whether a node still has to wait for its rows, unless the restore is recorded as complete.
   * Files that do not belong to a WAL are ignored, because a new volume need not be empty.
   *
   * @param hasStarted whether a record outside the directory says that the node has run
   */
  public static boolean isAwaited(RestoreDirectory directory, boolean hasStarted)
      throws IOException {
    try (Disk disk = directory.lock()) {
      List<String> names = disk.names();
      boolean hasRun =
          hasStarted
              || names.contains(StorageFile.NAME)
              || names.stream().anyMatch(WalFileNames::isData);
      return names.contains(MARKER) || !hasRun;
    }
  }

  /**
   * Lets a node start with the rows that it has. Call this only once it is recorded that all nodes
   * have received their rows.
   */
  public static void complete(RestoreDirectory directory) throws IOException {
    try (Disk disk = directory.lock()) {
      if (disk.names().contains(MARKER)) {
        release(disk);
      }
    }
  }

  /**
   * Listens on the state transfer port, which later serves the node's snapshots. Coordinators need
   * the process's {@link TransferSecret}, if any.
   *
   * @param backup the id of the expected backup
   * @throws IOException if the port is in use, or the secret is unreadable
   */
  public static RestoreReceiver open(
      int port,
      Path folder,
      RowAssignment assignment,
      String backup,
      Supplier<Optional<DataNetwork>> network)
      throws IOException {
    return new RestoreReceiver(
        Listener.onLoopback(port, TransferSecret.of(System.getenv())),
        RestoreDirectory.at(folder),
        assignment,
        backup,
        network,
        task -> Thread.ofPlatform().daemon().name("reception").start(task));
  }

  /** Opens a receiver without direct transfers. */
  public static RestoreReceiver open(int port, Path folder, RowAssignment assignment, String backup)
      throws IOException {
    return open(port, folder, assignment, backup, Optional::empty);
  }

  /** Returns the bound port. */
  public int port() {
    return server.port();
  }

  /**
   * Blocks until the node has its rows and has been told to start or to load them.
   *
   * @return the receiver of the deltas that precede the start, or empty if no deltas follow
   */
  public Optional<DeltaReceiver> await() throws IOException {
    while (true) {
      TransferConnection connection = new TransferConnection(server.accept(), SILENCE_MILLIS_MAX);
      Optional<DataNetwork> own = network.get();
      FileReceiver files = new FileReceiver(connection, own);
      Outcome outcome = Outcome.WAIT;
      try {
        String asked = connection.readLine();
        boolean isGreeted = Greeting.answer(asked, connection, own);
        outcome = serve(isGreeted ? connection.readLine() : asked, isGreeted, files);
      } catch (IOException gone) {
        if (server.isClosed()) {
          throw gone;
        }
      } finally {
        if (outcome != Outcome.LOAD) {
          files.close();
          connection.close();
        }
      }
      switch (outcome) {
        case WAIT -> {}
        case GO_ON -> {
          return Optional.empty();
        }
        case LOAD -> {
          DeltaReceiver deltas =
              new DeltaReceiver(files, directory.share(), assignment(), copies, conversion);
          threads.execute(() -> awaitTakeover(deltas));
          return Optional.of(deltas);
        }
      }
    }
  }

  /**
   * Waits for a new coordinator, which replaces one that may have failed silently. The node then
   * exits, and receives its rows again after its restart.
   */
  private void awaitTakeover(DeltaReceiver deltas) {
    while (!server.isClosed()) {
      try (TransferConnection connection =
          new TransferConnection(server.accept(), SILENCE_MILLIS_MAX)) {
        if (connection.readLine().startsWith(TransferProtocol.RESTORE)) {
          deltas.end();
          return;
        }
      } catch (IOException gone) {
        // The caller disconnected, or the server was closed because the node has started.
      }
    }
  }

  /** Serves one connection from a coordinator. */
  private Outcome serve(String asked, boolean isGreeted, FileReceiver files) throws IOException {
    TransferConnection connection = files.coordinator();
    if (!asked.equals(TransferProtocol.RESTORE + backup)) {
      connection.writeLine(
          asked.startsWith(TransferProtocol.RESTORE)
              ? TransferProtocol.FAILED + "it expects the data of backup or migration " + backup
              : TransferProtocol.FAILED
                  + "it has no data yet, because it waits for a restore or a migration");
      return Outcome.WAIT;
    }
    connection.writeLine(hasRows() ? TransferProtocol.KEPT : TransferProtocol.WAITS);
    String line = connection.readLine();
    resizes = line.equals(TransferProtocol.RESIZE);
    if (resizes) {
      connection.writeLine(TransferProtocol.RESIZE);
      line = connection.readLine();
    }
    ConversionLines lines = new ConversionLines();
    while (lines.read(line)) {
      if (line.startsWith(TransferProtocol.DEADLINE)) {
        connection.writeLine(line);
      }
      line = connection.readLine();
    }
    conversion = lines.conversion();
    if (line.startsWith(TransferProtocol.COPIES)) {
      try {
        if (!isGreeted) {
          throw new IOException(Greeting.MISSING);
        }
        copies =
            Math.clamp(
                TransferConnection.number(line, TransferProtocol.COPIES), 0, Integer.MAX_VALUE);
        take(files);
      } catch (IOException wrong) {
        connection.writeFailure(wrong);
        throw wrong;
      }
      connection.writeLine(TransferProtocol.KEPT);
      line = connection.readLine();
      if (line.equals(TransferProtocol.LOAD)) {
        return Outcome.LOAD;
      }
    } else if (line.equals(TransferProtocol.LOST)) {
      takeLoss(connection);
      line = connection.readLine();
    }
    if (!line.equals(TransferProtocol.GO_ON) || !hasRows()) {
      return Outcome.WAIT;
    }
    try (Disk disk = directory.lock()) {
      release(disk);
    }
    connection.writeLine(TransferProtocol.RUNS);
    return Outcome.GO_ON;
  }

  private RowAssignment assignment() {
    return resizes ? assignment.allowingResize() : assignment;
  }

  /** Deletes the received files and the marker, which makes the WAL usable. */
  static void release(Disk disk) throws IOException {
    for (String name : disk.names()) {
      if (name.startsWith(ReceivedFile.PREFIX)) {
        disk.delete(name);
      }
    }
    disk.delete(MARKER);
    disk.force();
  }

  /** Returns whether the node has all its rows from the expected backup. */
  private boolean hasRows() throws IOException {
    try (Disk disk = directory.lock()) {
      if (!disk.names().contains(MARKER)) {
        return false;
      }
      try (Disk.DiskFile marker = disk.open(MARKER)) {
        ByteBuffer id = ByteBuffer.allocate(NONE.length());
        int length = marker.read(id, 0);
        return new String(id.array(), 0, length, StandardCharsets.UTF_8).equals(backup);
      }
    }
  }

  /** Receives the snapshots of the logical node's source nodes, and imports this node's rows. */
  private void take(FileReceiver files) throws IOException {
    try (Disk disk = directory.lock()) {
      clear(disk);
      for (int copy = 0; copy < copies; copy++) {
        var _ = files.receive(disk, ReceivedFile.name(0, copy));
      }
    }
    try (InitialWal log = new InitialWal(directory.lock(), assignment.kept())) {
      SnapshotImport snapshots = new SnapshotImport(Map.of(assignment(), log), conversion);
      for (int copy = 0; copy < copies; copy++) {
        try (SnapshotFile rows = SnapshotFile.open(directory.share(), ReceivedFile.name(0, copy))) {
          snapshots.add(rows);
        }
      }
      snapshots.finish();
    }
    try (Disk disk = directory.lock()) {
      mark(disk, backup);
      disk.force();
    }
  }

  /** Records a loss in place of rows, because the backup omits this node. */
  private void takeLoss(TransferConnection connection) throws IOException {
    try (Disk disk = directory.lock()) {
      clear(disk);
      StorageFile.writeOmitted(disk);
      mark(disk, backup);
    } catch (IOException failed) {
      connection.writeLine(TransferProtocol.FAILED + Causes.describe(failed));
      throw failed;
    }
    connection.writeLine(TransferProtocol.KEPT);
  }

  /** Deletes the files of an earlier attempt. */
  private static void clear(Disk disk) throws IOException {
    mark(disk, NONE);
    for (String name : disk.names()) {
      if (isOwnFile(name)) {
        disk.delete(name);
      }
    }
    disk.force();
  }

  private static boolean isOwnFile(String name) {
    return WalFileNames.isData(name)
        || WalFileNames.isScratch(name)
        || name.startsWith(ReceivedFile.PREFIX)
        || name.equals(StorageFile.NAME)
        || name.equals(PeerPositionsFile.NAME);
  }

  private static void mark(Disk disk, String text) throws IOException {
    try (Disk.DiskFile marker = disk.open(MARKER)) {
      marker.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)), 0);
      marker.force();
    }
    disk.force();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
