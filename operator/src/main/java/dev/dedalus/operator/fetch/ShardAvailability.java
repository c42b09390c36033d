package dev.dedalus.operator.fetch;

import dev.dedalus.crds.resource.PlanSpec;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.placement.ShardRange;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the shards that have lost more pods than they survive. A shard depends only on the pods of
 * its own partition in each component, so the total number of unready pods says nothing about it.
 */
final class ShardAvailability {
  private static final int SHOWN_MAX = 3;

  private ShardAvailability() {}

  /** Returns one problem that names the affected shards; empty if the plan has a single shard. */
  static Optional<PodProblem> of(PlanSpec plan, List<Pod> pods) {
    int shards = RecordedState.shards(plan.plan());
    if (shards == 1) {
      return Optional.empty();
    }
    Map<String, Long> ready =
        pods.stream()
            .filter(
                pod -> Objects.equals(plan.move(), label(pod, ObjectLabels.MOVE)) && isReady(pod))
            .collect(Collectors.groupingBy(ShardAvailability::partition, Collectors.counting()));
    List<String> found = new ArrayList<>();
    for (PlannedPart part : plan.plan().components()) {
      int needed = part.instances() - part.survives();
      for (int partition = 0; partition < part.partitions(); partition++) {
        long count = ready.getOrDefault(ObjectLabels.value(part.name()) + "-" + partition, 0L);
        if (count < needed) {
          found.add(
              "%s of %s: %s of %s %s pods ready, %s needed"
                  .formatted(
                      text(ShardRange.ofPartition(partition, part.partitions(), shards)),
                      shards,
                      count,
                      part.instances(),
                      part.name(),
                      needed));
        }
      }
    }
    if (found.isEmpty()) {
      return Optional.empty();
    }
    String shown = found.stream().limit(SHOWN_MAX).collect(Collectors.joining("; "));
    String more = found.size() > SHOWN_MAX ? "; and " + (found.size() - SHOWN_MAX) + " more" : "";
    return Optional.of(
        new PodProblem(
            "",
            Optional.of(Reason.ShardsUnavailable),
            "some shards have too few ready pods (" + shown + more + ")"));
  }

  private static String text(ShardRange range) {
    return range.size() == 1
        ? "shard " + range.first()
        : "shards " + range.first() + "-" + (range.end() - 1);
  }

  /** The part's label and the pod's ordinal, which is its partition. */
  private static String partition(Pod pod) {
    String name = pod.getMetadata().getName();
    return label(pod, ObjectLabels.PART) + name.substring(name.lastIndexOf('-'));
  }

  private static @Nullable String label(Pod pod, String name) {
    return pod.getMetadata().getLabels().get(name);
  }

  private static boolean isReady(Pod pod) {
    return label(pod, ObjectLabels.INSTANCE) != null
        && pod.getMetadata().getName().contains("-")
        && !pod.isMarkedForDeletion()
        && Readiness.isPodReady(pod);
  }
}
