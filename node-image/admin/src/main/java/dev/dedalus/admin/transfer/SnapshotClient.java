package dev.dedalus.admin.transfer;

import dev.dedalus.admin.failure.Causes;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The coordinator's connection to a node from which it copies a snapshot. */
public final class SnapshotClient implements Closeable {
  private static final int SILENCE_MILLIS_MAX = 30_000;
  private static final int CONNECT_MILLIS_MAX = 10_000;

  private static final int PING_MILLIS_MAX = 10_000;

  /** A bound on a node's shards times the requested relations. */
  private static final int MAXIMA_MAX = 4_096;

  private static final Pattern MAXIMUM =
      Pattern.compile(TransferProtocol.MAX + "([0-9]{1,4}) (\\S+) (-?[0-9]{1,18})");

  private final String name;
  private final Greeting greeting;
  private final TransferConnection connection;
  private final List<CopyReport.Maximum> maxima = new ArrayList<>();
  private Consumer<WatchedRow> watched = _ -> {};
  private boolean wantsReport;
  private Optional<String> unready = Optional.empty();
  private long size;

  private volatile Optional<TransferConnection> direct = Optional.empty();

  private SnapshotClient(String name, Greeting greeting) {
    this.name = name;
    this.greeting = greeting;
    this.connection = greeting.connection();
  }

  private interface Greeter {
    Greeting greet(Endpoint endpoint, int connectMillisMax, int silenceMillisMax)
        throws IOException;
  }

  /**
   * Connects to a node without pausing it.
   *
   * @throws IOException if the node is unreachable; the message names it
   */
  public static SnapshotClient connect(String name, Endpoint endpoint) throws IOException {
    return connect(name, endpoint, Greeting::exchange);
  }

  private static SnapshotClient connect(String name, Endpoint endpoint, Greeter greeter)
      throws IOException {
    try {
      return new SnapshotClient(
          name, greeter.greet(endpoint, CONNECT_MILLIS_MAX, SILENCE_MILLIS_MAX));
    } catch (Endpoint.ForbiddenException forbidden) {
      throw new IOException(name + " cannot be reached: " + forbidden.getMessage(), forbidden);
    } catch (IOException unreachable) {
      throw new NodeUnavailableException(
          name,
          new IOException(
              name + " cannot be reached: " + Causes.describe(unreachable), unreachable));
    }
  }

  /**
   * Checks that a node responds, without pausing it. A frozen process still accepts connections,
   * and would keep all other nodes paused until they give up.
   *
   * @throws NodeUnavailableException if the node is unreachable or silent
   */
  public static void ping(String name, Endpoint endpoint) throws IOException {
    try (SnapshotClient node = connect(name, endpoint, Greeting::omitted)) {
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
      // Another client may have displaced this one. The copy shows whether the node is running.
    }
  }

  /** Returns the node's name. */
  String name() {
    return name;
  }

  /** Passes the selected rows of all copies to a consumer. Call this before {@link #ask}. */
  void watch(RowWatch rows, Consumer<WatchedRow> consumer) throws IOException {
    watched = consumer;
    for (String line : rows.lines()) {
      send(line);
    }
  }

  /**
   * Asks the node to pause, with {@link TransferProtocol#COPY}, {@link
   * TransferProtocol#COPY_AND_REPORT} or {@link TransferProtocol#COPY_CHANGES}.
   */
  public void ask(String what) throws IOException {
    wantsReport |= what.startsWith(TransferProtocol.COPY_AND_REPORT);
    maxima.clear();
    send(what);
  }

  /** Blocks until the node has paused. */
  public void awaitPaused() throws IOException {
    require(TransferProtocol.STANDS);
  }

  /** Tells the node to resume. All nodes must have paused. */
  void release() throws IOException {
    send(TransferProtocol.GO_ON);
  }

  /** Verifies that the node stayed paused until it was told to resume. */
  public void requireStayedPaused() throws IOException {
    require(TransferProtocol.STOOD);
  }

  private void send(String line) throws IOException {
    try {
      connection.writeLine(line);
    } catch (IOException gone) {
      throw failed(gone);
    }
  }

  private void require(String line) throws IOException {
    String reply = readReply();
    if (!reply.equals(line)) {
      throw TransferConnection.unexpected(name, reply);
    }
  }

  private String readReply() throws IOException {
    try {
      String line = connection.readLine();
      if (line.startsWith(TransferProtocol.FAILED)) {
        throw new IOException(
            name + " cannot be copied: " + line.substring(TransferProtocol.FAILED.length()));
      }
      return line;
    } catch (SocketTimeoutException silent) {
      throw silent(silent);
    } catch (EOFException gone) {
      throw failed(gone);
    }
  }

  private IOException silent(SocketTimeoutException timeout) {
    return new IOException(
        name + " did not respond within " + SILENCE_MILLIS_MAX / 1_000 + " s", timeout);
  }

  private IOException failed(IOException gone) {
    return new IOException(
        name
            + " closed the connection during the copy; the node has exited, or another backup or migration has started",
        gone);
  }

  /** Blocks until the node has written the copy, and reads its report and its watched rows. */
  void awaitCopy() throws IOException {
    if (wantsReport) {
      readReadiness();
    }
    String line = readReply();
    while (line.equals(TransferProtocol.WAIT) || takeMaximum(line) || takeRow(line)) {
      line = readReply();
    }
    if (!line.startsWith(TransferProtocol.BYTES)) {
      throw TransferConnection.unexpected(name, line);
    }
    size = TransferConnection.number(line, TransferProtocol.BYTES);
  }

  private void readReadiness() throws IOException {
    String line = readReply();
    if (line.startsWith(TransferProtocol.UNREADY)) {
      unready = Optional.of(line.substring(TransferProtocol.UNREADY.length()));
    } else if (line.equals(TransferProtocol.READY)) {
      unready = Optional.empty();
    } else {
      throw TransferConnection.unexpected(name, line);
    }
  }

  private boolean takeRow(String line) {
    Optional<WatchedRow> row = WatchedRow.parse(line);
    row.ifPresent(watched);
    return row.isPresent();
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

  /** Returns the report of the latest copy. */
  CopyReport report() {
    return new CopyReport(unready, maxima);
  }

  /** Returns the size of the latest copy in bytes. */
  long size() {
    return size;
  }

  boolean offersLinks() {
    return greeting.fingerprint().isPresent();
  }

  /** Lets the owner of a certificate read this node's copies directly. */
  DataLink link(String fingerprint) throws IOException {
    send(TransferProtocol.GRANT + fingerprint);
    String line = readReply();
    if (line.startsWith(TransferProtocol.UNREACHABLE)) {
      throw new IOException(line.substring(TransferProtocol.UNREACHABLE.length()));
    }
    if (!line.startsWith(TransferProtocol.LINK)) {
      throw TransferConnection.unexpected(name, line);
    }
    return DataLink.parse(line.substring(TransferProtocol.LINK.length()));
  }

  /** Writes the latest copy to a stream, which may block for minutes. */
  void receive(OutputStream to, TransferContext context) throws IOException {
    if (context.network().isPresent() && offersLinks() && direct.isEmpty()) {
      DataNetwork network = context.network().get();
      try {
        direct = Optional.of(link(network.fingerprint()).open(network));
      } catch (IOException unreachable) {
        context.warnOfRelay(name, "this process", Causes.describe(unreachable));
      }
    }
    byte[] window = TransferConnection.windowFor(size);
    for (long at = 0; at < size; at += window.length) {
      to.write(window, 0, readWindow(at, window, context));
    }
  }

  private int readWindow(long offset, byte[] window, TransferContext context) throws IOException {
    if (direct.isPresent()) {
      try {
        return direct.get().readWindow(size, offset, window);
      } catch (IOException broken) {
        context.warnOfRelay(name, "this process", Causes.describe(broken));
        direct.get().close();
        direct = Optional.empty();
      }
    }
    try {
      return connection.readWindow(size, offset, window);
    } catch (SocketTimeoutException silent) {
      throw silent(silent);
    } catch (IOException gone) {
      throw failed(gone);
    }
  }

  /** Keeps the node, and the proxies before it, from closing an idle connection. */
  void keepAlive() {
    try {
      connection.writeLine(TransferProtocol.WAIT);
    } catch (IOException gone) {
      // This matters only if the node's copy is still needed, and reading it will then fail.
    }
  }

  /** Returns the bytes received through the endpoint. Any thread may call this method. */
  long relayedBytes() {
    return connection.receivedBytes();
  }

  @Override
  public void close() throws IOException {
    try (connection;
        Closeable _ = direct.orElse(null)) {
      // Only closes the resources.
    }
  }
}
