package dev.dedalus.operator.apply;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.replicas.RestartVeto;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Pauses the rolling update of a StatefulSet between two of its pods. The StatefulSet controller
 * would otherwise continue as soon as the previous pod is ready.
 */
public final class RolloutPause {
  /** Exceeds every ordinal, and tells the operator's pause from a partition that a user has set. */
  private static final int PARTITION = 1_000_000;

  private RolloutPause() {}

  /**
   * Pauses the updates to which the assessment objects, and resumes the others.
   *
   * @param active the active plan, even if a user has just deleted its resource
   */
  public static void update(Fetched fetched, Optional<PlanResource> active, ObjectWriter writer) {
    for (StatefulSet set : active.map(fetched::setsOf).orElse(List.of())) {
      var strategy = set.getSpec().getUpdateStrategy();
      boolean isPaused =
          strategy.getRollingUpdate() != null
              && Objects.equals(strategy.getRollingUpdate().getPartition(), PARTITION);
      boolean pauses =
          "RollingUpdate".equals(strategy.getType())
              && mustPause(new RestartVeto(fetched.assessment(), set), isPaused);
      if (pauses != isPaused) {
        writer.patch(
            set,
            pauses ? Map.of("partition", PARTITION) : null,
            "spec",
            "updateStrategy",
            "rollingUpdate");
      }
    }
  }

  /** A change that the controller has not seen yet may be an update, which must delete no data. */
  private static boolean mustPause(RestartVeto veto, boolean isPaused) {
    StatefulSetState state = StatefulSetState.of(veto.set());
    if (isPaused || (state.isSeen() && !state.current())) {
      return veto.ofNextPod().isPresent();
    }
    return !state.isSeen() && veto.forData().isPresent();
  }
}
