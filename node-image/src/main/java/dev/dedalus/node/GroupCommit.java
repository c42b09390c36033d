package dev.dedalus.node;

import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.wal.ChangeBuffer;

/**
 * Decides when the changes of passes are written and when their messages are sent. One write is in
 * flight at a time. Further passes may overlap it, and the next write contains all their changes.
 * Used by the node's thread.
 *
 * <p>Only the end of a pass starts a write, so the partial changes of a failed step are never
 * written. A message is sent once the changes of its pass and of all earlier passes are durable.
 */
final class GroupCommit {
  /** The number of passes that may overlap one write, which bounds the withheld messages. */
  static final int OVERLAPS_MAX = 16;

  /** No further pass overlaps a write once this many bytes of changes wait. */
  static final int OVERLAP_BYTES_MAX = 1 << 20;

  /** Writes in the background. */
  interface Writer {
    /**
     * Makes changes durable and clears the buffer.
     *
     * @param durable must then run on the node's thread; it does not run if the write fails
     */
    void write(ChangeBuffer changes, long lifeMillis, Runnable durable);
  }

  private final Writer writer;
  private final ChangeBuffer open = new ChangeBuffer();
  private final ChangeBuffer inFlight = new ChangeBuffer();
  private boolean writing;
  private int overlaps;
  private long lifeMillis;
  private long lifeWritten;

  GroupCommit(Writer writer) {
    this.writer = writer;
  }

  /** Returns the changes that no write has taken yet. Steps append to this buffer. */
  ChangeBuffer changes() {
    return open;
  }

  /** Records an incarnation that the next write must contain. */
  void startLife(long startMillis) {
    lifeMillis = startMillis;
  }

  /** Records an incarnation that is already durable. */
  void startWrittenLife(long startMillis) {
    lifeMillis = startMillis;
    lifeWritten = startMillis;
  }

  boolean isWriting() {
    return writing;
  }

  /** Returns whether passes have overlapped the last write, and wait for {@link #endPass}. */
  boolean hasOverlapped() {
    return overlaps > 0;
  }

  /** Admits a pass during a write, unless a limit has been reached. */
  boolean tryOverlap(MessageSender sender) {
    if (!writing || overlaps == OVERLAPS_MAX || open.size() >= OVERLAP_BYTES_MAX) {
      return false;
    }
    if (overlaps++ == 0) {
      sender.mark();
    }
    return true;
  }

  /** Ends a pass, and starts a write unless one is in flight or nothing has changed. */
  void endPass(MessageSender sender) {
    if (writing) {
      return;
    }
    overlaps = 0;
    if (open.isEmpty() && lifeMillis == lifeWritten) {
      sender.flush();
      return;
    }

    start(writer, sender, lifeMillis);
  }

  /** Ends a pass that overlaps no write, and gives its changes to another writer than the WAL. */
  void endPassWith(Writer other, MessageSender sender) {
    overlaps = 0;
    start(other, sender, lifeWritten);
  }

  private void start(Writer to, MessageSender sender, long life) {
    sender.withhold();
    writing = true;
    open.moveTo(inFlight);
    to.write(inFlight, life, () -> written(sender, life));
  }

  private void written(MessageSender sender, long life) {
    writing = false;
    lifeWritten = life;
    if (overlaps == 0) {
      sender.flush();
    } else {
      sender.flushMarked();
    }
  }
}
