package dev.dedalus.health;

import dev.dedalus.placement.Shard;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Counts a sample of requests by the range of their key. The ranges are the shards of the largest
 * possible split, so the counts show in advance how any split would divide the load. One thread
 * counts, and any thread reads.
 */
public final class KeyRangeSamples {
  /** The mean distance between two samples. A plan with one shard has no other need for a hash. */
  static final int PERIOD = 16;

  private final List<SingleWriterCounter> counts =
      Stream.generate(SingleWriterCounter::new).limit(Shard.COUNT_MAX).toList();

  /** A fixed distance could keep missing a key of a client that cycles through its keys. */
  private final SplittableRandom distances = new SplittableRandom(0);

  private int untilSample = 1;

  /** Advances by one request, and returns whether that request belongs to the sample. */
  public boolean advance() {
    if (--untilSample > 0) {
      return false;
    }
    untilSample = distances.nextInt(1, 2 * PERIOD);
    return true;
  }

  /** Counts a sampled request by the slot of its key. */
  public void add(int slot) {
    counts.get(Shard.ofSlot(slot, Shard.COUNT_MAX).index()).increment();
  }

  /** Registers one counter for each range. */
  public void register(MeterRegistry registry) {
    for (int range = 0; range < counts.size(); range++) {
      Metric.ROUTER_KEY_SAMPLES.count(
          registry, counts.get(range), "range", Integer.toString(range));
    }
  }
}
