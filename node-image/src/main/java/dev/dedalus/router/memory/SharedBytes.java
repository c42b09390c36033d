package dev.dedalus.router.memory;

/**
 * A limit in bytes that shards share. One of several shards may take only as much as it leaves
 * free, so a stalled shard leaves half to the others. Admission ignores the size of a request, so
 * that small requests cannot starve a large one. The last request can therefore exceed the limit.
 */
public final class SharedBytes {
  private final long bytesMax;
  private final long[] byShard;
  private long used;

  public SharedBytes(long bytesMax, int shards) {
    this.bytesMax = bytesMax;
    this.byShard = new long[shards];
  }

  /** Returns whether a shard may add a request. */
  public boolean hasSpace(int shard) {
    return (byShard.length == 1 ? 0 : byShard[shard]) < bytesMax - used;
  }

  /** Changes a shard's use by a positive or negative amount. */
  public void add(int shard, long bytes) {
    byShard[shard] += bytes;
    used += bytes;
  }

  long used() {
    return used;
  }
}
