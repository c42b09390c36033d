package dev.dedalus.admin.transfer;

import dev.dedalus.admin.failure.Causes;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The coordinator's connection to a node from which it copies a snapshot. */
public final class SnapshotClient implements Closeable {
  private static final int SILENCE_MILLIS_MAX = 30_000;
  private static final int CONNECT_MILLIS_MAX = 10_000;
  private static final int PIECE_BYTES = 256 * 1024;

  private static final int PING_MILLIS_MAX = 10_000;

  /** A bound on a node's shards times the requested relations. */
  private static final int MAXIMA_MAX = 4_096;

  private static final Pattern MAXIMUM =
      Pattern.compile(TransferProtocol.MAX + "([0-9]{1,4}) (\\S+) (-?[0-9]{1,18})");

  private final String name;
  private final TransferConnection connection;
  private final List<CopyReport.Maximum> maxima = new ArrayList<>();
  private final AtomicLong announcedBytes = new AtomicLong();
  private final AtomicLong receivedBytes = new AtomicLong();
  private boolean wantsReport;
  private long size = -1;
  private long left;

  private SnapshotClient(String name, TransferConnection connection) {
    this.name = name;
    this.connection = connection;
  }

  /**
   * Connects to a node without pausing it.
   *
   * @throws IOException if the node is unreachable; the message names it
   */
  public static SnapshotClient connect(String name, Endpoint endpoint) throws IOException {
    try {
      ByteStream stream = endpoint.connect(CONNECT_MILLIS_MAX);
      return new SnapshotClient(name, new TransferConnection(stream, SILENCE_MILLIS_MAX));
    } catch (Endpoint.ForbiddenException forbidden) {
      throw new IOException(name + " cannot be reached: " + forbidden.getMessage(), forbidden);
    } catch (IOException away) {
      throw new NodeUnavailableException(
          name, new IOException(name + " cannot be reached: " + Causes.describe(away), away));
    }
  }

  /**
   * Checks that a node responds, without pausing it. A frozen process still accepts connections,
   * and would keep all other nodes paused until they give up.
   *
   * @throws NodeUnavailableException if the node is unreachable or silent
   */
  public static void ping(String name, Endpoint endpoint) throws IOException {
    try (SnapshotClient node = connect(name, endpoint)) {
      node.awaitAnyResponse();
    }
  }

  private void awaitAnyResponse() throws NodeUnavailableException {
    try {
      connection.setReadTimeout(PING_MILLIS_MAX);
      connection.writeLine(TransferProtocol.PING);
      var _ = connection.readLine();
    } catch (SocketTimeoutException silent) {
      throw new NodeUnavailableException(
          name,
          new IOException(
              name + " did not respond within " + PING_MILLIS_MAX / 1_000 + " s", silent));
    } catch (IOException closed) {
      // A node of an earlier release closes the connection. The copy shows whether it is running.
    }
  }

  /** Returns the node's name. */
  String name() {
    return name;
  }

  /**
   * Asks the node to pause, with {@link TransferProtocol#COPY}, {@link
   * TransferProtocol#COPY_AND_REPORT} or {@link TransferProtocol#COPY_CHANGES}.
   */
  public void ask(String what) throws IOException {
    wantsReport |= what.startsWith(TransferProtocol.COPY_AND_REPORT);
    maxima.clear();
    size = -1;
    say(what);
  }

  /** Blocks until the node has paused. */
  public void awaitPaused() throws IOException {
    require(TransferProtocol.STANDS);
  }

  /** Tells the node to resume. All nodes must have paused. */
  void release() throws IOException {
    say(TransferProtocol.GO_ON);
  }

  /** Verifies that the node stayed paused until it was told to resume. */
  public void requireStayedPaused() throws IOException {
    require(TransferProtocol.STOOD);
  }

  private void say(String line) throws IOException {
    try {
      connection.writeLine(line);
    } catch (IOException gone) {
      throw failed(gone);
    }
  }

  private void require(String line) throws IOException {
    String heard = hear();
    if (!heard.equals(line)) {
      throw TransferConnection.unexpected(name, heard);
    }
  }

  private String hear() throws IOException {
    try {
      String line = connection.readLine();
      if (line.startsWith(TransferProtocol.FAILED)) {
        throw new IOException(
            name + " cannot be copied: " + line.substring(TransferProtocol.FAILED.length()));
      }
      return line;
    } catch (SocketTimeoutException silent) {
      throw new IOException(
          name + " did not respond within " + SILENCE_MILLIS_MAX / 1_000 + " s", silent);
    } catch (EOFException gone) {
      throw failed(gone);
    }
  }

  private IOException failed(IOException gone) {
    return new IOException(
        name
            + " closed the connection during the copy; the node has exited, or another backup or migration has started"
            + (wantsReport
                ? ", or its image is too old to omit, replace, add or remove nodes"
                : ""),
        gone);
  }

  /**
   * Blocks until the node has written the copy. Call this once for each copy, before {@link #size}.
   */
  CopyReport report() throws IOException {
    String line = hear();
    Optional<String> unready = Optional.empty();
    if (line.startsWith(TransferProtocol.UNREADY)) {
      unready = Optional.of(line.substring(TransferProtocol.UNREADY.length()));
    } else if (!line.equals(TransferProtocol.READY)) {
      throw TransferConnection.unexpected(name, line);
    }
    var _ = size();
    return new CopyReport(unready, maxima);
  }

  private boolean takeMaximum(String line) {
    Matcher maximum = MAXIMUM.matcher(line);
    return wantsReport
        && maxima.size() < MAXIMA_MAX
        && maximum.matches()
        && maxima.add(
            new CopyReport.Maximum(
                Integer.parseInt(maximum.group(1)),
                maximum.group(2),
                Long.parseLong(maximum.group(3))));
  }

  /** Blocks until the node has written the copy, and returns its size in bytes. */
  long size() throws IOException {
    if (size >= 0) {
      return size;
    }
    String line = hear();
    while (line.equals(TransferProtocol.WAIT) || takeMaximum(line)) {
      line = hear();
    }
    if (!line.startsWith(TransferProtocol.BYTES)) {
      throw TransferConnection.unexpected(name, line);
    }
    size = TransferConnection.number(line, TransferProtocol.BYTES);
    left = size;
    announcedBytes.addAndGet(size);
    return size;
  }

  /** Writes the copy to a stream. */
  void receive(OutputStream to) throws IOException {
    InputStream in = connection.in();
    byte[] piece = new byte[(int) Math.min(PIECE_BYTES, left)];
    while (left > 0) {
      int read = in.read(piece, 0, (int) Math.min(piece.length, left));
      if (read < 0) {
        throw failed(new EOFException());
      }
      to.write(piece, 0, read);
      left -= read;
      receivedBytes.addAndGet(read);
    }
  }

  long announcedBytes() {
    return announcedBytes.get();
  }

  long receivedBytes() {
    return receivedBytes.get();
  }

  @Override
  public void close() throws IOException {
    connection.close();
  }
}
