package dev.dedalus.operator.decide;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.validate.Validated;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a running plan from losing its partitions by client unasked. Releases up to 5 made such
 * plans without {@code workload.clients}, whereas the planner now needs that field for them.
 */
final class ClientPartitions {
  private ClientPartitions() {}

  /** Returns the refusal to replace the running plan by a newly computed one, if there is one. */
  static Optional<Verdict> refusal(Validated.Valid valid, PlanContent running, PlanContent next) {
    if (valid.spec().workload().clients() != null) {
      return Optional.empty();
    }
    return running.components().stream()
        .filter(part -> isByClient(part, valid.program().clientColumns()))
        .filter(part -> partitions(next, part.component()) < part.partitions())
        .findFirst()
        .map(part ->
            new Verdict.Stalled(
                Reason.SpecInvalid,
                ("spec.workload.clients is not set, so the next plan would not keep the %d partitions"
                        + " by client of %s; set it to the number of binary sessions, eight for each"
                        + " partition, or to 1 to give up these partitions")
                    .formatted(part.partitions(), part.name())));
  }

  private static boolean isByClient(PlannedPart part, Map<String, List<String>> clientColumns) {
    return part.key().entrySet().stream()
        .anyMatch(key ->
            !key.getValue().isEmpty()
                && clientColumns.getOrDefault(key.getKey(), List.of()).containsAll(key.getValue()));
  }

  /** Another key can replace the client, also in a part with another name. */
  private static int partitions(PlanContent plan, String component) {
    return plan.components().stream()
        .filter(part -> part.component().equals(component))
        .mapToInt(PlannedPart::partitions)
        .max()
        .orElse(Integer.MAX_VALUE);
  }
}
