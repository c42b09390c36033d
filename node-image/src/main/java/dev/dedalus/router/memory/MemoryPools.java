package dev.dedalus.router.memory;

import dev.dedalus.health.SingleWriterCounter;
import java.util.List;
import java.util.function.LongSupplier;

/** The use of a {@link RouterMemory}. */
public final class MemoryPools {
  /** The objects of a request: its entry, session, requester and places in queues. */
  private static final int REQUEST_BYTES = 512;

  /** The session, the id and {@code low}, which a row has in addition to the client's fields. */
  private static final int PREFIX_BYTES = 32;

  private static final int SMALL_BYTES_MAX = 4096 - PREFIX_BYTES;

  /** A body up to this size is cheap to parse, and may turn out to be a small request. */
  private static final int CHEAP_BODY_BYTES = 32 * 1024;

  /**
   * Once the large bodies of a tick have taken both these bytes and this time, no more are parsed.
   */
  private static final int PARSED_BYTES_MIN = 8 << 20;

  private static final long PARSING_NANOS_MAX = 250_000_000;

  private final SharedBytes small;
  private final SharedBytes large;
  private final SharedBytes waiting;
  private final BufferPool bodies;
  private final BufferPool fragments;
  private final BufferPool unread;
  private final List<Usage> usage;
  private final long largeBytesMax;

  /** The large bodies that were parsed since the last tick. */
  private long parsedBytes;

  private long firstParsedNanos;

  /** The state of a pool, whose use any thread may read as of the last tick. */
  public record Usage(String pool, long bytesMax, SingleWriterCounter bytes) {
    private Usage(String pool, long bytesMax) {
      this(pool, bytesMax, new SingleWriterCounter());
    }
  }

  public MemoryPools(RouterMemory memory, int shards) {
    small = new SharedBytes(memory.smallRequestBytes(), shards);
    waiting = new SharedBytes(memory.waitingBytes(), 1);
    largeBytesMax = memory.largeRequestBytes();
    large = new SharedBytes(memory.largeRequestBytes(), shards);
    // The oldest bodies are closest to completion. Evicting them could let none complete.
    bodies = new BufferPool(memory.bodyBytes(), BufferPool.Victim.NEWEST);
    fragments = new BufferPool(memory.fragmentBytes(), BufferPool.Victim.OLDEST);
    unread = new BufferPool(memory.unreadBytes(), BufferPool.Victim.OLDEST);
    usage =
        List.of(
            new Usage("small", memory.smallRequestBytes()),
            new Usage("large", memory.largeRequestBytes()),
            new Usage("bodies", memory.bodyBytes()),
            new Usage("fragments", memory.fragmentBytes()),
            new Usage("unread", memory.unreadBytes()),
            new Usage("waiting", memory.waitingBytes()));
  }

  /** Returns whether there is space for a request whose encoded fields have this size. */
  public boolean fits(int shard, int fieldBytes) {
    return requests(fieldBytes).hasSpace(shard);
  }

  /**
   * Counts a body and returns true if it is worth parsing. Parsing a burst of bodies only to reject
   * them would keep the router's thread from small requests and from its peers for seconds. The
   * later bodies would meanwhile wait in the kernel, where no timeout applies.
   */
  public boolean tryParse(int bodyBytes, LongSupplier nanoClock) {
    if (bodyBytes <= CHEAP_BODY_BYTES) {
      return true;
    }
    if (Math.max(large.used(), parsedBytes) >= largeBytesMax) {
      return false;
    }
    if (parsedBytes == 0) {
      firstParsedNanos = nanoClock.getAsLong();
    } else if (parsedBytes >= PARSED_BYTES_MIN
        && nanoClock.getAsLong() - firstParsedNanos > PARSING_NANOS_MAX) {
      return false;
    }
    parsedBytes += bodyBytes;
    return true;
  }

  /** Charges a request. */
  public void acquire(int shard, int fieldBytes) {
    requests(fieldBytes).add(shard, cost(fieldBytes));
  }

  /** Undoes {@link #acquire}. */
  public void release(int shard, int fieldBytes) {
    requests(fieldBytes).add(shard, -cost(fieldBytes));
  }

  /** Charges a request that may wait, or returns false if there is no space. */
  public boolean tryAcquireWaiting(long bytes) {
    boolean fits = waiting.hasSpace(0);
    waiting.add(0, fits ? bytes : 0);
    return fits;
  }

  /** Undoes {@link #tryAcquireWaiting}. */
  public void releaseWaiting(long bytes) {
    waiting.add(0, -bytes);
  }

  private SharedBytes requests(int fieldBytes) {
    return fieldBytes <= SMALL_BYTES_MAX ? small : large;
  }

  /** The capacity of a row's buffer is a power of two. */
  private static long cost(int fieldBytes) {
    return REQUEST_BYTES + 2L * Integer.highestOneBit(fieldBytes + PREFIX_BYTES - 1);
  }

  /** Returns the pool of incomplete bodies and frames, whose eviction rejects their requests. */
  public BufferPool bodies() {
    return bodies;
  }

  /** Returns the pool of other unprocessed input, whose eviction closes the connection. */
  public BufferPool fragments() {
    return fragments;
  }

  /** Returns the pool of unsent output, whose eviction closes the connection. */
  public BufferPool unread() {
    return unread;
  }

  public List<Usage> usage() {
    return usage;
  }

  /** Advances the clock, and publishes the usage. */
  public void advance(long nowMillis) {
    parsedBytes = 0;
    bodies.advance(nowMillis);
    fragments.advance(nowMillis);
    unread.advance(nowMillis);
    long[] used = {
      small.used(), large.used(), bodies.used(), fragments.used(), unread.used(), waiting.used()
    };
    for (int i = 0; i < used.length; i++) {
      usage.get(i).bytes().set(used[i]);
    }
  }
}
