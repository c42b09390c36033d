package dev.dedalus.engine.storage;

/**
 * Decides when to scan numbered entries for free numbers at their end. The scan takes time in
 * proportion to the highest number, so it is not repeated until much has changed.
 */
final class TrimSchedule {
  private int sizeAtTrim;
  private long removalsSinceTrim;

  void recordRemoval() {
    removalsSinceTrim++;
  }

  /** Whether to scan, if {@code size} of the numbers below {@code top} are in use. */
  boolean isDue(int top, int size) {
    return Capacity.isExcessive(top, size)
        && (size <= sizeAtTrim / 2 || removalsSinceTrim >= top / 2);
  }

  void recordTrim(int size) {
    sizeAtTrim = size;
    removalsSinceTrim = 0;
  }
}
