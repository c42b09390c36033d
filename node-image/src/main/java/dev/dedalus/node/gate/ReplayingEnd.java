package dev.dedalus.node.gate;

import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSource;
import java.io.IOException;

/** The end of a gate at a partition whose WAL can lack committed steps after a crash. */
public sealed interface ReplayingEnd permits KeyedDownstreamEnd, JointPartitionEnd {
  /** Whether the node lacks such steps, which it must {@link #replay} before any other. */
  boolean mustReplay();

  /**
   * Replays the missing steps. The caller must make the changes durable, load the node's rows
   * again, and then call {@link #continueAt}.
   *
   * @param rows the node's durable rows
   */
  void replay(WalSchema schema, DurableRowSource rows, ChangeBuffer changes) throws IOException;

  /** Repeats the received gate messages for the end that has the replayed rows. */
  void continueAt(GateEnd successor);
}
