package dev.dedalus.admin.transfer;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.plan.Conversion;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.util.Optional;
import java.util.function.LongConsumer;

/** The coordinator's connection to a node into which it restores rows. */
final class RestoreClient implements Closeable {
  private static final int MILLIS_MAX = 30_000;

  /** This timeout is long because a node writes all its rows before it acknowledges them. */
  private static final int WRITING_MILLIS_MAX = 10 * 60_000;

  private final String name;
  private final Greeting greeting;
  private final TransferConnection connection;
  private final String state;

  /** The size of the current file, the bytes sent, and the end of the last requested window. */
  private long size;

  private long sent;
  private long requested;

  private RestoreClient(String name, Greeting greeting, String state) {
    this.name = name;
    this.greeting = greeting;
    this.connection = greeting.connection();
    this.state = state;
  }

  /**
   * Connects to a node and queries its restore state.
   *
   * @throws IOException if the node is not reachable yet
   */
  static RestoreClient ask(String name, Endpoint endpoint, String backup) throws IOException {
    return ask(name, Greeting.omitted(endpoint, MILLIS_MAX, MILLIS_MAX), backup);
  }

  /** Like {@link #ask}, with a greeting, in order to send files. */
  static RestoreClient open(String name, Endpoint endpoint, String backup) throws IOException {
    return ask(name, Greeting.exchange(endpoint, MILLIS_MAX, MILLIS_MAX), backup);
  }

  private static RestoreClient ask(String name, Greeting greeting, String backup)
      throws IOException {
    try {
      greeting.connection().writeLine(TransferProtocol.RESTORE + backup);
      return new RestoreClient(name, greeting, greeting.connection().readLine());
    } catch (IOException failed) {
      greeting.connection().close();
      throw failed;
    }
  }

  /** Returns the fingerprint of the node's certificate, or empty if it cannot {@link #fetch}. */
  Optional<String> fingerprint() {
    return greeting.fingerprint();
  }

  /**
   * Returns {@link TransferProtocol#WAITS}, {@link TransferProtocol#KEPT}, {@link
   * TransferProtocol#RUNS} or an error line.
   */
  String state() {
    return state;
  }

  /** Allows sources with other numbers of logical nodes. Call this before {@link #begin}. */
  RestoreClient allowResize() throws IOException {
    try {
      connection.writeLine(TransferProtocol.RESIZE);
      require(TransferProtocol.RESIZE);
      return this;
    } catch (IOException failed) {
      connection.close();
      throw failed;
    }
  }

  /** Announces the number of snapshots that follow, one for each source node of the target. */
  void begin(int copies, Conversion conversion) throws IOException {
    for (String line : ConversionLines.of(conversion)) {
      connection.writeLine(line);
      if (line.startsWith(TransferProtocol.DEADLINE)) {
        require(line);
      }
    }
    connection.writeLine(TransferProtocol.COPIES + copies);
    connection.setReadTimeout(WRITING_MILLIS_MAX);
  }

  /** Blocks until the node has durably recorded that it starts as after the loss of its disk. */
  void markLost() throws IOException {
    connection.writeLine(TransferProtocol.LOST);
    require(TransferProtocol.KEPT);
  }

  /**
   * Lets the node read its next file directly, and blocks until it has the file.
   *
   * @param progress receives the number of bytes that the node has so far
   * @return why the direct connection has failed; the node then waits for the same file again
   */
  Optional<String> fetch(long bytes, DataLink link, LongConsumer progress) throws IOException {
    connection.writeLine(TransferProtocol.FETCH + bytes + " " + link.words());
    long fetched;
    do {
      String line = readLine();
      if (line.startsWith(TransferProtocol.UNREACHABLE)) {
        return Optional.of(line.substring(TransferProtocol.UNREACHABLE.length()));
      }
      if (!line.startsWith(TransferProtocol.FETCHED)) {
        throw TransferConnection.unexpected(name, line);
      }
      fetched = TransferConnection.number(line, TransferProtocol.FETCHED);
      progress.accept(fetched);
    } while (fetched < bytes);
    return Optional.empty();
  }

  /** Announces the size in bytes of the next file, which {@link #write} then sends. */
  void next(long bytes) throws IOException {
    connection.writeLine(TransferProtocol.BYTES + bytes);
    size = bytes;
    sent = 0;
    requested = 0;
  }

  /** Sends a chunk of the current file, but no byte before the node has asked for it. */
  void write(byte[] bytes, int from, int length) throws IOException {
    if (length > size - sent) {
      throw new IOException("a snapshot for " + name + " is longer than its stated size");
    }
    for (int done = 0; done < length; ) {
      if (sent == requested) {
        require(TransferProtocol.READ + sent);
        requested += TransferConnection.windowLength(size, sent);
      }
      int count = (int) Math.min(length - done, requested - sent);
      send(bytes, from + done, count);
      done += count;
      sent += count;
    }
  }

  private void send(byte[] bytes, int from, int length) throws IOException {
    try {
      connection.out().write(bytes, from, length);
    } catch (IOException gone) {
      throw new SocketException(
          name + " closed the connection while receiving rows: " + Causes.describe(gone));
    }
  }

  /** Blocks until the node has made its rows durable. All files must have been sent. */
  void awaitKept() throws IOException {
    require(TransferProtocol.KEPT);
  }

  /** Tells the node to load its rows. May be called before or after {@link #awaitKept}. */
  void load() throws IOException {
    connection.writeLine(TransferProtocol.LOAD);
  }

  /** Blocks until the node has loaded its rows. */
  void awaitLoaded() throws IOException {
    require(TransferProtocol.LOADED);
  }

  /** Announces that one delta for each source node follows. */
  void follow() throws IOException {
    connection.writeLine(TransferProtocol.CHANGES);
  }

  /** Tells the node to start. All nodes must have their rows. */
  void release() throws IOException {
    connection.writeLine(TransferProtocol.GO_ON);
  }

  /** Blocks until the node has confirmed its {@link #release}. */
  void awaitReleased() throws IOException {
    connection.setReadTimeout(MILLIS_MAX);
    require(TransferProtocol.RUNS);
  }

  private String readLine() throws IOException {
    try {
      return connection.readLine();
    } catch (EOFException exited) {
      throw new IOException(name + " closed the state transfer connection; see its log", exited);
    }
  }

  private void require(String line) throws IOException {
    String reply = readLine();
    if (!reply.equals(line)) {
      throw TransferConnection.unexpected(name, reply);
    }
  }

  /** Says goodbye explicitly, because the proxy in front of a pod reports a close only late. */
  @Override
  public void close() throws IOException {
    try (connection) {
      connection.writeLine(TransferProtocol.BYE);
    }
  }
}
