package dev.dedalus.operator.migrate;

import dev.dedalus.admin.cutover.ControlGroup;
import dev.dedalus.admin.cutover.ControlProtocol;
import dev.dedalus.admin.cutover.CutoverAttempt;
import dev.dedalus.admin.cutover.NextRouters;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.crds.resource.PodEndpoint;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.NodePod;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.PlanConfigMap;
import dev.dedalus.operator.fetch.Fetch;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reaches the control ports of a protocol's pods through port forwards of the API server. */
record PodControls(KubernetesClient client) {
  /** Longer than a cluster's DNS usually caches a missing name. */
  private static final Duration CONNECT_MAX = Duration.ofSeconds(45);

  private static final Duration CONNECT_PAUSE = Duration.ofSeconds(1);

  void warmUp(Blueprint to) {
    Map<String, Endpoint> pods = nodes(to);
    pods.putAll(routers(to, move -> Objects.equals(to.move(), move)));
    ControlGroup.warmUp(pods, Scheduler.SYSTEM);
  }

  /** Retries, because an old router may not reach a new one as soon as that is ready. */
  CutoverAttempt connect(Blueprint from, Blueprint to) throws IOException {
    long start = System.nanoTime();
    while (true) {
      try {
        return CutoverAttempt.connect(
            nodes(from), oldRouters(to), successors(to), Scheduler.SYSTEM);
      } catch (IOException failed) {
        if (System.nanoTime() - start > CONNECT_MAX.toNanos()
            || Thread.currentThread().isInterrupted()) {
          throw failed;
        }
        Scheduler.SYSTEM.sleep(CONNECT_PAUSE.toNanos());
      }
    }
  }

  void lift(Blueprint plan, long attempt) throws IOException {
    ControlGroup.lift(nodes(plan), attempt, Scheduler.SYSTEM);
  }

  void forward(Blueprint to) throws IOException {
    CutoverAttempt.forward(oldRouters(to), successors(to), Scheduler.SYSTEM);
  }

  private static NextRouters successors(Blueprint to) {
    return new NextRouters(to.plan().hash(), PlanConfigMap.routerAddresses(to));
  }

  private Map<String, Endpoint> nodes(Blueprint plan) {
    return endpoints(plan, NodePod.of(plan).stream().map(NodePod::pod));
  }

  private Map<String, Endpoint> oldRouters(Blueprint to) {
    return routers(to, move -> !Objects.equals(to.move(), move));
  }

  /** Lists the pods, because a plan does not say how many routers have been added to it. */
  private Map<String, Endpoint> routers(Blueprint to, Predicate<@Nullable String> ofMove) {
    List<Pod> pods = Fetch.pods(client, new ResourceID(to.protocol(), to.namespace()));
    return endpoints(
        to,
        pods.stream()
            .map(Pod::getMetadata)
            .filter(pod -> "router".equals(pod.getLabels().get(ObjectLabels.ROLE)))
            .filter(pod -> ofMove.test(pod.getLabels().get(ObjectLabels.MOVE)))
            .map(pod -> pod.getName()));
  }

  private Map<String, Endpoint> endpoints(Blueprint plan, Stream<String> pods) {
    Map<String, Endpoint> endpoints = new TreeMap<>();
    pods.forEach(pod ->
        endpoints.put(
            pod, new PodEndpoint(client, plan.namespace(), pod, ControlProtocol.POD_PORT)));
    return endpoints;
  }
}
