package dev.dedalus.wal;

import java.io.IOException;

/** Supplies the rows with which an incarnation of a node starts. */
@FunctionalInterface
public interface DurableRowSource {
  /** A source without rows. */
  DurableRowSource NONE = to -> {};

  /** Passes the rows to a sink. */
  void handOut(DurableRowSink to) throws IOException;
}
