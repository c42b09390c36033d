package dev.dedalus.operator.scale;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.placement.Shard;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The routers' samples of requests, counted in the 64 ranges of keys that shards can own. */
final class KeyRanges {
  private static final String METRIC = "dedalus_router_key_samples_total";

  private final double[] counts;

  private KeyRanges(double[] counts) {
    this.counts = counts;
  }

  /** Returns the sum over some routers; empty unless all of them export the metric. */
  static Optional<KeyRanges> of(List<MetricsText> routers) {
    double[] counts = new double[Shard.COUNT_MAX];
    for (MetricsText page : routers) {
      Map<String, Double> samples = page.sums(METRIC, "range");
      if (samples.isEmpty()) {
        return Optional.empty();
      }
      for (int range = 0; range < counts.length; range++) {
        counts[range] += samples.getOrDefault(Integer.toString(range), 0.0);
      }
    }
    return Optional.of(new KeyRanges(counts));
  }

  KeyRanges since(KeyRanges earlier) {
    double[] added = new double[counts.length];
    Arrays.setAll(added, range -> counts[range] - earlier.counts[range]);
    return new KeyRanges(added);
  }

  /** Returns the busiest partition's share of the requests, or 0 if there are no samples. */
  double hottestShare(int shards, int partitions) {
    double[] sums = new double[partitions];
    for (int range = 0; range < counts.length; range++) {
      sums[new Shard(range * shards / counts.length, shards).partition(partitions)] +=
          counts[range];
    }
    return Arrays.stream(sums).max().orElseThrow() / Math.max(1, Arrays.stream(sums).sum());
  }
}
