package dev.dedalus.operator.status;

import static io.fabric8.kubernetes.client.readiness.Readiness.isPodReady;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.operator.fetch.Fetch;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;

/** Corrects the status of StatefulSets, which counts a terminating pod as ready until it stops. */
final class TerminatingPods {
  private TerminatingPods() {}

  /** Returns the sets with only those ready pods that are not terminating. Lists the pods. */
  static List<StatefulSet> exclude(
      KubernetesClient client, ProtocolResource protocol, List<StatefulSet> sets) {
    List<Pod> pods = Fetch.pods(client, ResourceID.fromResource(protocol));
    return sets.stream().map(set -> exclude(set, pods)).toList();
  }

  private static StatefulSet exclude(StatefulSet set, List<Pod> pods) {
    long live =
        pods.stream()
            .filter(pod -> pod.hasOwnerReferenceFor(set) && !pod.isMarkedForDeletion())
            .filter(pod -> isPodReady(pod))
            .count();
    return live >= StatefulSetState.of(set).ready()
        ? set
        : new StatefulSetBuilder(set)
            .editStatus()
            .withReadyReplicas((int) live)
            .endStatus()
            .build();
  }
}
