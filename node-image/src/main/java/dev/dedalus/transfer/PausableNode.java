package dev.dedalus.transfer;

import dev.dedalus.wal.Disk;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A node that can pause briefly, so that several nodes are copied at the same point in time. */
public interface PausableNode {
  /**
   * A copy of a node's durable state.
   *
   * @param file completes when the copy has been written; the caller must close the file
   */
  record Copy(CompletableFuture<Disk.DiskFile> file) {}

  /** The rows that a copy includes. */
  enum Extent {
    /** All durable rows. */
    ALL,
    /** The rows that were inserted or deleted since the last copy. */
    CHANGES
  }

  /**
   * Stops running steps until {@link #resume}, and starts a copy.
   *
   * @return a future that completes when the node has paused
   */
  CompletableFuture<Copy> pause(Extent extent);

  /** Like {@link #pause}, but does not refuse while the node recovers from a lost disk. */
  default CompletableFuture<Copy> pauseEvenIfRecovering(Extent extent) {
    return pause(extent);
  }

  /** Returns why the node is not ready, as a phrase that follows its name; empty if it is ready. */
  default Optional<String> unready() {
    return Optional.of("does not report its readiness");
  }

  /** Returns this node with the readiness of the process that runs it. */
  default PausableNode withReadiness(Supplier<Optional<String>> unready) {
    PausableNode node = this;
    return new PausableNode() {
      @Override
      public CompletableFuture<Copy> pause(Extent extent) {
        return node.pause(extent);
      }

      @Override
      public CompletableFuture<Copy> pauseEvenIfRecovering(Extent extent) {
        return node.pauseEvenIfRecovering(extent);
      }

      @Override
      public Optional<String> unready() {
        return unready.get();
      }

      @Override
      public void resume() {
        node.resume();
      }

      @Override
      public void endCopies() {
        node.endCopies();
      }
    };
  }

  /** Resumes running steps. */
  void resume();

  /** Tells the node that no further deltas will be requested. */
  void endCopies();
}
