package dev.dedalus.operator;

import dev.dedalus.operator.fetch.ClientChecks;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.PodProblem;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.migrate.MigrationFinalizer;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Objects;

/** Decides whether the pods that a migration is about to replace need the spec's pod settings. */
final class OutgoingPods {
  private OutgoingPods() {}

  /**
   * Whether a StatefulSet of the old plan can stay as it is. One with an unready pod gets the new
   * settings, which may be its repair.
   */
  static boolean canStay(Fetched fetched, StatefulSet desired) {
    return fetched.ownSets().stream()
        .filter(set -> set.getMetadata().getName().equals(desired.getMetadata().getName()))
        .filter(set -> !set.isMarkedForDeletion() && StatefulSetState.of(set).isSettled())
        .filter(set -> set.getSpec().getReplicas().equals(desired.getSpec().getReplicas()))
        // The target of the previous migration must lose its mark before the next one can begin.
        .filter(set -> !MigrationFinalizer.isMigrationTarget(set))
        .filter(set -> ClientChecks.of(set).equals(ClientChecks.of(desired)))
        .anyMatch(set -> !mayKeepPodsOffHosts(fetched, set, desired));
  }

  private static boolean mayKeepPodsOffHosts(
      Fetched fetched, StatefulSet actual, StatefulSet desired) {
    return fetched.problems().stream().anyMatch(PodProblem::noHost)
        && !Objects.equals(pod(actual).getAffinity(), pod(desired).getAffinity());
  }

  private static PodSpec pod(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec();
  }
}
