package dev.dedalus.node;

import dev.dedalus.wal.DurableRowSource;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/** Chooses the rows with which an incarnation of a node starts. */
final class StartingRows {
  private StartingRows() {}

  /** Returns the rows of a process's first incarnation. */
  static DurableRowSource atStart(Optional<NodeWal> wal) {
    return wal.isPresent() ? wal.get()::restore : DurableRowSource.NONE;
  }

  /**
   * Returns the rows that the next incarnation starts with. They come from the WAL, unless a write
   * is stalled. The memory of the current incarnation then has the rows of that write as well.
   */
  static DurableRowSource after(
      Supplier<StepLoop> current, Optional<NodeWal> wal, boolean stepFailed) throws IOException {
    if (wal.isEmpty()) {
      return DurableRowSource.NONE;
    }
    if (wal.get().awaitWrites()) {
      return wal.get()::replay;
    }
    if (stepFailed) {
      throw new IOException("a step failed, and the WAL cannot be read while a write is stalled");
    }
    if (current.get().isUncommitted()) {
      throw new IOException(
          "a joint step was aborted, and the WAL cannot be read while a write is stalled");
    }
    return current.get()::handOut;
  }
}
