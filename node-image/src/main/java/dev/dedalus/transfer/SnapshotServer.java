package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.ByteStream;
import dev.dedalus.admin.transfer.DataNetwork;
import dev.dedalus.admin.transfer.Listener;
import dev.dedalus.admin.transfer.TransferSecret;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Serves snapshots of a node on loopback, to local clients or through {@code kubectl port-forward}.
 * The server has one client at a time: a new connection closes the previous one.
 */
public final class SnapshotServer implements AutoCloseable {
  private final List<Listener> listeners = new ArrayList<>();
  private final Optional<CopySessions> sessions;

  private SnapshotServer(Optional<CopySessions> sessions) {
    this.sessions = sessions;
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
    ExecutorService thread =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("copy").factory());
    CopySessions sessions = new CopySessions(node, network, thread);
    Thread.ofPlatform()
        .daemon()
        .name("copies")
        .start(() -> {
          try (thread) {
            accept(socket, sessions::displace);
          }
        });
    SnapshotServer server = new SnapshotServer(Optional.of(sessions));
    server.listeners.add(socket);
    return server;
  }

  /** Also listens on the {@link QueryPort}, and returns its number. The server must have a node. */
  public int serveQueries(int port) throws IOException {
    Listener socket = Listener.onLoopback(port, TransferSecret.of(System.getenv()));
    listeners.add(socket);
    Thread.ofPlatform()
        .daemon()
        .name("queries")
        .start(() -> accept(socket, sessions.orElseThrow()::offer));
    return socket.port();
  }

  /** Returns the bound port, or empty if the server does not listen. */
  public OptionalInt port() {
    return listeners.stream().mapToInt(Listener::port).findFirst();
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
    accept(listener, new CopySessions(node, network, sessions)::displace);
  }

  private interface Admission {
    void take(ByteStream client) throws IOException, InterruptedException;
  }

  private static void accept(Listener listener, Admission admission) {
    try {
      while (!listener.isClosed()) {
        admission.take(listener.accept());
      }
    } catch (IOException | InterruptedException | RejectedExecutionException closed) {
      // The node is shutting down.
    }
  }

  @Override
  public void close() {
    try {
      for (Listener listener : listeners) {
        listener.close();
      }
    } catch (IOException ignored) {
      // The process is exiting.
    }
  }
}
