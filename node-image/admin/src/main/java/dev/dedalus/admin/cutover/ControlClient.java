package dev.dedalus.admin.cutover;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.ByteStream;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.TransferConnection;
import java.io.IOException;
import java.time.Duration;

/**
 * The coordinator's connection to the control port of one process. Used by one thread at a time.
 */
final class ControlClient implements AutoCloseable {
  private static final int CONNECT_MILLIS_MAX = 5_000;

  private final String name;
  private final TransferConnection connection;
  private long highestAttempt;

  /** The commands whose answers have not been read, because they came too late. */
  private int unanswered;

  private ControlClient(String name, TransferConnection connection) {
    this.name = name;
    this.connection = connection;
  }

  /**
   * Connects to a process.
   *
   * @throws IOException if the process is down, or its release has no control port
   */
  static ControlClient connect(String name, Endpoint endpoint) throws IOException {
    ByteStream stream;
    try {
      stream = endpoint.connect(CONNECT_MILLIS_MAX);
    } catch (IOException unreachable) {
      throw new IOException(
          name + " cannot be reached: " + Causes.describe(unreachable), unreachable);
    }
    try {
      var client = new ControlClient(name, new TransferConnection(stream, CONNECT_MILLIS_MAX));
      String answer = client.call(ControlProtocol.HELLO, Duration.ofMillis(CONNECT_MILLIS_MAX));
      client.highestAttempt =
          TransferConnection.number(answer, ControlProtocol.DONE + ControlProtocol.HELLO + " ");
      return client;
    } catch (IOException failed) {
      stream.close();
      throw failed;
    }
  }

  /** Returns the highest attempt that a node knew when it was connected. */
  long highestAttempt() {
    return highestAttempt;
  }

  /**
   * Sends a command, and returns the answer. A process that answers late still executes the
   * command, and the connection remains usable.
   *
   * @throws IOException if the command has failed, or the answer did not arrive in time
   */
  String call(String command, Duration timeout) throws IOException {
    String answer = ask(command, timeout);
    String done = ControlProtocol.DONE + word(command);
    if (!answer.equals(done) && !answer.startsWith(done + " ")) {
      throw new IOException(name + " answered: " + answer);
    }
    return answer;
  }

  private static String word(String command) {
    return command.split("[ \n]", 2)[0];
  }

  private String ask(String command, Duration timeout) throws IOException {
    String answer = "";
    try {
      connection.setReadTimeout(Math.toIntExact(timeout.toMillis()));
      connection.writeLine(command);
      for (unanswered++; unanswered > 0; unanswered--) {
        answer = connection.readLine();
      }
    } catch (IOException silent) {
      throw new IOException(
          "%s did not answer the command \"%s\": %s"
              .formatted(name, word(command), Causes.describe(silent)),
          silent);
    }
    return answer;
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (IOException gone) {
      // The process is already disconnected.
    }
  }
}
