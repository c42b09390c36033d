package dev.dedalus.transfer;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.ByteStream;
import dev.dedalus.admin.transfer.DataNetwork;
import dev.dedalus.admin.transfer.FileServer;
import dev.dedalus.admin.transfer.Greeting;
import dev.dedalus.admin.transfer.OfferedFile;
import dev.dedalus.admin.transfer.RowWatch;
import dev.dedalus.admin.transfer.TransferConnection;
import dev.dedalus.admin.transfer.TransferProtocol;
import dev.dedalus.wal.Disk;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A source node's side of one coordinator's connection: a full copy, and then its deltas. */
final class CopySession implements OfferedFile {
  /** How long the server waits for the node to pause, and then for the command to resume. */
  private static final int PAUSE_MILLIS_MAX = 5_000;

  /** How long a new client may be silent. It connects to all nodes before it asks any of them. */
  private static final int FIRST_MILLIS_MAX = 60_000;

  /** How long a client that has a copy may take to send its next request. */
  private static final int NEXT_MILLIS_MAX = 30 * 60_000;

  /** The interval of the keep-alive lines that are sent while a copy is being written. */
  private static final int WAIT_MILLIS = 5_000;

  private static final int CHUNK_BYTES = 64 * 1024;

  private final TransferConnection connection;
  private final PausableNode node;
  private final Optional<DataNetwork> network;
  private final Optional<FileServer> server;
  private final RowWatch watch = new RowWatch();

  /** The latest copy, which the threads of direct connections read too. */
  private volatile Optional<Disk.DiskFile> offered = Optional.empty();

  private CopySession(
      TransferConnection connection, PausableNode node, Optional<DataNetwork> network) {
    this.connection = connection;
    this.node = node;
    this.network = network;
    this.server = network.map(FileServer::new);
  }

  /** Serves a connection until it ends, and closes it. */
  static void serve(ByteStream stream, PausableNode node, Optional<DataNetwork> network) {
    try (TransferConnection connection = new TransferConnection(stream, FIRST_MILLIS_MAX)) {
      new CopySession(connection, node, network).serve();
    } catch (IOException gone) {
      // The client is gone, so its copy is abandoned.
    }
  }

  private void serve() throws IOException {
    String asked = connection.readLine();
    boolean isGreeted = Greeting.answer(asked, connection, network);
    if (isGreeted) {
      do {
        asked = connection.readLine();
      } while (watch.read(asked));
    }
    Optional<CopyReporter> reporter = CopyReporter.of(asked, connection);
    boolean wantsCopy = asked.equals(TransferProtocol.COPY) || reporter.isPresent();
    if (wantsCopy && isGreeted) {
      copies(reporter);
    } else if (wantsCopy) {
      connection.writeLine(TransferProtocol.FAILED + Greeting.MISSING);
    } else if (asked.startsWith(TransferProtocol.RESTORE) || asked.equals(TransferProtocol.PING)) {
      connection.writeLine(TransferProtocol.RUNS);
    }
  }

  /** Serves a full copy, and then as many deltas as the client requests. */
  private void copies(Optional<CopyReporter> reporter) throws IOException {
    try (FileServer _ = server.orElse(null)) {
      cut(PausableNode.Extent.ALL, reporter);
      while (nextCommand().equals(TransferProtocol.COPY_CHANGES)) {
        cut(PausableNode.Extent.CHANGES, reporter);
      }
    } finally {
      withdraw();
      node.endCopies();
    }
  }

  /** Answers the requests that concern the latest copy, and returns the first other line. */
  private String nextCommand() throws IOException {
    connection.setReadTimeout(NEXT_MILLIS_MAX);
    while (true) {
      String line = connection.readLine();
      if (line.startsWith(TransferProtocol.GRANT)) {
        connection.writeLine(grant(line.substring(TransferProtocol.GRANT.length())));
      } else if (!line.equals(TransferProtocol.WAIT) && !connection.answerRead(line, this)) {
        return line;
      }
    }
  }

  private String grant(String fingerprint) {
    try {
      FileServer files = server.orElseThrow(() -> new IOException("the node has no certificate"));
      return TransferProtocol.LINK + files.grant(fingerprint, this).words();
    } catch (IOException impossible) {
      return TransferProtocol.UNREACHABLE + TransferConnection.oneLine(Causes.describe(impossible));
    }
  }

  private void cut(PausableNode.Extent extent, Optional<CopyReporter> reporter) throws IOException {
    withdraw();
    connection.setReadTimeout(PAUSE_MILLIS_MAX);
    CompletableFuture<PausableNode.Copy> paused =
        watch.judgesEmptyServers() ? node.pauseEvenIfRecovering(extent) : node.pause(extent);
    CompletableFuture<Disk.DiskFile> file = paused.thenCompose(PausableNode.Copy::file);
    try {
      Optional<String> unready;
      try {
        var _ = paused.get(PAUSE_MILLIS_MAX, TimeUnit.MILLISECONDS);
        // No step runs now, so this is the readiness of the copied state.
        unready = node.unready();
        connection.writeLine(TransferProtocol.STANDS);
        var _ = connection.readLine();
      } finally {
        node.resume();
      }
      connection.writeLine(TransferProtocol.STOOD);
      if (reporter.isPresent()) {
        reporter.get().sendReadiness(unready);
        reporter.get().sendMaxima(await(file));
      }
      offer(await(file));
    } catch (SocketTimeoutException late) {
      connection.writeLine(
          TransferProtocol.FAILED
              + "it was not told to resume in time; another node may have been slow to pause");
    } catch (ExecutionException | TimeoutException | InterruptedException failed) {
      connection.writeLine(TransferProtocol.FAILED + reason(failed));
    } finally {
      if (offered.isEmpty()) {
        var _ = file.thenAccept(CopySession::close);
      }
    }
  }

  private void offer(Disk.DiskFile file) throws IOException {
    offered = Optional.of(file);
    watch.report(this, connection);
    connection.writeLine(TransferProtocol.BYTES + file.size());
  }

  private void withdraw() {
    Optional<Disk.DiskFile> file = offered;
    offered = Optional.empty();
    file.ifPresent(CopySession::close);
  }

  private static void close(Disk.DiskFile file) {
    try (file) {
      // The file has been sent or is no longer needed.
    } catch (IOException ignored) {
      // The file was only read, so no data is lost.
    }
  }

  private Disk.DiskFile file() throws IOException {
    return offered.orElseThrow(() -> new IOException("the node has no copy to read"));
  }

  @Override
  public long size() throws IOException {
    return file().size();
  }

  @Override
  public void copy(long offset, int length, OutputStream to) throws IOException {
    Disk.DiskFile file = file();
    byte[] chunk = new byte[Math.min(CHUNK_BYTES, length)];
    for (int done = 0; done < length; done += chunk.length) {
      int wanted = Math.min(chunk.length, length - done);
      if (file.read(ByteBuffer.wrap(chunk, 0, wanted), offset + done) < wanted) {
        throw new EOFException("the copy ends before byte " + (offset + done + wanted));
      }
      to.write(chunk, 0, wanted);
    }
  }

  private Disk.DiskFile await(CompletableFuture<Disk.DiskFile> file)
      throws IOException, ExecutionException, InterruptedException {
    while (true) {
      try {
        return file.get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException notYet) {
        connection.writeLine(TransferProtocol.WAIT);
      }
    }
  }

  private static String reason(Exception failed) {
    Throwable cause = failed instanceof ExecutionException ? failed.getCause() : failed;
    return cause instanceof TimeoutException
        ? "it did not pause within " + PAUSE_MILLIS_MAX / 1_000 + " s"
        : TransferConnection.oneLine(Causes.describe(cause == null ? failed : cause));
  }
}
