package dev.dedalus.cli.bench;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.Prediction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Measures the work of a protocol's processes under a load that other clients generate. */
public final class WorkloadObserver {
  /** How long commands observe a protocol. */
  public static final Duration TIME = Duration.ofSeconds(10);

  private static final String REPLIED = "dedalus_router_requests_replied_total";
  private static final String STARTED = "process_start_time_seconds";

  /** A single call needs a socket read of its own. Pipelined calls count as batches. */
  private static final double READS_PER_CALL_MIN = 0.5;

  private final List<NodeSample> before;
  private final List<NodeSample> after;

  WorkloadObserver(List<NodeSample> before, List<NodeSample> after) {
    this.before = before;
    this.after = after;
  }

  /**
   * Reads the metrics of all processes before and after some time.
   *
   * @throws CommandException if no request was answered, or a process is silent or has restarted
   */
  public static ObservedLoad observe(String name, BenchTarget target, Duration time)
      throws CommandException {
    long start = System.nanoTime();
    List<NodeSample> before = sample(name, target);
    long until = start + time.toNanos();
    while (System.nanoTime() - until < 0 && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(until - System.nanoTime());
    }
    Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
    return new WorkloadObserver(before, sample(name, target)).load(name, elapsed);
  }

  private static List<NodeSample> sample(String name, BenchTarget target) throws CommandException {
    List<NodeSample> samples = new MetricsScraper(target, () -> 0).sample();
    if (!NodeSample.unread(samples).isEmpty()) {
      throw CommandException.failed(name + ": " + NodeSample.unread(samples));
    }
    long replied = (long) samples.stream().mapToDouble(sample -> sample.page().sum(REPLIED)).sum();
    return samples.stream()
        .map(sample -> new NodeSample(sample.process(), replied, sample.page()))
        .toList();
  }

  ObservedLoad load(String name, Duration elapsed) throws CommandException {
    List<BenchReport.Node> nodes = new ArrayList<>();
    for (int i = 0; i < after.size(); i++) {
      if (after.get(i).page().sum(STARTED) != before.get(i).page().sum(STARTED)) {
        throw CommandException.failed(
            "%s of %s has restarted; try again".formatted(after.get(i).process().name(), name));
      }
      nodes.add(after.get(i).since(before.get(i)));
    }
    long replies = after.getFirst().replies() - before.getFirst().replies();
    if (replies <= 0) {
      throw CommandException.input(
          "%s has answered no request for %d s; put it under load and try again"
              .formatted(name, elapsed.toSeconds()));
    }
    return new ObservedLoad(
        replies * 1e9 / elapsed.toNanos(),
        transport(),
        atRouters(page -> page.sums("dedalus_messages_sent_total", "relation")),
        nodes,
        joint(elapsed));
  }

  private Optional<ObservedLoad.Joint> joint(Duration elapsed) {
    List<ObservedLoad.Joint> coordinators = new ArrayList<>();
    for (int i = 0; i < after.size(); i++) {
      double steps = after.get(i).grown(before.get(i), "dedalus_joint_steps_total");
      double seconds = after.get(i).grown(before.get(i), "dedalus_joint_seconds_total");
      if (steps > 0) {
        coordinators.add(
            new ObservedLoad.Joint(
                after.get(i).process().name(),
                steps * 1e9 / elapsed.toNanos(),
                1e3 * seconds / steps));
      }
    }
    return coordinators.stream()
        .max(Comparator.comparingDouble(one -> one.perSecond() * one.meanMillis()));
  }

  private ClientTransport transport() {
    Map<String, Double> requests =
        atRouters(page -> page.sums("dedalus_client_requests_total", "kind"));
    double http = requests.getOrDefault("http", 0.0);
    if (http <= requests.getOrDefault("binary", 0.0)) {
      return ClientTransport.BINARY;
    }
    double reads =
        atRouters(page -> Map.of("", page.sum("dedalus_client_socket_reads_total")))
            .getOrDefault("", 0.0);
    return reads >= READS_PER_CALL_MIN * http ? ClientTransport.HTTP : ClientTransport.BATCHES;
  }

  /** Returns the increase of some counters, as a sum over the routers. */
  private SortedMap<String, Double> atRouters(Function<MetricsText, Map<String, Double>> counters) {
    SortedMap<String, Double> sums = new TreeMap<>();
    for (int i = 0; i < after.size(); i++) {
      if (after.get(i).process().component().equals(Prediction.ROUTER)) {
        counters.apply(after.get(i).page()).forEach((key, n) -> sums.merge(key, n, Double::sum));
        counters.apply(before.get(i).page()).forEach((key, n) -> sums.merge(key, -n, Double::sum));
      }
    }
    return sums;
  }
}
