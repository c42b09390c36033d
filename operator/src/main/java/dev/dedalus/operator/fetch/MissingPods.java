package dev.dedalus.operator.fetch;

import dev.dedalus.crds.status.Reason;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds out why a StatefulSet has not created a pod. An event outlives its cause by an hour, so a
 * cause counts only if it is confirmed now.
 */
record MissingPods(KubernetesClient client, List<Pod> pods) {
  /** Returns the problems of the first few StatefulSets that lack a pod. */
  List<PodProblem> of(List<StatefulSet> sets) {
    return sets.stream()
        .filter(set -> !set.isMarkedForDeletion() && firstMissing(set).isPresent())
        .limit(PodProblems.SHOWN_MAX)
        .flatMap(set -> firstMissing(set).flatMap(ordinal -> problem(set, ordinal)).stream())
        .toList();
  }

  private Optional<Integer> firstMissing(StatefulSet set) {
    SetPods own = SetPods.of(set, pods);
    return IntStream.range(0, StatefulSetState.of(set).wanted())
        .filter(ordinal -> own.get(ordinal).isEmpty())
        .boxed()
        .findFirst();
  }

  private Optional<PodProblem> problem(StatefulSet set, int ordinal) {
    String name = set.getMetadata().getName();
    // Without a failed attempt, the controller is merely about to create the pod.
    return lastFailure(set)
        .flatMap(event ->
            lacksClaim(set, name + "-" + ordinal)
                ? Optional.of(event.getNote())
                : PodRefusal.ask(client, set, ordinal).map(PodRefusal::message))
        .map(cause ->
            new PodProblem(
                name, Optional.of(Reason.PodsRefused), name + " cannot create a pod: " + cause));
  }

  /** The controller creates a pod's claims first, so a missing claim is its current obstacle. */
  private boolean lacksClaim(StatefulSet set, String pod) {
    return set.getSpec().getVolumeClaimTemplates().stream()
        .anyMatch(template ->
            client
                .persistentVolumeClaims()
                .inNamespace(set.getMetadata().getNamespace())
                .withField("metadata.name", PodRefusal.claim(template, pod))
                .list()
                .getItems()
                .isEmpty());
  }

  /** Selects by UID, because the events of a deleted StatefulSet of the same name outlive it. */
  private Optional<Event> lastFailure(StatefulSet set) {
    return client
        .events()
        .v1()
        .events()
        .inNamespace(set.getMetadata().getNamespace())
        .withField("reason", "FailedCreate")
        .withField("regarding.uid", set.getMetadata().getUid())
        .list()
        .getItems()
        .stream()
        .max(
            Comparator.comparing(
                event -> Objects.toString(event.getDeprecatedLastTimestamp(), "")));
  }
}
