package dev.dedalus.operator.decide;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.operator.build.ObjectLabels;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes the state that would be lost by replacing one plan with another. */
public final class StateLoss {
  private StateLoss() {}

  /**
   * The state that is lost if a plan's pods are replaced without a migration; empty if they have
   * none. If there is durable state, only that is listed, because nodes rebuild the rest from it.
   */
  static Optional<String> ofRecreate(String name, PlanContent running) {
    String durable = list(running, PlannedPart::keeps);
    String state =
        durable.isEmpty()
            ? list(running, part -> part.remembers() == null ? List.of() : part.remembers())
            : durable;
    return state.isEmpty()
        ? Optional.empty()
        : Optional.of("all state of plan " + name + ": " + state);
  }

  private static String list(PlanContent running, Function<PlannedPart, List<String>> relations) {
    return running.components().stream()
        .filter(part -> !relations.apply(part).isEmpty())
        .map(part -> part.name() + " (" + String.join(", ", relations.apply(part)) + ")")
        .collect(Collectors.joining(", "));
  }

  /** The state of pods whose DedalusPlan no longer exists; empty if there are no such pods. */
  static Optional<String> ofUnknown(List<StatefulSet> sets, String wanted) {
    String plans =
        sets.stream()
            .map(set -> set.getMetadata().getLabels().get(ObjectLabels.PLAN))
            .filter(plan -> plan != null && !plan.equals(wanted))
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return plans.isEmpty()
        ? Optional.empty()
        : Optional.of("all state in the pods of the deleted plan " + plans);
  }

  /** The rows that a migration drops because of {@code spec.plan.discard}; empty if none. */
  static Optional<String> ofMigration(PlanContent running, PlanContent wanted) {
    return RecordedState.change(running, wanted)
        .map(change -> change.losses().keySet())
        .filter(relations -> !relations.isEmpty())
        .map(relations -> "the rows of " + String.join(", ", relations));
  }

  /** Why the state of a plan with WALs cannot migrate to another plan; empty if it can. */
  static Optional<String> obstacle(PlanContent running, PlanContent wanted, List<String> discard) {
    return RecordedState.change(running, wanted)
        .map(change -> change.refusal(discard))
        .orElse(
            Optional.of(
                "an earlier version of the operator did not record its schema; change spec.goals"
                    + " first, and the program afterwards"));
  }

  /** Whether the plan has WALs, and all of its durable state is in them. */
  public static boolean isLogged(PlanContent plan) {
    return hasLogs(plan)
        && plan.components().stream().allMatch(part -> part.keeps().isEmpty() || part.hasLogs());
  }

  /** Whether any node of the plan has a WAL, and therefore a volume. */
  static boolean hasLogs(PlanContent plan) {
    return plan.components().stream().anyMatch(PlannedPart::hasLogs);
  }
}
