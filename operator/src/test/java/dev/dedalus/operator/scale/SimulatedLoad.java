package dev.dedalus.operator.scale;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.admin.health.ProcessHealth;
import dev.dedalus.admin.health.Readiness;
import dev.dedalus.admin.watch.HealthReading;
import dev.dedalus.crds.resource.ProcessContainer;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.placement.Shard;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Produces the metrics of pods from a {@link ReferenceLoad}. Each partition and each router behaves
 * like the reference process at its own share of the requests. The busiest one limits the rate.
 */
public final class SimulatedLoad {
  private static final int RANGES = Shard.COUNT_MAX;

  /** The time until clients have moved connections to an added router. */
  private static final Duration RECONNECTED = Duration.ofMinutes(3);

  /** What a forwarded request costs its home, relative to an HTTP call. This is an assumption. */
  private static final double FORWARDED = 0.7;

  /** The requests per second that clients would send. */
  public volatile double demand;

  /** The reference run that nodes follow. */
  public volatile String run = "limited";

  /** The share of the requests that use one key. */
  public volatile double hotShare;

  /** Whether one partition does all the work although the requests have many keys. */
  public volatile boolean hasHiddenSkew;

  /** Whether all clients stay at the first router. */
  public volatile boolean hasOneConnection;

  /** Whether all requests have an idempotency key. */
  public volatile boolean isKeyed;

  /** The stored answers, in budgets of one node. From seven eighths on, requests get 507. */
  public volatile double answers;

  public volatile double timeoutsPerSecond;

  /** The stored data, in quotas of one node. */
  public volatile double data;

  public volatile Predicate<Pod> isSilent = _ -> false;

  private Map<String, Counters> processes = new HashMap<>();
  private volatile double served;

  private static final class Counters {
    final Instant start;
    final Map<String, Double> counters = new TreeMap<>();
    Instant read;

    Counters(Instant start) {
      this.start = start;
      this.read = start;
    }
  }

  /** The requests per second that were answered at the last reading. */
  public double served() {
    return served;
  }

  /** Advances the counters of all pods, and returns their readings. */
  public synchronized SortedMap<String, HealthReading> read(List<Pod> pods, Instant now) {
    Map<String, Counters> known = processes;
    processes =
        pods.stream()
            .map(pod -> pod.getMetadata().getUid())
            .collect(
                Collectors.toMap(uid -> uid, uid -> known.getOrDefault(uid, new Counters(now))));
    SortedMap<String, HealthReading> readings = new TreeMap<>();
    Collection<List<Pod>> plans =
        pods.stream()
            .collect(
                Collectors.groupingBy(
                    pod -> label(pod, ObjectLabels.MOVE), TreeMap::new, Collectors.toList()))
            .values();
    plans.forEach(ofPlan -> readPlan(ofPlan, now, readings));
    return readings;
  }

  private void readPlan(List<Pod> pods, Instant now, Map<String, HealthReading> readings) {
    int partitions =
        1
            + pods.stream()
                .filter(pod -> !isRouter(pod))
                .mapToInt(SimulatedLoad::ordinal)
                .max()
                .orElse(0);
    List<Pod> loaded = loadedRouters(pods, now);
    served =
        Math.min(
            demand, ReferenceLoad.sweep(run, "leader").getLast().replies() / share(0, partitions));
    List<Pod> homes = isKeyed ? initialRouters(pods) : loaded;
    double forwarded = 1.0 / homes.size() - 1.0 / loaded.size();
    double busiest = 1.0 / loaded.size() + FORWARDED * forwarded;
    loaded.forEach(router -> served = Math.min(served, capacity(router) / busiest));
    for (Pod pod : pods) {
      Map<String, Double> rates =
          isRouter(pod)
              ? routerRates(
                  loaded.contains(pod) ? served / loaded.size() : 0,
                  homes.contains(pod) ? served / homes.size() : 0,
                  answers / partitions)
              : ReferenceLoad.at(
                  run,
                  label(pod, ObjectLabels.INSTANCE).equals("0") ? "leader" : "follower",
                  served * share(ordinal(pod), partitions));
      HealthReading reading = advance(pod, rates, isRouter(pod) ? 0 : 1.0 / partitions, now);
      if (!isSilent.test(pod)) {
        readings.put(pod.getMetadata().getName(), reading);
      }
    }
  }

  private List<Pod> initialRouters(List<Pod> pods) {
    List<Pod> routers = pods.stream().filter(SimulatedLoad::isRouter).toList();
    Instant first =
        routers.stream().map(pod -> process(pod).start).min(Instant::compareTo).orElseThrow();
    return routers.stream().filter(pod -> process(pod).start.equals(first)).toList();
  }

  private List<Pod> loadedRouters(List<Pod> pods, Instant now) {
    List<Pod> initial = initialRouters(pods);
    return pods.stream()
        .filter(SimulatedLoad::isRouter)
        .filter(pod -> !hasOneConnection || ordinal(pod) == 0)
        .filter(pod -> initial.contains(pod) || now.isAfter(process(pod).start.plus(RECONNECTED)))
        .toList();
  }

  /** The hot key belongs to the first partition. */
  private double share(int partition, int partitions) {
    double hot = hasHiddenSkew ? 1 : hotShare;
    return (partition == 0 ? hot : 0) + (1 - hot) / partitions;
  }

  /** The rate at which the reference router reaches a pod's CPU limit. */
  private static double capacity(Pod router) {
    Quantity limit = ProcessContainer.of(router.getSpec()).getResources().getLimits().get("cpu");
    double cores = limit == null ? 1 : limit.getNumericalAmount().doubleValue();
    List<ReferenceLoad> rows = ReferenceLoad.sweep("unlimited", "router");
    for (int i = 1; i < rows.size(); i++) {
      ReferenceLoad low = rows.get(i - 1);
      ReferenceLoad high = rows.get(i);
      double cpu = low.rate(ReferenceLoad.CPU);
      if (high.rate(ReferenceLoad.CPU) >= cores) {
        double weight = (cores - cpu) / (high.rate(ReferenceLoad.CPU) - cpu);
        return low.replies() + weight * (high.replies() - low.replies());
      }
    }
    return Double.POSITIVE_INFINITY;
  }

  private Map<String, Double> routerRates(double received, double perSecond, double answerShare) {
    double calls = received + FORWARDED * Math.max(0, perSecond - received);
    Map<String, Double> rates = new TreeMap<>(ReferenceLoad.at("unlimited", "router", calls));
    rates.put("dedalus_client_requests_total{kind=\"http\"}", received);
    rates.put("dedalus_router_requests_sent_total", perSecond);
    rates.put(
        "dedalus_router_request_errors_total{kind=\"quota\"}", answerShare >= 0.875 ? received : 0);
    rates.put("dedalus_router_requests_replied_total", perSecond);
    rates.put("dedalus_router_requests_timed_out_total", timeoutsPerSecond);
    for (int range = 0; range < RANGES; range++) {
      rates.put(
          "dedalus_router_key_samples_total{range=\"" + range + "\"}",
          perSecond / 16 * ((range == 0 ? hotShare : 0) + (1 - hotShare) / RANGES));
    }
    return rates;
  }

  private HealthReading advance(Pod pod, Map<String, Double> rates, double share, Instant now) {
    Counters process = process(pod);
    double seconds = Duration.between(process.read, now).toMillis() / 1e3;
    process.read = now;
    rates.forEach((metric, rate) -> process.counters.merge(metric, rate * seconds, Double::sum));
    StringBuilder page = new StringBuilder();
    process.counters.forEach((metric, value) -> page.append(metric + " " + value + "\n"));
    page.append("process_start_time_seconds " + process.start.getEpochSecond() + "\n")
        .append("dedalus_quota_used_bytes{resource=\"memory\"} " + data * share * 1e9 + "\n")
        .append("dedalus_answers_used_bytes " + answers * share * 1e9 + "\n")
        .append("dedalus_answers_budget_bytes 1e9\n")
        .append("dedalus_quota_limit_bytes{resource=\"memory\"} 1e9\n");
    return reading(Duration.between(process.start, now), page.toString());
  }

  static HealthReading reading(Duration uptime, String page) {
    return new HealthReading(
        uptime.toNanos(),
        new ProcessHealth(new Readiness(true, Optional.empty()), MetricsText.read(page)));
  }

  private Counters process(Pod pod) {
    return Optional.ofNullable(processes.get(pod.getMetadata().getUid())).orElseThrow();
  }

  private static boolean isRouter(Pod pod) {
    return label(pod, ObjectLabels.PART).isEmpty();
  }

  private static String label(Pod pod, String name) {
    return pod.getMetadata().getLabels().getOrDefault(name, "");
  }

  private static int ordinal(Pod pod) {
    String name = pod.getMetadata().getName();
    return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
  }
}
