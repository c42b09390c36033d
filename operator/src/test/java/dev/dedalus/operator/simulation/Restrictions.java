package dev.dedalus.operator.simulation;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A model of the namespace's admission and of the scheduler. {@code PodAdmissionIT} tests the real
 * admission.
 */
final class Restrictions {
  static final Quantity MEMORY_MAX = new Quantity("1Gi");
  static final Quantity STORAGE_MAX = new Quantity("100Gi");
  private static final Quantity HOST_CPU = new Quantity("16");
  private static final String PREEMPTION =
      " preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.";

  /** The latest event {@code FailedCreate}, by the UID of its StatefulSet. */
  final Map<String, Event> failures = new TreeMap<>();

  /** Whether a LimitRange enforces {@link #MEMORY_MAX} and {@link #STORAGE_MAX}. */
  boolean hasLimitRange;

  /** Whether a policy refuses the pods of a migration's target. */
  boolean forbidsMigrations;

  boolean isCordoned;

  /** The number of pods for which the hosts have room. */
  int podsMax = Integer.MAX_VALUE;

  /** Returns the API server's error for a pod. */
  Optional<String> refusal(Pod pod) {
    String forbidden = "pods \"" + ObjectStore.name(pod) + "\" is forbidden: ";
    if (hasLimitRange && exceeds(resources(pod).getLimits().get("memory"), MEMORY_MAX)) {
      return Optional.of(forbidden + "maximum memory usage per Container is " + MEMORY_MAX);
    }
    return Optional.of(forbidden + "denied by a policy")
        .filter(_ ->
            forbidsMigrations && pod.getMetadata().getLabels().containsKey("dedalus.dev/move"));
  }

  /** Returns the API server's error for the size of a claim. */
  Optional<String> refusal(Quantity storage) {
    return Optional.of("maximum storage usage per PersistentVolumeClaim is " + STORAGE_MAX)
        .filter(_ -> hasLimitRange && exceeds(storage, STORAGE_MAX));
  }

  /** Returns the scheduler's message if a pod finds no host beside so many others. */
  Optional<String> objection(Pod pod, long scheduled) {
    String cause = "";
    if (isCordoned) {
      cause = "3 node(s) were unschedulable";
    } else if (!pod.getSpec().getNodeSelector().isEmpty()) {
      cause = "3 node(s) didn't match Pod's node affinity/selector";
    } else if (scheduled >= podsMax || exceeds(resources(pod).getRequests().get("cpu"), HOST_CPU)) {
      cause = "3 Insufficient cpu";
    }
    return cause.isEmpty()
        ? Optional.empty()
        : Optional.of("0/3 nodes are available: " + cause + "." + PREEMPTION);
  }

  private static boolean exceeds(@Nullable Quantity value, Quantity max) {
    return value != null && value.compareTo(max) > 0;
  }

  private static ResourceRequirements resources(Pod pod) {
    return pod.getSpec().getContainers().getFirst().getResources();
  }
}
