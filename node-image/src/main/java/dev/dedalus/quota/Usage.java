package dev.dedalus.quota;

import dev.dedalus.process.MemoryBudget;

/**
 * A node's use of one resource. The limit leaves enough of the resource to compact, copy and
 * recover a state of that size.
 */
public record Usage(long usedBytes, long limitBytes) {
  /** The heap that a node needs without any state, including its buffers. */
  static final long BASE_HEAP_BYTES = 16L * 1024 * 1024;

  /** The disk space for three segments. */
  private static final long BASE_DISK_BYTES = 50_000_000;

  /** A compaction needs the old snapshot, the new one, the segments, and their sorted copies. */
  private static final int DISK_COPIES = 4;

  /**
   * Returns the usage of the heap.
   *
   * @param peakBytes the most memory that the state needs, also while it grows or is recovered
   */
  public static Usage ofMemory(long peakBytes, long heapBytes) {
    return new Usage(peakBytes, MemoryBudget.quotaBytes(heapBytes));
  }

  /**
   * Returns the usage of the disk.
   *
   * @param durableBytes the size of a snapshot of the state
   * @param capacityBytes the size of the node's files plus the free space
   */
  public static Usage ofDisk(long durableBytes, long capacityBytes) {
    return new Usage(durableBytes, Math.max(0, capacityBytes - BASE_DISK_BYTES) / DISK_COPIES);
  }

  /** Returns how much more the node may use; negative above the limit. */
  long headroomBytes() {
    return limitBytes - usedBytes;
  }
}
