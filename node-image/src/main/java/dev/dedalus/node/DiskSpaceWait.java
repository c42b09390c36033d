package dev.dedalus.node;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.storage.NodeStorage;
import dev.dedalus.wal.DiskFullHandler;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Makes the writers of a WAL wait while its disk is full, until the WAL closes. Thread-safe. */
final class DiskSpaceWait implements DiskFullHandler {
  private static final int RETRY_MILLIS = 1_000;

  private final Optional<NodeStorage> storage;
  private final Consumer<String> say;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean isWaiting;

  DiskSpaceWait(Optional<NodeStorage> storage, Consumer<String> say) {
    this.storage = storage;
    this.say = say;
  }

  @Override
  public void await(IOException because) throws IOException {
    if (storage.isPresent() && storage.get().freeSpace()) {
      return;
    }
    if (!isWaiting) {
      say.accept("waits for disk space: " + Causes.describe(because));
      if (storage.isPresent()) {
        storage.get().keptFiles().ifPresent(say);
      }
    }
    isWaiting = true;
    try {
      if (closed.await(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
        throw because;
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
      throw because;
    }
  }

  /** Records that a write has succeeded. */
  void ended() {
    isWaiting = false;
  }

  /** Describes a wait, as a phrase that follows the node's name. */
  Optional<String> waitsFor() {
    return isWaiting ? Optional.of("waits for disk space") : Optional.empty();
  }

  /** Makes the current and all later waits fail. */
  void close() {
    closed.countDown();
  }
}
