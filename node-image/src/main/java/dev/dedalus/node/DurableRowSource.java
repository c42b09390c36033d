package dev.dedalus.node;

import dev.dedalus.wal.DurableRowSink;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/** Supplies the rows with which an incarnation of a node starts. */
@FunctionalInterface
interface DurableRowSource {
  /** A source without rows. */
  DurableRowSource NONE = to -> {};

  /** Passes the rows to a sink. */
  void handOut(DurableRowSink to) throws IOException;

  /** Returns the rows of a process's first incarnation. */
  static DurableRowSource atStart(Optional<NodeWal> wal) {
    return wal.isPresent() ? wal.get()::restore : NONE;
  }

  /**
   * Returns the rows that the next incarnation starts with. They come from the WAL, unless a write
   * is stalled. The memory of the current incarnation then has the rows of that write as well.
   */
  static DurableRowSource after(
      Supplier<StepLoop> current, Optional<NodeWal> wal, boolean stepFailed) throws IOException {
    if (wal.isEmpty()) {
      return NONE;
    }
    if (wal.get().awaitWrites()) {
      return wal.get()::replay;
    }
    if (stepFailed) {
      throw new IOException("a step failed, and the WAL cannot be read while a write is stalled");
    }
    return current.get()::handOut;
  }
}
