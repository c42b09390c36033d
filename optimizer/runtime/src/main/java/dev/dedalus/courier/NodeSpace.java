package dev.dedalus.courier;

/** The space that the nodes of a service have left, as far as a router knows. */
public interface NodeSpace {
  /** For nodes without a storage quota. */
  NodeSpace UNLIMITED = shard -> new Report(shard, 1, 1L << 40, Long.MAX_VALUE, 0);

  /**
   * The state of the fullest node that hosts a shard.
   *
   * @param firstShard the first of the {@code shards} that share the node
   * @param freeBytes up to the quota plus its reserve; negative beyond that
   * @param number reflects all entries that were applied while {@code nextNumber} was at most this
   */
  record Report(int firstShard, int shards, long freeBytes, long number, long nextNumber) {}

  /** Returns the latest report. */
  Report report(int shard);

  /** Asks for the next report before its time. */
  default void refresh(int shard) {}

  /** Returns the size of the reserve, which only messages and timers may use. */
  default long reserveBytes() {
    return 16L << 20;
  }
}
