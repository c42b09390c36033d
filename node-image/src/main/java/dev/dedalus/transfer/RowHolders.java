package dev.dedalus.transfer;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.dedalus.frame.WireInput;
import dev.dedalus.wal.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.util.SplittableRandom;

/**
 * Records which source nodes hold which rows, so that merging a deletion needs no scan of the bulk
 * copy. It stores only hashes, and spills them to the node's volume beyond a limit, because the
 * node's own rows may fill the memory quota.
 */
final class RowHolders implements Closeable {
  /** The limit of the hashes in memory, which is enough for about 200,000. */
  static final int MEMORY_BYTES_MAX = 4 * 1024 * 1024;

  /** With this prefix, the file is deleted when the transfer ends or is repeated. */
  static final String FILE = ReceivedFile.PREFIX + "holders";

  /** In place of a source, selects the number of a converted row's origins. */
  private static final long ALL_ORIGINS = -1;

  /** Seeded randomly, so that a client cannot choose rows that collide. */
  private final Hasher64 first = Hashing.xxh3_64(new SplittableRandom().nextLong());

  private final Hasher64 second = Hashing.xxh3_64(new SplittableRandom().nextLong());
  private final HashCounts counts;

  RowHolders(Disk disk, int memoryBytesMax) {
    counts = new HashCounts(disk, FILE, memoryBytesMax);
  }

  /** Records that a source has gained or lost a row. Repeating a change has no effect. */
  void set(int source, int relation, WireInput row, boolean isHeld) throws IOException {
    var _ = put(source, relation, row, isHeld ? 1 : 0);
  }

  /** Returns whether any of the first sources holds a row. */
  boolean isHeld(int sources, int relation, WireInput row) throws IOException {
    for (int source = 0; source < sources; source++) {
      if (get(source, relation, row) != 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * Like {@link #set}, for a row before its many-to-one conversion.
   *
   * @param sourceRelation the relation's index in the source's header
   * @return whether this is a change, which {@link #countOrigin} must then count
   */
  boolean setOrigin(int source, int sourceRelation, int relation, WireInput origin, boolean isHeld)
      throws IOException {
    int count = isHeld ? 1 : 0;
    return put(((sourceRelation + 1L) << Integer.SIZE) + source, relation, origin, count) != count;
  }

  /** Counts an origin of a converted row, and returns whether it is the first or was the last. */
  boolean countOrigin(int relation, WireInput row, boolean isHeld) throws IOException {
    int count = get(ALL_ORIGINS, relation, row) + (isHeld ? 1 : -1);
    return put(ALL_ORIGINS, relation, row, count) == 0 || count == 0;
  }

  private int get(long holder, int relation, WireInput row) throws IOException {
    return counts.get(
        hash(first, holder, relation, row), (int) hash(second, holder, relation, row));
  }

  private int put(long holder, int relation, WireInput row, int count) throws IOException {
    return counts.put(
        hash(first, holder, relation, row), (int) hash(second, holder, relation, row), count);
  }

  private static long hash(Hasher64 hasher, long holder, int relation, WireInput row) {
    long bytes = hasher.hashBytesToLong(row.array(), row.position(), row.left());
    return hasher.hashLongLongLongToLong(bytes, holder, relation);
  }

  @Override
  public void close() throws IOException {
    counts.close();
  }
}
