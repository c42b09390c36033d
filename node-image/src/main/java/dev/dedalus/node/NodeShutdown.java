package dev.dedalus.node;

import dev.dedalus.process.ExitStatus;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Exits the process in an orderly way after a termination signal or the exit of its parent. */
final class NodeShutdown {
  private @Nullable NodeProcess running;

  private NodeShutdown() {}

  /**
   * Starts to watch for the signal.
   *
   * @param parent the ID of a process whose exit stops the node
   */
  static NodeShutdown install(OptionalLong parent) {
    NodeShutdown shutdown = new NodeShutdown();
    Runtime.getRuntime().addShutdownHook(new Thread(shutdown::exit, "stop"));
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

  private synchronized void exit() {
    closeNode();
    Runtime.getRuntime().halt(ExitStatus.DONE);
  }
}
