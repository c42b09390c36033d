package dev.dedalus.operator.scale;

import dev.dedalus.operator.poll.MetricsSample;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Chooses the throughput for which autoscaled protocols are planned. It remembers the latest
 * {@value #KEPT_MAX} protocols.
 */
public final class Autoscaler {
  /** The time between two samples of a protocol. */
  public static final Duration EVERY = Duration.ofSeconds(15);

  /** The number of failed samples in a row that cause a warning. They take five minutes. */
  static final int FAILED_SAMPLES_MAX = 20;

  private static final int KEPT_MAX = 1_000;

  private final InstantSource clock;
  private final Supplier<Meter> meters;
  private final Map<ResourceID, Scale> scales = new LinkedHashMap<>(16, 0.75f, true);

  /** Says what the pods of one protocol use. For one thread at a time. */
  @FunctionalInterface
  public interface Meter {
    /** What they have used since the last call; empty if that cannot be said. */
    Optional<PodLoad> look(MetricsSample sample);
  }

  /**
   * What to plan for.
   *
   * @param throughput requests per second; 0: as few pods as there may be
   * @param why a clause that describes the measured load
   * @param lacksSamples set once after every {@link #FAILED_SAMPLES_MAX} failed samples in a row
   */
  public record Decision(double throughput, String why, boolean lacksSamples) {}

  private static final class Scale {
    private final Meter meter;
    private final DemandEstimator demand = new DemandEstimator();
    private Instant sampled = Instant.MIN;
    private int failedSamples;
    private String why = "";

    Scale(Meter meter) {
      this.meter = meter;
    }
  }

  /** Creates an autoscaler that takes one meter for each protocol. */
  public Autoscaler(InstantSource clock, Supplier<Meter> meters) {
    this.clock = clock;
    this.meters = meters;
  }

  /**
   * Decides for a protocol whose pods are all ready.
   *
   * @param sample the latest one, which counts only once
   * @param predicted throughput of its plan
   * @param planned that for which the plan was made
   */
  public synchronized Decision decide(
      ResourceID protocol, Optional<MetricsSample> sample, double predicted, double planned) {
    Scale scale = scales.computeIfAbsent(protocol, _ -> new Scale(meters.get()));
    if (scales.size() > KEPT_MAX) {
      scales.remove(scales.keySet().iterator().next());
    }
    sample
        .filter(one -> !one.time().equals(scale.sampled))
        .ifPresent(one -> add(scale, one, predicted));
    boolean lacksSamples = scale.failedSamples >= FAILED_SAMPLES_MAX;
    if (lacksSamples) {
      scale.failedSamples = 0;
    }
    return new Decision(scale.demand.next(planned), scale.why, lacksSamples);
  }

  private void add(Scale scale, MetricsSample sample, double predicted) {
    Optional<PodLoad> load = scale.meter.look(sample);
    scale.sampled = sample.time();
    scale.failedSamples = load.isEmpty() ? scale.failedSamples + 1 : 0;
    if (load.isPresent()) {
      scale.demand.add(clock.instant(), predicted, load.get());
      scale.why = why(load.get());
    }
  }

  private static String why(PodLoad load) {
    return String.format(
        Locale.ROOT,
        "%s used %.0f %% of its available CPU at %,.0f replies/s%s",
        load.busiest(),
        load.share() * 100,
        load.repliesPerSecond(),
        load.overloaded() ? ", and not all requests were answered" : "");
  }
}
