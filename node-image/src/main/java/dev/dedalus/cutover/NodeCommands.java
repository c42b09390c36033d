package dev.dedalus.cutover;

import dev.dedalus.admin.cutover.ControlProtocol;
import dev.dedalus.admin.cutover.FenceId;
import dev.dedalus.admin.transfer.TransferConnection;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * The commands of a node's control port.
 *
 * @param running the node, or empty while it starts
 */
public record NodeCommands(Supplier<Optional<? extends Node>> running) implements Commands {
  /** A node that runs no step while its fence is raised. */
  public interface Node {
    /** Returns the fence. */
    Fence fence();

    /** Resumes steps if the fence allows it. Completes once a step in progress has ended. */
    Future<?> fenceChanged();
  }

  @Override
  public long highestAttempt() {
    return running.get().map(node -> node.fence().attempt()).orElse(0L);
  }

  @Override
  public void execute(String word, String arguments, TransferConnection connection)
      throws IOException {
    Node node = running.get().orElseThrow(() -> new IOException("the node is starting"));
    try {
      switch (word) {
        case ControlProtocol.FENCE -> node.fence().raise(FenceId.parse(arguments));
        case ControlProtocol.LIFT -> node.fence().lift(FenceId.parse(arguments));
        default -> throw new IOException("a node has no such command");
      }
    } finally {
      Commands.await(node.fenceChanged());
    }
  }
}
