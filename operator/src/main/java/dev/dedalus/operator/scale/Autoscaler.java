package dev.dedalus.operator.scale;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Chooses the throughput for which autoscaled protocols are planned. It samples a protocol's pods
 * on a background thread when it is asked and the last sample is at least {@link #EVERY} old, and
 * remembers the latest {@value #KEPT_MAX} protocols.
 */
public final class Autoscaler {
  /** From one look at the pods of a protocol to the next. */
  public static final Duration EVERY = Duration.ofSeconds(15);

  /** The number of failed samples in a row that cause a warning. They take five minutes. */
  static final int FAILED_SAMPLES_MAX = 20;

  private static final int KEPT_MAX = 1_000;

  private final Executor threads;
  private final InstantSource clock;
  private final Meters meters;
  private volatile Consumer<ResourceID> listener = protocol -> {};
  private final Map<ResourceID, Scale> scales = new LinkedHashMap<>(16, 0.75f, true);

  /** Says what the pods of one protocol use. For one thread at a time. */
  @FunctionalInterface
  public interface Meter {
    /** What they have used since the last call; empty if that cannot be said. */
    Optional<PodLoad> look(KubernetesClient client);
  }

  /** Makes a meter for each protocol. */
  @FunctionalInterface
  public interface Meters {
    /** That of a protocol. */
    Meter of(ResourceID protocol);
  }

  /**
   * What to plan for.
   *
   * @param throughput requests per second; 0: as few pods as there may be
   * @param why the end of a sentence, with what was seen
   * @param lacksSamples set once after every {@link #FAILED_SAMPLES_MAX} failed samples in a row
   */
  public record Decision(double throughput, String why, boolean lacksSamples) {}

  private static final class Scale {
    private final Meter meter;
    private final DemandEstimator demand = new DemandEstimator();
    private Instant looked = Instant.MIN;
    private boolean isLooking;
    private int failedSamples;
    private String why = "";

    Scale(Meter meter) {
      this.meter = meter;
    }
  }

  /**
   * Creates an autoscaler without samples.
   *
   * @param threads may refuse work: the next question brings it again
   */
  public Autoscaler(Executor threads, InstantSource clock, Meters meters) {
    this.threads = threads;
    this.clock = clock;
    this.meters = meters;
  }

  /** Who is told for which protocol something else is to be planned for. */
  public void listen(Consumer<ResourceID> told) {
    listener = told;
  }

  /**
   * Decides for a protocol whose pods are all ready.
   *
   * @param predicted throughput of its plan
   * @param planned that for which the plan was made
   */
  public synchronized Decision decide(
      KubernetesClient client, ResourceID protocol, double predicted, double planned) {
    Scale scale = scales.computeIfAbsent(protocol, name -> new Scale(meters.of(name)));
    if (scales.size() > KEPT_MAX) {
      scales.remove(scales.keySet().iterator().next());
    }
    if (!scale.isLooking && !clock.instant().isBefore(scale.looked.plus(EVERY))) {
      try {
        threads.execute(() -> {
          if (look(client, scale, predicted, planned)) {
            listener.accept(protocol);
          }
        });
        scale.isLooking = true;
      } catch (RejectedExecutionException full) {
        return new Decision(planned, "", false);
      }
    }
    boolean lacksSamples = scale.failedSamples >= FAILED_SAMPLES_MAX;
    if (lacksSamples) {
      scale.failedSamples = 0;
    }
    return new Decision(scale.demand.next(planned), scale.why, lacksSamples);
  }

  /** Looks at the pods; whether something else is to be planned for now. */
  private boolean look(KubernetesClient client, Scale scale, double predicted, double planned) {
    Optional<PodLoad> load;
    try {
      load = scale.meter.look(client);
    } catch (RuntimeException unreachable) {
      load = Optional.empty();
    }
    synchronized (this) {
      scale.isLooking = false;
      scale.looked = clock.instant();
      scale.failedSamples = load.isEmpty() ? scale.failedSamples + 1 : 0;
      if (load.isEmpty()) {
        return false;
      }
      scale.demand.add(scale.looked, predicted, load.get());
      scale.why = why(load.get());
      return scale.demand.next(planned) != planned;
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
