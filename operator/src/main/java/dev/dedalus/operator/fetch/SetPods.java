package dev.dedalus.operator.fetch;

import dev.dedalus.operator.build.ObjectLabels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The pods of a StatefulSet, by ordinal. They are more recent than its status, and say which pods
 * are ready instead of how many.
 */
public record SetPods(StatefulSet set, SortedMap<Integer, Pod> byOrdinal) {
  /** Selects by name, because pods can outlive their StatefulSet. */
  public static SetPods of(StatefulSet set, List<Pod> pods) {
    String prefix = set.getMetadata().getName() + "-";
    SortedMap<Integer, Pod> own = new TreeMap<>();
    for (Pod pod : pods) {
      String name = pod.getMetadata().getName();
      if (name.startsWith(prefix) && name.substring(prefix.length()).matches("[0-9]{1,9}")) {
        own.put(Integer.valueOf(name.substring(prefix.length())), pod);
      }
    }
    return new SetPods(set, own);
  }

  /** Returns a pod, which may be terminating. */
  public Optional<Pod> get(int ordinal) {
    return Optional.ofNullable(byOrdinal.get(ordinal));
  }

  /** Whether a pod is ready and not terminating. */
  public boolean serves(int ordinal) {
    return get(ordinal)
        .filter(pod -> !pod.isMarkedForDeletion() && Readiness.isPodReady(pod))
        .isPresent();
  }

  /** Whether any pod serves. */
  public boolean servesAny() {
    return byOrdinal.keySet().stream().anyMatch(this::serves);
  }

  /** Whether a pod has the current template. False until the controller has seen that template. */
  public boolean isUpdated(int ordinal) {
    return StatefulSetState.of(set).isSeen()
        && get(ordinal)
            .map(pod -> pod.getMetadata().getLabels().get(ObjectLabels.REVISION))
            .filter(revision -> Objects.equals(revision, set.getStatus().getUpdateRevision()))
            .isPresent();
  }
}
