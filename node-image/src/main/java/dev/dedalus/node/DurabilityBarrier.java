package dev.dedalus.node;

import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.PreparedFile;
import java.util.Optional;

/** Holds outgoing messages until the WAL has fsynced the state changes they depend on. */
interface DurabilityBarrier {
  /** The barrier of a node without a WAL, which sends messages immediately. */
  DurabilityBarrier NOTHING = MessageSender::flush;

  /**
   * Ends a pass. The staged messages are sent once the pass's changes to durable state have been
   * fsynced. Until then, another pass may run only after {@link #tryOverlap}.
   */
  void endPass(MessageSender sender);

  /** Like {@link #endPass}, but stores the changes as the {@link #prepared} file. */
  default void prepare(MessageSender sender, long number) {
    throw new IllegalStateException("a node without a WAL has no changes to prepare");
  }

  /** Returns the file for the changes of a joint step; empty if there is no WAL. */
  default Optional<PreparedFile> prepared() {
    return Optional.empty();
  }

  /** Returns whether the next pass must wait, because of an fsync or a pause for a copy. */
  default boolean isWriting() {
    return false;
  }

  /** Returns whether the node is paused for a copy. */
  default boolean isPaused() {
    return false;
  }

  /** Returns whether one pass may run although an fsync is in flight. The pass must then run. */
  default boolean tryOverlap(MessageSender sender) {
    return false;
  }

  /** Returns whether passes have run during an fsync. The next {@link #endPass} writes them. */
  default boolean hasOverlapped() {
    return false;
  }

  /** Returns the durable relations and their numbers; empty if there is no WAL. */
  default Optional<WalSchema> schema() {
    return Optional.empty();
  }

  /** Returns the buffer in which steps record durable changes; empty if there is no WAL. */
  default Optional<ChangeBuffer> changes() {
    return Optional.empty();
  }

  /** Returns the greatest encoded size of the rows in the WAL that the process found. */
  default long recoveredBytesMax() {
    return 0;
  }

  /** Gives the WAL an opportunity for idle-time work. */
  default void rest() {}

  /** Records that a new incarnation starts in the same process. */
  default void startLife(long startMillis) {}

  /** Shuts down, waiting briefly for a write in progress. */
  default void close() {}

  /** Returns why the WAL is blocked, as a phrase that follows the node's name. Thread-safe. */
  default Optional<String> waitsFor() {
    return Optional.empty();
  }
}
