package dev.dedalus.process;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Divides the memory of a node among everything that grows with the load (docs/operate/memory.md).
 * Routers share only the part outside the heap.
 *
 * @param memoryBytes the memory of the container or host
 * @param heapBytes the heap without one survivor space, as {@link Runtime#maxMemory} reports it
 */
public record MemoryBudget(long memoryBytes, long heapBytes) {
  private static final long MIB = 1L << 20;

  /** The JVM's needs outside the heap: classes, compiled code, the compilers and threads. */
  static final long JVM_BYTES = 96 * MIB;

  /** The heap of a node without rows: its plan, its operators and its small buffers. */
  static final long PROGRAM_BYTES = 24 * MIB;

  /** Two copies of the largest message, while it is decoded or encoded. */
  static final long CODEC_BYTES = 8 * MIB;

  /** The share of a container that dist/images/node.args gives to the heap. */
  private static final int HEAP_PERCENT = 70;

  /** The heap consists of so many survivor spaces: ten in its young eighth. */
  private static final int SURVIVOR_SHARE = 80;

  private static final long POD_STEP_BYTES = 128 * MIB;

  /** In a smaller container, the JVM gives the heap only half of the memory. */
  private static final long SMALL_POD_BYTES = 250 * MIB;

  /** The budget of this process. */
  public static final MemoryBudget PROCESS =
      new MemoryBudget(
          ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
              ? system.getTotalMemorySize()
              : Long.MAX_VALUE,
          Runtime.getRuntime().maxMemory());

  /** Returns the budget in a container of the node image. */
  public static MemoryBudget ofPod(long memoryBytes) {
    long heap = memoryBytes < SMALL_POD_BYTES ? memoryBytes / 2 : memoryBytes / 100 * HEAP_PERCENT;
    return new MemoryBudget(memoryBytes, heap - heap / SURVIVOR_SHARE);
  }

  /** Returns the smallest pod, in steps of 128 MiB, whose storage quota admits a state. */
  public static MemoryBudget ofPodFor(long stateBytes) {
    return ofPod(
        Math.max(2, Math.ceilDiv(podBytesMin(stateBytes), POD_STEP_BYTES)) * POD_STEP_BYTES);
  }

  /** Returns the smallest memory limit, in whole MiB, whose storage quota admits a state. */
  public static long podBytesMin(long stateBytes) {
    long bytes = (stateBytes / MIB + 1) * MIB;
    while (ofPod(bytes).quotaBytes() < stateBytes) {
      bytes += MIB;
    }
    return bytes;
  }

  /** Returns the limit of the storage quota for a heap. */
  public static long quotaBytes(long heapBytes) {
    return Math.max(0, heapBytes / 100 * 80 - 16 * MIB);
  }

  /** Returns the limit of the storage quota, which is a part of {@link #rowBytes}. */
  public long quotaBytes() {
    return quotaBytes(heapBytes);
  }

  /** Returns the heap space for all rows and values, including a protocol's log and answers. */
  public long rowBytes() {
    return rowBytes(heapBytes);
  }

  /** Returns {@link #rowBytes()} for a heap. */
  public static long rowBytes(long heapBytes) {
    return heapBytes / 5 * 4;
  }

  /** Returns the size of the queued arrivals at which a node stops reading. */
  public long arrivalBytes() {
    return heapBytes / 64;
  }

  /** Returns the size of the arrivals after which a step takes no more. */
  public long stepArrivalBytes() {
    return arrivalBytes() / 2;
  }

  /** Returns the size of the new values after which a step applies no further request. */
  long stepValueBytes() {
    return stepValueBytes(heapBytes);
  }

  /** Returns {@link #stepValueBytes()} for a heap. */
  public static long stepValueBytes(long heapBytes) {
    return heapBytes / 64;
  }

  /**
   * Returns the size of the unacknowledged batches and held messages at which a node at a gate
   * stops running steps. Such a node runs no service, so it has the share of {@link
   * #stepValueBytes}.
   */
  public long gateBytes() {
    return Math.min(stepValueBytes(), 4 * MIB);
  }

  /** Returns the heap space of deferred messages at which a node stops running steps. */
  public long deferredBytes() {
    return heapBytes / 64;
  }

  /** Returns the size at which a buffer of WAL changes spills to the disk. */
  public long changeBytes() {
    return heapBytes / 128;
  }

  /** Returns the memory in which a compaction sorts. It needs as much again to grow and read. */
  public int sortBytes() {
    return (int) Math.clamp(heapBytes / 64, 2 * MIB, 32 * MIB);
  }

  /** Returns the deleted rows that recovery may hold, in the space of arrivals and messages. */
  public long recoveryBytes() {
    return arrivalBytes() + deferredBytes();
  }

  /**
   * Returns the limit on the encoded messages of all channels, from their step to their
   * acknowledgement. The rest of the space outside the heap is for incoming frames and sockets. The
   * JVM allows as much direct memory as heap.
   */
  public long outboxBytes() {
    long left = memoryBytes - reservedHeapBytes() - JVM_BYTES;
    return Math.max(16 * MIB, Math.min(heapBytes / 2, left / 4 * 3));
  }

  /** Returns the part of {@link #outboxBytes} that large messages fill before they are deferred. */
  public long windowBytes() {
    return outboxBytes() / 3 * 2;
  }

  /** Returns the whole heap, as {@code -Xmx} sets it. */
  public long reservedHeapBytes() {
    return heapBytes + heapBytes / (SURVIVOR_SHARE - 1);
  }
}
