package dev.dedalus.operator.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.InMemoryProtocol;
import dev.dedalus.operator.ShardedStore;
import dev.dedalus.operator.poll.MetricsSample;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A protocol under a {@link SimulatedLoad}, with the real autoscaler, planner and status, and with
 * simulated time. It records each size that the protocol takes.
 */
final class ScalingScenario {
  /** The limit of the run {@code limited}. Routers get a whole core. */
  static final String SMALL_NODES =
      "pods: {resources: {limits: {cpu: 250m}}},"
          + " access: {routers: {resources: {limits: {cpu: '1'}}}}";

  static final String SMALL_ROUTERS = smallRouters(1, 4);
  static final String NO_LIMITS = "pods: {}";
  static final String AUTOSCALE = "autoscale: {minPods: 4, maxPods: 40}";

  /** The highest rate of one partition of small nodes. */
  static final double CAPACITY = ReferenceLoad.sweep("limited", "leader").getLast().replies();

  final SimulatedLoad load = new SimulatedLoad();
  final InMemoryProtocol protocol;

  /** Each size in the form of {@link #size}, without repetitions. */
  final List<String> sizes = new ArrayList<>();

  /** Each number of routers, without repetitions. */
  final List<Integer> routers = new ArrayList<>();

  /** The number of samples after which the status differed from the previous one. */
  int statusChanges;

  private Instant now = Instant.EPOCH;
  private Autoscaler autoscaler = new Autoscaler(() -> now);

  /** Deploys {@link ShardedStore} with these goals and further fields. */
  ScalingScenario(String goals, String fields) {
    protocol = new InMemoryProtocol(manifest(goals, fields));
    protocol.reconcile(autoscaler, Optional.empty(), now);
    record();
  }

  static ScalingScenario autoscaled(String fields) {
    return new ScalingScenario(AUTOSCALE, fields);
  }

  static String smallRouters(int min, int max) {
    return "access: {routers: {min: %d, max: %d, resources: {limits: {cpu: 250m}}}}"
        .formatted(min, max);
  }

  private static String manifest(String goals, String fields) {
    return ShardedStore.manifest(
        "%s, goals: {%s}, %s".formatted(ShardedStore.PROGRAM, goals, fields));
  }

  void edit(String goals, String fields) {
    protocol.edit(manifest(goals, fields));
    protocol.reconcile(autoscaler, Optional.empty(), now);
  }

  void restartOperator() {
    autoscaler = new Autoscaler(() -> now);
  }

  /** Offers a rate for some minutes. */
  void offer(double perSecond, int minutes) {
    load.demand = perSecond;
    Duration period = Autoscaler.samplePeriod(protocol.fetch().protocol()).orElse(Autoscaler.EVERY);
    for (Instant end = now.plusSeconds(60L * minutes); now.isBefore(end); ) {
      now = now.plus(period);
      ProtocolStatus before = status();
      List<Pod> pods = protocol.pods();
      protocol.reconcile(
          autoscaler, Optional.of(new MetricsSample(now, pods, load.read(pods, now))), now);
      statusChanges += status().equals(before) ? 0 : 1;
      record();
    }
  }

  private void record() {
    if (sizes.isEmpty() || !size().equals(sizes.getLast())) {
      sizes.add(size());
    }
    int count = effective().routers();
    if (routers.isEmpty() || count != routers.getLast()) {
      routers.add(count);
    }
  }

  /** Returns the shards and partitions, such as {@code 4s 2p}. */
  String size() {
    return status().shards() + "s " + partitions() + "p";
  }

  int partitions() {
    return status().components().getFirst().partitions();
  }

  ProtocolStatus.Effective effective() {
    return Objects.requireNonNull(status().effective());
  }

  ProtocolStatus status() {
    return protocol.fetch().protocol().getStatus();
  }

  /** Asserts the status and the reason of {@code GoalMet}, and returns its message. */
  String assertGoal(String status, Reason reason) {
    Condition goal = status().condition(ConditionType.GoalMet).orElseThrow();
    assertEquals(status + " " + reason, goal.status() + " " + goal.reason(), goal.message());
    return goal.message();
  }
}
