package dev.dedalus.crds.resource;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Optional;

/** The container of a node or router. A service mesh may have put its sidecar before it. */
public final class ProcessContainer {
  /** The container's name, also in the pods of routers. */
  public static final String NAME = "node";

  private ProcessContainer() {}

  /** Returns the container with that name, or else the first. */
  public static Container of(PodSpec pod) {
    return pod.getContainers().stream()
        .filter(container -> NAME.equals(container.getName()))
        .findFirst()
        .orElse(pod.getContainers().getFirst());
  }

  /** Returns the cores that the process's one busy thread can use. A limit of 0 is no limit. */
  public static double cores(Pod pod) {
    return Optional.ofNullable(of(pod.getSpec()).getResources())
        .map(ResourceRequirements::getLimits)
        .map(limits -> limits.get("cpu"))
        .map(limit -> limit.getNumericalAmount().doubleValue())
        .filter(limit -> limit > 0 && limit < 1)
        .orElse(1.0);
  }
}
