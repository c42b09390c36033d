package dev.dedalus.quota;

import dev.dedalus.evaluate.SendGuard;
import java.util.Optional;

/**
 * Stalls the messages of library revision 5 at the storage quota. That revision has no flow
 * control, and one delivery can send more than the heap holds. Used by the node's thread.
 *
 * <p>A transaction with several messages waits while a quota is exceeded. One with a single message
 * may also use a reserve beyond the quota. It usually replaces the message that it has received, so
 * refusing it would keep the outboxes from draining.
 *
 * <p>The usage can be measured only between steps. Until then, the estimates of the admitted
 * transactions count as used, so the node overshoots a limit by at most one transaction.
 */
public final class SendingQuota implements SendGuard {
  /** The memory between the quota and the heap space for rows. */
  static final long RESERVE_BYTES = 16L << 20;

  /** Measuring visits every relation, so it is due only after this many bytes. */
  static final long MEASURING_BYTES = 256 << 10;

  private long headroomBytes;
  private boolean isExceeded = true;
  private boolean isDiskOverfull = true;
  private long unmeasuredBytes;
  private boolean isMeasurementDue = true;

  /**
   * Records a measurement.
   *
   * @param memory empty if the usage is not known at present
   * @param exceeded whether the quota of the memory or of the disk is exceeded
   * @param diskOverfull whether the disk has no reserve left
   */
  public void update(Optional<Usage> memory, boolean exceeded, boolean diskOverfull) {
    isExceeded = exceeded;
    isDiskOverfull = diskOverfull;
    memory.ifPresent(usage -> {
      headroomBytes = usage.headroomBytes();
      unmeasuredBytes = 0;
      isMeasurementDue = false;
    });
  }

  /** Whether the node should measure its usage before its next step. */
  public boolean isMeasurementDue() {
    return isMeasurementDue;
  }

  @Override
  public boolean tryAdmit(long messages, long bytes) {
    long leftBytes = headroomBytes - unmeasuredBytes;
    boolean hasRoom =
        messages > 1
            ? (!isExceeded && leftBytes > 0)
            : (!isDiskOverfull && leftBytes + RESERVE_BYTES > 0);
    if (hasRoom) {
      unmeasuredBytes += bytes;
    }
    // The estimates are high, so a measurement may find room for a refused transaction.
    isMeasurementDue |= !hasRoom || unmeasuredBytes >= MEASURING_BYTES;
    return hasRoom;
  }
}
