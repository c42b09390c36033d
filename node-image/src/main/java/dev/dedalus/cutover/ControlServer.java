package dev.dedalus.cutover;

import dev.dedalus.admin.cutover.ControlProtocol;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.ByteStream;
import dev.dedalus.admin.transfer.Listener;
import dev.dedalus.admin.transfer.TransferConnection;
import dev.dedalus.admin.transfer.TransferSecret;
import java.io.IOException;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Serves the control port of a process on loopback, to the local command or through the API
 * server's port forward. It has several clients at a time, because the successor of a coordinator
 * must not wait for the connection of its predecessor to time out.
 */
public final class ControlServer implements AutoCloseable {
  /** A further connection closes the oldest one. */
  static final int CONNECTIONS_MAX = 8;

  /** The system property for the default port. Images set it to a known port. */
  private static final String PORT = "dedalus.control.port";

  private static final int SILENCE_MILLIS_MAX = 5 * 60_000;

  private final Listener listener;

  private ControlServer(Listener listener) {
    this.listener = listener;
  }

  /** Returns the port to use if no option names one; 0 selects any free port. */
  public static int defaultPort() {
    return Integer.getInteger(PORT, 0);
  }

  /**
   * Starts listening. Clients need the process's {@link TransferSecret}, if any.
   *
   * @param commands is called once for each connection
   * @throws IOException if the port is in use, or the secret is unreadable
   */
  public static ControlServer start(int port, Supplier<Commands> commands) throws IOException {
    Listener listener = Listener.onLoopback(port, TransferSecret.of(System.getenv()));
    Executor threads = task -> Thread.ofPlatform().daemon().name("control").start(task);
    threads.execute(() -> serve(listener, commands, threads));
    return new ControlServer(listener);
  }

  /** Returns the bound port. */
  public int port() {
    return listener.port();
  }

  /** Serves connections until the listener is closed, each in a task of its own. */
  public static void serve(Listener listener, Supplier<Commands> commands, Executor sessions) {
    Deque<ByteStream> open = new ConcurrentLinkedDeque<>();
    try {
      while (!listener.isClosed()) {
        ByteStream next = listener.accept();
        ByteStream oldest = open.size() < CONNECTIONS_MAX ? null : open.poll();
        if (oldest != null) {
          oldest.close();
        }
        open.add(next);
        sessions.execute(() -> {
          serveConnection(next, commands.get());
          open.remove(next);
        });
      }
    } catch (IOException closed) {
      // The process is shutting down.
    }
  }

  private static void serveConnection(ByteStream stream, Commands commands) {
    try (TransferConnection connection = new TransferConnection(stream, SILENCE_MILLIS_MAX)) {
      while (true) {
        connection.writeLine(answer(connection.readLine(), commands, connection));
      }
    } catch (IOException gone) {
      commands.disconnected();
    }
  }

  private static String answer(String line, Commands commands, TransferConnection connection) {
    String[] parts = line.split(" ", 2);
    String word = parts[0];
    if (word.equals(ControlProtocol.HELLO)) {
      return ControlProtocol.DONE + word + " " + commands.highestAttempt();
    }
    try {
      commands.execute(word, parts.length > 1 ? parts[1] : "", connection);
      return ControlProtocol.DONE + word;
    } catch (IOException failed) {
      return ControlProtocol.FAILED
          + TransferConnection.oneLine(word + ": " + Causes.describe(failed));
    }
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException ignored) {
      // The process is exiting.
    }
  }
}
