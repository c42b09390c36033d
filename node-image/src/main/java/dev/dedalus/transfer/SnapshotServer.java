package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.ByteStream;
import dev.dedalus.admin.transfer.DataNetwork;
import dev.dedalus.admin.transfer.Listener;
import dev.dedalus.admin.transfer.TransferSecret;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Serves snapshots of a node on loopback, to local clients or through {@code kubectl port-forward}.
 * The server has one client at a time: a new connection closes the previous one.
 */
public final class SnapshotServer implements AutoCloseable {
  private final Optional<Listener> server;

  private SnapshotServer(Optional<Listener> server) {
    this.server = server;
  }

  /**
   * Starts listening, on loopback only. Clients need the process's {@link TransferSecret}, if any.
   *
   * @param port the port, or 0 for any free port
   * @param node the node to copy; if it is empty, the server does not listen
   * @param network gives each connection the present credentials for direct transfers, if any
   * @throws IOException if the port is in use, or the secret is unreadable
   */
  public static SnapshotServer start(
      int port, Optional<? extends PausableNode> node, Supplier<Optional<DataNetwork>> network)
      throws IOException {
    if (node.isEmpty()) {
      return new SnapshotServer(Optional.empty());
    }
    return start(
        Listener.onLoopback(port, TransferSecret.of(System.getenv())), node.get(), network);
  }

  /** Starts a server without direct transfers. */
  public static SnapshotServer start(int port, Optional<? extends PausableNode> node)
      throws IOException {
    return start(port, node, Optional::empty);
  }

  /** Starts serving a listener, which is closed with the server. */
  public static SnapshotServer start(Listener socket, PausableNode node) {
    return start(socket, node, Optional::empty);
  }

  private static SnapshotServer start(
      Listener socket, PausableNode node, Supplier<Optional<DataNetwork>> network) {
    Thread.ofPlatform().daemon().name("copies").start(() -> listen(socket, node, network));
    return new SnapshotServer(Optional.of(socket));
  }

  /** Returns the bound port, or empty if the server does not listen. */
  public OptionalInt port() {
    return server.map(socket -> OptionalInt.of(socket.port())).orElse(OptionalInt.empty());
  }

  private static void listen(
      Listener listener, PausableNode node, Supplier<Optional<DataNetwork>> network) {
    try (ExecutorService sessions =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("copy").factory())) {
      serve(listener, node, network, sessions);
    }
  }

  /**
   * Serves connections until the listener is closed.
   *
   * @param sessions must run one task at a time, so that a paused node resumes before the next
   *     connection is served
   */
  public static void serve(
      Listener listener,
      PausableNode node,
      Supplier<Optional<DataNetwork>> network,
      Executor sessions) {
    Closeable before = () -> {};
    try {
      while (!listener.isClosed()) {
        ByteStream next = listener.accept();
        before.close();
        before = next;
        sessions.execute(() -> CopySession.serve(next, node, network.get()));
      }
    } catch (IOException closed) {
      // The node is shutting down.
    }
  }

  @Override
  public void close() {
    try {
      if (server.isPresent()) {
        server.get().close();
      }
    } catch (IOException ignored) {
      // The process is exiting.
    }
  }
}
