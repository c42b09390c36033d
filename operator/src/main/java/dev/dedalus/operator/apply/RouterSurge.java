package dev.dedalus.operator.apply;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.PodProblem;
import dev.dedalus.operator.fetch.PodProblems;
import dev.dedalus.operator.fetch.SetPods;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives a lone router a second pod for the duration of a rolling update. The StatefulSet controller
 * replaces the first pod only when the second is ready. If there is no room for both, the update
 * does without the second pod, but only if stopping the old one makes room for the new one.
 *
 * @param changesTemplate whether the desired template differs from that of the StatefulSet
 */
record RouterSurge(SetPods pods, List<PodProblem> problems, boolean changesTemplate) {
  private static final String ANNOTATION = "dedalus.dev/surge";

  static boolean isRouter(StatefulSet set) {
    return "router".equals(set.getSpec().getSelector().getMatchLabels().get(ObjectLabels.ROLE));
  }

  /** Whether an object is the StatefulSet of a single router. */
  static boolean isLoneRouter(StatefulSet set) {
    return StatefulSetState.of(set).wanted() == 1 && isRouter(set);
  }

  /** Returns the desired StatefulSet, with a second pod if an update needs one. */
  StatefulSet apply(StatefulSet desired) {
    boolean isUpdating =
        changesTemplate ? pods.servesAny() : isActive() && !(pods.isUpdated(0) && pods.serves(0));
    return isUpdating && StatefulSetState.of(pods.set()).wanted() > 0 && !hasFailed()
        ? new StatefulSetBuilder(desired)
            .editMetadata()
            .addToAnnotations(ANNOTATION, "true")
            .endMetadata()
            .editSpec()
            .withReplicas(2)
            .endSpec()
            .build()
        : desired;
  }

  /**
   * Whether the update must do without the second pod. If the API server has refused that pod,
   * {@link PodAdmission} still has to confirm that it would admit a single one.
   */
  boolean hasFailed() {
    String name = pods.set().getMetadata().getName();
    return isUnderWay()
        && (problems.stream().anyMatch(one -> one.is(Reason.PodsRefused) && one.pod().equals(name))
            || shortage().filter(Shortage::endsWithRunningPod).isPresent());
  }

  /** Returns why the update can go on neither with the second pod nor without it. */
  Optional<Applied.Held> obstacle() {
    return shortage()
        .filter(shortage -> isUnderWay() && !shortage.endsWithRunningPod())
        .map(shortage ->
            new Applied.Held(
                Reason.NoCandidateHost,
                ("%s, so the only router keeps running. Make room or revert the change; to risk an"
                        + " outage instead, delete the pod %s")
                    .formatted(
                        PodProblems.noHost(shortage.pending()),
                        shortage.running().getMetadata().getName())));
  }

  /** A new pod that has found no host, beside one that has a host. */
  private record Shortage(Pod pending, Pod running) {
    boolean endsWithRunningPod() {
      return SchedulingChange.fitsInPlaceOf(pending, running);
    }
  }

  private Optional<Shortage> shortage() {
    return Stream.of(1, 0)
        .filter(pods::isUpdated)
        .flatMap(ordinal ->
            pods
                .get(ordinal)
                .filter(pod -> PodProblems.schedulerMessage(pod).isPresent())
                .flatMap(pending ->
                    pods.get(1 - ordinal)
                        .filter(pod -> PodProblems.schedulerMessage(pod).isEmpty())
                        .filter(pod -> !pod.isMarkedForDeletion())
                        .map(running -> new Shortage(pending, running)))
                .stream())
        .findFirst();
  }

  /** The problems of an earlier template say nothing about the next one. */
  private boolean isUnderWay() {
    return isActive()
        && !changesTemplate
        && StatefulSetState.of(pods.set()).isSeen()
        && !(pods.isUpdated(0) && pods.serves(0));
  }

  private boolean isActive() {
    return pods.set().getMetadata().getAnnotations().containsKey(ANNOTATION);
  }
}
