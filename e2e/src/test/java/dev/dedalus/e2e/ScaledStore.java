package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** An autoscaled {@code store} that starts with three servers and one router. */
record ScaledStore(KeyValues namespace, String name) {
  /** Three of the operator's windows: for JIT compilation, for measuring, and for a migration. */
  private static final Duration WAIT_MAX = Duration.ofMinutes(6);

  /** Each poll starts kubectl, which takes CPU time from the pods. */
  private static final Duration POLL = Duration.ofSeconds(5);

  private static final String GOAL = ".status.conditions[?(@.type==\"GoalMet\")]";

  /** Deploys the store with CPU limits, without waiting for it. */
  static ScaledStore apply(KeyValues namespace, String name, String nodeCpu, String routerCpu)
      throws IOException {
    namespace.apply(
        name,
        """
        program: {library: store}
          workload: {transport: Http, requests: [{name: put}]}
          goals: {autoscale: {minPods: 4, maxPods: 14}}
          pods: {resources: {limits: {cpu: "%s"}, requests: {cpu: 50m}}}
          access: {routers: {max: 2, resources: {limits: {cpu: "%s"}}}}\
        """
            .formatted(nodeCpu, routerCpu));
    return new ScaledStore(namespace, name);
  }

  WrkPuts load(WrkPuts.Shape shape) throws IOException {
    namespace.awaitReady(name);
    return WrkPuts.start(
        namespace.cluster(), namespace.field("service/" + name, "{.spec.clusterIP}"), shape);
  }

  /** Returns the status and the reason of {@code GoalMet}. */
  String goal() {
    return field("{%s.status} {%<s.reason}".formatted(GOAL));
  }

  /** Returns the numbers of shards, partitions and routers, such as {@code 2s 2p 1r}. */
  String size() {
    return field(
        "{.status.shards}s {.status.components[0].partitions}p {.status.effective.routers}r");
  }

  /** Whether the autoscaler has ever asked for other nodes. */
  boolean hasTarget() {
    return !field("{.status.effective.throughput}").isEmpty();
  }

  String field(String jsonPath) {
    return namespace.field("ded/" + name, jsonPath).strip();
  }

  /** Returns a counter of each router. */
  List<Double> routerCounters(String metric) {
    List<Double> values = new ArrayList<>();
    String pods =
        namespace.kubectl(
            "get",
            "pods",
            "--output=name",
            "--selector=app.kubernetes.io/instance=" + name + "," + ObjectLabels.ROLE + "=router");
    for (String pod : pods.lines().toList()) {
      // The NetworkPolicy blocks the API server's proxy.
      try (PortForward forward =
              PortForward.toObject(namespace.cluster(), namespace.namespace(), pod, Ports.HEALTH);
          InputStream page = URI.create(forward.address() + "/metrics").toURL().openStream()) {
        values.add(
            MetricsText.read(new String(page.readAllBytes(), StandardCharsets.UTF_8)).sum(metric));
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
    return values;
  }

  /** Lets the operator measure the current load for some time. */
  void observe(String what, Duration time) {
    long start = System.nanoTime();
    await(what, () -> System.nanoTime() - start > time.toNanos());
  }

  void awaitGoal(String expected) {
    await(expected, () -> goal().equals(expected));
  }

  void await(String what, BooleanSupplier condition) {
    await(what, Duration.ZERO, condition);
  }

  /** Waits for a decision whose cause takes some time to arise. */
  void await(String what, Duration cause, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      assertTrue(
          System.nanoTime() - start < WAIT_MAX.plus(cause).toNanos(),
          () ->
              "waited for " + what + ": " + namespace.kubectl("get", "ded", name, "--output=yaml"));
      LockSupport.parkNanos(POLL.toNanos());
    }
    System.err.printf(
        "%s: %s after %d s, at %s: %s%n",
        name,
        what,
        Duration.ofNanos(System.nanoTime() - start).toSeconds(),
        size(),
        field("{" + GOAL + ".message}"));
  }
}
