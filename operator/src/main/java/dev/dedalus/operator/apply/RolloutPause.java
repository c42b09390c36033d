package dev.dedalus.operator.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.SetPods;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.replicas.RestartVeto;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Pauses the rolling update of a StatefulSet between two of its pods. The StatefulSet controller
 * would otherwise continue as soon as the previous pod is ready, whatever the state of the others.
 *
 * <p>A pause sets the strategy {@code OnDelete}. With a partition, the controller would recreate a
 * deleted pod from the old template, and an old image could then open a newer WAL.
 */
public final class RolloutPause {
  /** Tells the operator's pause from a strategy that a user has set. */
  private static final String ANNOTATION = "dedalus.dev/update-paused";

  private static final String ON_DELETE = "OnDelete";
  private static final String ROLLING_UPDATE = "RollingUpdate";

  private RolloutPause() {}

  /**
   * Pauses the updates that must not go on, and resumes the others.
   *
   * @param active the active plan, even if a user has just deleted its resource
   * @return the protocol's objects afterwards
   */
  public static List<HasMetadata> update(
      Fetched fetched, Optional<PlanResource> active, List<Pod> pods, ObjectWriter writer) {
    List<HasMetadata> objects = new ArrayList<>(fetched.objects());
    for (StatefulSet set : active.map(fetched::setsOf).orElse(List.of())) {
      boolean pauses =
          RouterSurge.isRouter(set)
              ? mustPause(SetPods.of(set, pods))
              : mustPause(new RestartVeto(fetched.assessment(), set));
      boolean isOurs = isPaused(set) || ROLLING_UPDATE.equals(strategy(set));
      if (isOurs && pauses != isPaused(set)) {
        objects.set(objects.indexOf(set), set(set, pauses, writer));
      }
    }
    return objects;
  }

  /** A change that the controller has not seen yet may be an update, which must delete no data. */
  private static boolean mustPause(RestartVeto veto) {
    StatefulSetState state = StatefulSetState.of(veto.set());
    if (isPaused(veto.set()) || (state.isSeen() && !state.current())) {
      return veto.ofNextPod().isPresent();
    }
    return !state.isSeen() && veto.forData().isPresent();
  }

  private static boolean mustPause(SetPods routers) {
    return StatefulSetState.of(routers.set()).isSeen()
        ? awaitedRouter(routers, ordinal -> !routers.isUpdated(ordinal)).isPresent()
        : isPaused(routers.set());
  }

  /**
   * Returns a router that is down while the controller would stop one that serves. The controller
   * begins with the highest ordinal, and ignores the lower ones.
   */
  static Optional<Integer> awaitedRouter(SetPods routers, IntPredicate isOutdated) {
    int replicas = StatefulSetState.of(routers.set()).wanted();
    int next =
        IntStream.range(0, replicas).filter(routers::serves).filter(isOutdated).max().orElse(0);
    return IntStream.range(0, next).filter(ordinal -> !routers.serves(ordinal)).boxed().findFirst();
  }

  /** Deletes the outdated routers that are down, since the controller skips them in a pause. */
  static void replaceUnready(SetPods routers, ObjectWriter writer) {
    if (StatefulSetState.of(routers.set()).isSeen()) {
      routers
          .byOrdinal()
          .forEach((ordinal, pod) -> {
            if (!routers.serves(ordinal)
                && !routers.isUpdated(ordinal)
                && !pod.isMarkedForDeletion()) {
              writer.deleteIfUnchanged(pod);
            }
          });
    }
  }

  static boolean isPaused(StatefulSet set) {
    return ON_DELETE.equals(strategy(set))
        && set.getMetadata().getAnnotations().containsKey(ANNOTATION);
  }

  /** Returns a desired StatefulSet whose write continues a pause. */
  static StatefulSet paused(StatefulSet desired) {
    return new StatefulSetBuilder(desired)
        .editSpec()
        .withNewUpdateStrategy()
        .withType(ON_DELETE)
        .endUpdateStrategy()
        .endSpec()
        .build();
  }

  /**
   * Begins or ends a pause. Unlike a server-side apply, a patch also removes the defaults of {@code
   * rollingUpdate}, and needs no valid spec.
   */
  static StatefulSet set(StatefulSet set, boolean pauses, ObjectWriter writer) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch
        .withObject("/metadata/annotations")
        .put(ANNOTATION, pauses ? "true" : null)
        // The next write is no correction of drift.
        .putNull(Fingerprint.ANNOTATION);
    ObjectNode strategy = patch.withObject("/spec/updateStrategy");
    if (pauses) {
      strategy.put("type", ON_DELETE).putNull("rollingUpdate");
    } else {
      strategy.put("type", ROLLING_UPDATE).putObject("rollingUpdate").put("partition", 0);
    }
    return writer.merge(set, patch);
  }

  private static String strategy(StatefulSet set) {
    return set.getSpec().getUpdateStrategy().getType();
  }
}
