package dev.dedalus.operator.migrate;

import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.value.Sha256;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The pods of both plans of a migration, as the API server has them. */
record MigrationPods(List<Pod> pods, Blueprint from, Blueprint to) {
  private static final int ID_BYTES = 6;

  /**
   * A hash that identifies the node processes of both plans. It is empty until all new nodes have
   * started, which includes nodes that wait for their state.
   */
  Optional<String> processes() {
    int wanted =
        to.plan().components().stream()
            .mapToInt(part -> part.instances() * part.partitions())
            .sum();
    if (of(to, "node").filter(MigrationPods::hasStarted).count() != wanted) {
      return Optional.empty();
    }
    String all =
        Stream.concat(of(from, "node"), of(to, "node"))
            .filter(pod -> !pod.isMarkedForDeletion())
            .map(MigrationPods::process)
            .sorted()
            .collect(Collectors.joining(" "));
    return Optional.of(Sha256.hex(all, ID_BYTES));
  }

  private Stream<Pod> of(Blueprint plan, String role) {
    return pods.stream()
        .filter(pod -> role.equals(label(pod, ObjectLabels.ROLE)))
        .filter(pod -> Objects.equals(plan.move(), label(pod, ObjectLabels.MOVE)));
  }

  private static @Nullable String label(Pod pod, String name) {
    return pod.getMetadata().getLabels().get(name);
  }

  private static String process(Pod pod) {
    int restarts =
        pod.getStatus().getContainerStatuses().stream()
            .mapToInt(ContainerStatus::getRestartCount)
            .sum();
    return pod.getMetadata().getUid() + "/" + restarts;
  }

  private static boolean hasStarted(Pod pod) {
    return !pod.isMarkedForDeletion()
        && "Running".equals(pod.getStatus().getPhase())
        && pod.getStatus().getContainerStatuses().stream()
            .allMatch(status -> Boolean.TRUE.equals(status.getStarted()));
  }
}
