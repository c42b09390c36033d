package dev.dedalus.router.memory;

import dev.dedalus.health.SingleWriterCounter;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * A limit on the bytes that connections buffer for one purpose. A connection is charged for data
 * that exists, and reserves nothing. At the limit, the pool evicts a slow holder, or else one of at
 * least average size. Clients thus cannot lock others out by occupying the pool.
 */
public final class BufferPool {
  /** The time without progress after which a holder counts as slow. */
  static final long SLOW_MILLIS = 2_000;

  /** The end at which eviction starts if no holder is slow. */
  enum Victim {
    OLDEST,
    NEWEST
  }

  private final long bytesMax;
  private final Victim victim;
  private final SequencedSet<Holder> holders = new LinkedHashSet<>();
  private final SingleWriterCounter evictions = new SingleWriterCounter();
  private long used;
  private long usedByBlocked;
  private long nowMillis;

  BufferPool(long bytesMax, Victim victim) {
    this.bytesMax = bytesMax;
    this.victim = victim;
  }

  /** The account of one connection. */
  public final class Holder {
    private final Runnable evict;
    private final boolean blocked;
    private long bytes;
    private long sinceMillis;

    private Holder(Runnable evict, boolean blocked) {
      this.evict = evict;
      this.blocked = blocked;
    }

    /** Sets the number of buffered bytes. An increase can evict any holder, including this one. */
    public void hold(long total) {
      long more = total - bytes;
      if (more == 0) {
        return;
      }
      if (bytes == 0) {
        sinceMillis = nowMillis;
        holders.add(this);
      } else if (total == 0) {
        holders.remove(this);
      }
      bytes = total;
      used += more;
      usedByBlocked += blocked ? more : 0;
      while (more > 0 && used > bytesMax) {
        Holder slow = slowest();
        evict(slow != null ? slow : large());
      }
    }

    /** Restarts the time after which this holder counts as slow. */
    void progressed() {
      if (bytes > 0) {
        sinceMillis = nowMillis;
        holders.addLast(this);
      }
    }
  }

  /** Opens an account for data that waits for the client. The action must free the data. */
  public Holder holder(Runnable evict) {
    return new Holder(evict, false);
  }

  /** Opens an account for data that waits for the router, so that its client is never slow. */
  public Holder blockedHolder(Runnable evict) {
    return new Holder(evict, true);
  }

  /** Returns whether data that waits for clients fills more than half of the pool. */
  public boolean isCongested() {
    return used - usedByBlocked > bytesMax / 2;
  }

  /** Evicts all slow holders if the pool is congested. */
  public void relieve() {
    if (isCongested()) {
      for (Holder slow = slowest(); slow != null; slow = slowest()) {
        evict(slow);
      }
    }
  }

  public SingleWriterCounter evictions() {
    return evictions;
  }

  long used() {
    return used;
  }

  void advance(long now) {
    nowMillis = now;
  }

  private @Nullable Holder slowest() {
    for (Holder holder : holders) {
      if (!holder.blocked) {
        return nowMillis - holder.sinceMillis >= SLOW_MILLIS ? holder : null;
      }
    }
    return null;
  }

  private Holder large() {
    long average = used / holders.size();
    return (victim == Victim.OLDEST ? holders : holders.reversed())
        .stream().filter(holder -> holder.bytes >= average).findFirst().orElseThrow();
  }

  private void evict(Holder holder) {
    evictions.increment();
    holder.hold(0);
    holder.evict.run();
  }
}
