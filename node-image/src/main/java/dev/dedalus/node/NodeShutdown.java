package dev.dedalus.node;

import dev.dedalus.health.Log;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.process.TerminationMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Exits the process in an orderly way after a termination signal or the exit of its parent. Only a
 * signal begins a handover, because the other nodes of a parent that has exited stop too.
 */
final class NodeShutdown {
  /** With the rest of the shutdown, this is well within a pod's grace period of ten seconds. */
  static final Duration HANDOVER_MAX = Duration.ofSeconds(2);

  private static final Duration POLL = Duration.ofMillis(2);

  private final Log log;
  private @Nullable NodeProcess running;

  private NodeShutdown(Log log) {
    this.log = log;
  }

  /**
   * Starts to watch for the signal.
   *
   * @param parent the ID of a process whose exit stops the node
   */
  static NodeShutdown install(OptionalLong parent, Log log) {
    NodeShutdown shutdown = new NodeShutdown(log);
    Runtime.getRuntime().addShutdownHook(new Thread(shutdown::onSignal, "stop"));
    parent.ifPresent(id ->
        ProcessHandle.of(id)
            .ifPresentOrElse(
                handle -> {
                  var _ = handle.onExit().thenRun(shutdown::exit);
                },
                shutdown::exit));
    return shutdown;
  }

  /** Sets the node to close before the exit. */
  synchronized void watch(NodeProcess node) {
    running = node;
  }

  /** Returns the node, or empty while it starts. */
  synchronized Optional<NodeProcess> node() {
    return Optional.ofNullable(running);
  }

  /** Closes the node, if there is one, without exiting. */
  synchronized void closeNode() {
    if (running != null) {
      running.close();
      running = null;
    }
  }

  /**
   * Lets a node run on until its rules agree to stop.
   *
   * @return false if they have not agreed within the limit
   */
  static boolean handOver(NodeProcess node, Duration limit) {
    long deadlineNanos = System.nanoTime() + limit.toNanos();
    try {
      while (!node.tryStop().get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        if (deadlineNanos - System.nanoTime() <= 0) {
          return false;
        }
        LockSupport.parkNanos(POLL.toNanos());
      }
      return true;
    } catch (ExecutionException | TimeoutException | RejectedExecutionException _) {
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void onSignal() {
    if (!node().map(node -> handOver(node, HANDOVER_MAX)).orElse(true)) {
      log.warn(
          "the program's handover did not finish within %d s; stopping anyway. Clients may wait for an election"
              .formatted(HANDOVER_MAX.toSeconds()));
    }
    exit();
  }

  private synchronized void exit() {
    closeNode();
    TerminationMessage.CONTAINER.write("");
    Runtime.getRuntime().halt(ExitStatus.DONE);
  }
}
