package dev.dedalus.courier;

import dev.dedalus.semantics.contract.ToRouter.Letter;

/**
 * The quota that stored messages use, including their views and indexes. A leader reports their
 * encoded size plus {@link #REPORTED_OVERHEAD} for each.
 */
public final class LetterMemory {
  /** What a message in an outbox takes besides its fields, as in {@code lib/raft/parking.ded}. */
  public static final long PENDING_OVERHEAD = 1_024;

  /** The same for a parked message. */
  public static final long PARKED_OVERHEAD = 2 * PENDING_OVERHEAD;

  static final long REPORTED_OVERHEAD = 256;

  private LetterMemory() {}

  /** Returns the memory that a letter of a mail takes if its receiver parks it. */
  static long ifParked(Letter letter) {
    return PARKED_OVERHEAD + letter.fields().array().length;
  }

  /** Returns the most memory that the messages of an allowance take if they are all parked. */
  static long ifParked(long allowanceBytes) {
    return allowanceBytes * (PARKED_OVERHEAD / PENDING_OVERHEAD);
  }

  static long ofOutbox(ShardStatus status) {
    return outbox(status, PENDING_OVERHEAD);
  }

  static long ofOutboxIfParked(ShardStatus status) {
    return outbox(status, PARKED_OVERHEAD);
  }

  static long ofParked(ShardStatus status) {
    return status.flow().parkedBytes()
        + parkedCount(status) * (PARKED_OVERHEAD - REPORTED_OVERHEAD);
  }

  private static long outbox(ShardStatus status, long overhead) {
    long count = status.messages() - parkedCount(status);
    return status.flow().outboxBytes() + count * (overhead - REPORTED_OVERHEAD);
  }

  private static long parkedCount(ShardStatus status) {
    return status.flow().parked().values().stream().mapToLong(Long::longValue).sum();
  }
}
