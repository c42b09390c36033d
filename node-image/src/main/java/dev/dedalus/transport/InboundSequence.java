package dev.dedalus.transport;

import dev.dedalus.frame.MalformedFrameException;

/**
 * The receiver's half of a channel: the sequence number of the next expected message. This number
 * is the only state needed to discard duplicates. Used by one thread.
 */
final class InboundSequence {
  private long generation;
  private long received;
  private long taken;
  private long confirmed;
  private long bytesUnconfirmed;

  /**
   * Opens a new generation or resumes the current one. On resumption, messages that were received
   * but not consumed arrive again and are skipped.
   *
   * @return false if a later generation is open
   */
  boolean open(long opened) {
    if (opened < generation) {
      return false;
    }
    if (opened > generation) {
      reset();
      generation = opened;
    }
    return true;
  }

  /** Forgets all received messages, because the channel belongs to a new incarnation. */
  void reset() {
    generation = 0;
    received = 0;
    taken = 0;
    confirmed = 0;
    bytesUnconfirmed = 0;
  }

  /**
   * Records a batch as received.
   *
   * @return how many of its leading messages are duplicates
   * @throws MalformedFrameException if earlier messages are missing
   */
  int receive(Batch batch) throws MalformedFrameException {
    int before = before(batch);
    received = Math.max(received, batch.last());
    bytesUnconfirmed += batch.bytes();
    return before;
  }

  /**
   * Counts the leading messages of a batch that are duplicates.
   *
   * @throws MalformedFrameException if earlier messages are missing
   */
  int before(Batch batch) throws MalformedFrameException {
    if (batch.first() > received + 1) {
      throw new MalformedFrameException(
          "message " + batch.first() + " comes after message " + received);
    }
    return (int) Math.min(batch.count(), received + 1 - batch.first());
  }

  /** Marks all received messages as consumed. */
  void take() {
    taken = received;
  }

  /** The sequence number of the last consumed message. */
  long taken() {
    return taken;
  }

  /** Whether a consumed message is still unacknowledged. */
  boolean isConfirmDue() {
    return taken > confirmed;
  }

  /** Whether all received messages are acknowledged. */
  boolean isSettled() {
    return confirmed == received;
  }

  /** The bytes of the batches received since the last {@link #confirm}. */
  long bytesUnconfirmed() {
    return bytesUnconfirmed;
  }

  /** Makes the last acknowledgement due again, because it may have been lost. */
  void confirmAgain() {
    confirmed = 0;
  }

  /** Acknowledges all consumed messages. */
  Ack confirm() {
    bytesUnconfirmed = 0;
    return confirmWithBatch();
  }

  /**
   * Whether an acknowledgement is due and may travel with a batch. The peer may have stopped
   * reading batches, so one that frees much of its window takes the channel's own connection.
   */
  boolean mayConfirmWithBatch() {
    return isConfirmDue() && bytesUnconfirmed < NetworkSettings.CONFIRM_BYTES;
  }

  /** Like {@link #confirm}, for an acknowledgement that travels with a batch. */
  Ack confirmWithBatch() {
    confirmed = taken;
    return new Ack(generation, taken);
  }
}
