package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.BlobPool;
import dev.dedalus.engine.storage.Capacity;
import java.util.ArrayList;
import java.util.List;

/** Measures the heap space of a node's rows, and releases the capacity that they no longer need. */
public final class NodeMemory {

  private final BlobPool blobs;
  private final List<MemoryOwner> owners = new ArrayList<>();

  /** The owners that can hold rows between steps. Most relations of a program cannot. */
  private final List<MemoryOwner> lasting = new ArrayList<>();

  private List<NodeMemory> sharing = List.of(this);
  private long changesSinceTrim;

  public NodeMemory(BlobPool blobs) {
    this.blobs = blobs;
  }

  void add(MemoryOwner owner) {
    owners.add(owner);
    if (!(owner instanceof TransientRelation || owner instanceof TransientOutput)) {
      lasting.add(owner);
    }
  }

  /** Returns the heap space of all rows, indexes and blobs, without spare capacity. */
  public long usedBytes() {
    long bytes = blobs.usedBytes();
    for (MemoryOwner owner : owners) {
      bytes += owner.usedBytes();
    }
    return bytes;
  }

  /** Makes the heap limit of each shard's steps apply to the rows of all these shards together. */
  public static void shareHeap(List<NodeMemory> shards) {
    shards.forEach(shard -> shard.sharing = shards);
  }

  /** Returns the sum of {@link #usedBytes} over all shards of the process. */
  long processBytes() {
    long bytes = 0;
    for (NodeMemory shard : sharing) {
      bytes += shard.usedBytes();
    }
    return bytes;
  }

  /**
   * Returns an upper estimate of the heap space that the rows need at any time: with spare
   * capacity, while a table doubles, and during recovery. Like {@link #usedBytes}, it depends only
   * on the rows. Call this between steps.
   */
  public long peakBytes() {
    long rows = 0;
    long largest = 0;
    for (MemoryOwner owner : lasting) {
      long bytes = owner.usedBytes();
      rows += bytes;
      largest = Math.max(largest, bytes);
    }
    return blobs.usedBytes() * 5 / 4 + 2 * rows + largest;
  }

  /**
   * Releases excessive capacity after a step, if enough has changed to pay for looking at every
   * operator.
   *
   * @param changes the number of rows that the step derived or deleted
   */
  public void endStep(long changes) {
    changesSinceTrim += changes;
    if (changesSinceTrim >= Capacity.RETAINED) {
      changesSinceTrim = 0;
      owners.forEach(MemoryOwner::trim);
    }
  }
}
