package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.BlobPool;
import dev.dedalus.engine.storage.Capacity;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.WorkMeter;
import dev.dedalus.process.MemoryBudget;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Measures the heap space of a node's rows, and releases the capacity that they no longer need. */
public final class NodeMemory {

  /** The space for a row in the lists of changes, when one step loads or deletes all rows. */
  private static final long LISTED_ROW_BYTES = 12;

  /** The space for a derived row that names a row to delete, as in {@code until stale(key)}. */
  private static final long DELETION_ROW_BYTES = 44;

  /** The gaps that the small tables of all shards may have together. */
  private static final long GAP_BYTES_MAX = MemoryBudget.PROCESS.quotaBytes() / 16;

  /** Most derived rows are transient, so that this many leave as much capacity as one deletion. */
  private static final int DERIVED_PER_DELETED = 8;

  private final BlobPool blobs;
  private final List<MemoryOwner> owners = new ArrayList<>();

  /** The owners that can hold rows between steps. Most relations of a program cannot. */
  private final List<MemoryOwner> lasting = new ArrayList<>();

  /** The relations into which recovery loads rows in place. They are not in {@link #lasting}. */
  private final List<CountedRelation> preloaded = new ArrayList<>();

  private List<NodeMemory> sharing = List.of(this);
  private final List<RowCompactor> compactors = new ArrayList<>();

  /** The tables of the owners in {@link #lasting}. */
  private final Map<MemoryOwner, Table> tables = new LinkedHashMap<>();

  private boolean compacting;
  private long gapBytes;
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

  void addCompactor(RowCompactor compactor) {
    compactors.add(compactor);
  }

  /** Makes the gaps in an owner's table count while they are many. */
  void countGaps(MemoryOwner owner, Table table) {
    tables.put(owner, table);
  }

  /** Declares that recovery loads a relation in place, so that its rows never exist twice. */
  public void markPreloaded(CountedRelation relation) {
    lasting.remove(relation);
    tables.remove(relation);
    preloaded.add(relation);
  }

  /** Returns the heap space of all rows, indexes and blobs, without spare capacity. */
  public long usedBytes() {
    long bytes = blobs.usedBytes();
    for (MemoryOwner owner : owners) {
      bytes += owner.usedBytes();
    }
    return bytes;
  }

  /** Returns the heap space of the values, without visiting the relations. */
  long blobBytes() {
    return blobs.usedBytes();
  }

  int blobLength(int handle) {
    return blobs.length(handle);
  }

  /** Returns the size of the values in all retained rows, as if no rows shared a value. */
  long valueBytes() {
    long bytes = 0;
    for (MemoryOwner owner : owners) {
      bytes += owner instanceof CountedRelation rows ? rows.blobBytes() : 0;
    }
    return bytes;
  }

  /** Returns the visits of one pass over all rows and values; see {@link WorkMeter}. */
  long dataSize() {
    long rows = 0;
    for (MemoryOwner owner : owners) {
      rows +=
          switch (owner) {
            case CountedRelation counted -> counted.table.size();
            case TransientRelation brief -> brief.table.size();
            case RecursiveRelation working -> working.table.size();
            case CogroupOperator cogroups -> cogroups.rows().carried();
            default -> 0;
          };
    }
    return rows + Math.max(blobs.blockBytes(), valueBytes()) / WorkMeter.BYTES_PER_VISIT;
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
   * capacity, during recovery, and in a step that deletes them. Call this between steps.
   */
  public long peakBytes() {
    long used = blobs.usedBytes();
    long allocated = blobs.allocatedBytes();
    long rows = 0;
    long rowsMax = 0;
    for (CountedRelation relation : preloaded) {
      used += relation.usedBytes();
      allocated += relation.allocatedBytes();
      rows += relation.table.size();
      rowsMax = Math.max(rowsMax, relation.table.size());
    }
    // Some spare capacity always counts, so that the first deletions lower the estimate.
    long usual = used + (used + blobs.blockBytes()) / 16;
    return Math.max(usual, allocated) + forOneStep(rows, rowsMax, used) + peakOfOtherRows();
  }

  /**
   * Returns about what a relation adds to {@link #peakBytes()}, or empty unless it is preloaded.
   */
  public OptionalLong peakBytes(CountedRelation relation) {
    long used = relation.usedBytes();
    long rows = relation.table.size();
    return preloaded.contains(relation)
        ? OptionalLong.of(used + used / 16 + forOneStep(rows, rows, used))
        : OptionalLong.empty();
  }

  /** The margin between the quota and the heap covers a part of what only one step needs. */
  private static long forOneStep(long rows, long rowsMax, long usedBytes) {
    return Math.max(0, LISTED_ROW_BYTES * rows + DELETION_ROW_BYTES * rowsMax - usedBytes / 8);
  }

  /** These rows may be in arrays that double, or exist twice during recovery. */
  private long peakOfOtherRows() {
    long rows = 0;
    long largest = 0;
    for (MemoryOwner owner : lasting) {
      long bytes = owner.usedBytes();
      rows += bytes;
      largest = Math.max(largest, bytes);
    }
    long gaps = 0;
    for (Map.Entry<MemoryOwner, Table> owned : tables.entrySet()) {
      if (owned.getValue().isSparse()) {
        gaps += owned.getValue().gapBytes(owned.getKey().usedBytes());
      }
    }
    return 2 * rows + largest + gaps;
  }

  /**
   * Releases excessive capacity after a step, if enough has changed to pay for looking at every
   * operator.
   *
   * @param derived the number of rows that the step derived
   * @param deleted the number of rows that it deleted from tables
   */
  public void endStep(long derived, long deleted) {
    long changes = derived + deleted;
    changesSinceTrim +=
        changes >= Capacity.RETAINED ? changes : deleted + derived / DERIVED_PER_DELETED;
    if (compacting || changesSinceTrim >= Capacity.RETAINED) {
      compact();
    }
    if (changesSinceTrim >= Capacity.RETAINED) {
      changesSinceTrim = 0;
      // Only a large step can have left a transient relation with excessive capacity.
      if (changes >= Capacity.RETAINED) {
        owners.forEach(MemoryOwner::trim);
      } else {
        trim();
      }
    }
  }

  /** Closes some gaps of sparse tables, between steps. The following steps close the others. */
  public void compact() {
    gapBytes = 0;
    for (int i = 0; i < compactors.size(); i++) {
      gapBytes += compactors.get(i).gapBytes();
    }
    long ofProcess = 0;
    for (int i = 0; i < sharing.size(); i++) {
      ofProcess += sharing.get(i).gapBytes;
    }
    compacting = false;
    for (int i = 0; i < compactors.size() && !compacting; i++) {
      compacting = compactors.get(i).advance(ofProcess > GAP_BYTES_MAX);
    }
  }

  /** Closes all gaps of sparse tables. */
  public void compactFully() {
    do {
      compact();
    } while (compacting);
  }

  /** Releases the excessive capacity of the relations that hold rows between steps. */
  public void trim() {
    lasting.forEach(MemoryOwner::trim);
    preloaded.forEach(MemoryOwner::trim);
  }
}
