package dev.dedalus.wal;

import dev.dedalus.health.SingleWriterCounter;
import dev.dedalus.health.SingleWriterHistogram;

/** The counters of a WAL. The writer thread increments them. */
public final class WalCounters {
  /** The number of fsyncs that the node waited for. */
  public final SingleWriterCounter forces = new SingleWriterCounter();

  /** The number of bytes written before those fsyncs. */
  public final SingleWriterCounter bytes = new SingleWriterCounter();

  /** The total time spent on those writes and fsyncs. */
  public final SingleWriterCounter nanos = new SingleWriterCounter();

  /** The distribution of that time over the fsyncs. */
  public final SingleWriterHistogram latency = new SingleWriterHistogram();
}
