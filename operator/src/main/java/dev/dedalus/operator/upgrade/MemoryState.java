package dev.dedalus.operator.upgrade;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the state that a rolling update would lose, because no WAL and no peer has it. */
final class MemoryState {
  private MemoryState() {}

  /** Returns the components that have such state, in the order of the plan. */
  static List<String> components(PlanContent plan) {
    Set<String> logged = components(plan, PlannedPart::hasLogs);
    // A rolling update waits until such a node says that it has its state again.
    Set<String> rebuilt = components(plan, part -> part.survives() > 0 && part.ready() != null);
    Set<String> answering =
        plan.fragileAnswers().stream()
            .flatMap(answer -> answer.components().stream())
            .collect(Collectors.toSet());
    return plan.components().stream()
        .filter(part -> !logged.contains(part.component()) && !rebuilt.contains(part.component()))
        .filter(part ->
            !part.keeps().isEmpty()
                || (answering.contains(part.component())
                    && (part.survives() == 0 || logged.isEmpty())))
        .map(PlannedPart::component)
        .distinct()
        .toList();
  }

  private static Set<String> components(PlanContent plan, Predicate<PlannedPart> test) {
    return plan.components().stream()
        .filter(test)
        .map(PlannedPart::component)
        .collect(Collectors.toSet());
  }
}
