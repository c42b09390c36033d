package dev.dedalus.cutover;

import dev.dedalus.admin.cutover.CutoverAttempt;
import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.TransferConnection;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Executes the commands that arrive on one connection to the control port. */
public interface Commands {
  /** Returns the highest attempt that the process knows, or 0. */
  long highestAttempt();

  /**
   * Executes a command.
   *
   * @param arguments the rest of the command's first line
   * @param connection has the command's further lines, if any
   * @throws IOException if the command is unknown, invalid or has failed
   */
  void execute(String word, String arguments, TransferConnection connection) throws IOException;

  /** Undoes what must not outlast the connection. */
  default void disconnected() {}

  /**
   * Waits for the process's own thread, but for no longer than a coordinator does.
   *
   * @throws IOException if the action has failed or takes too long
   */
  static void await(Future<?> action) throws IOException {
    await(action, CutoverAttempt.PAUSE_MAX);
  }

  /** Like {@link #await(Future)}, with another limit. */
  static void await(Future<?> action, Duration limit) throws IOException {
    try {
      var _ = action.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      throw new IOException(
          Causes.describe(Objects.requireNonNullElse(failed.getCause(), failed)), failed);
    } catch (TimeoutException slow) {
      throw new IOException("it took more than " + limit.toSeconds() + " s", slow);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the process is shutting down");
    }
  }
}
