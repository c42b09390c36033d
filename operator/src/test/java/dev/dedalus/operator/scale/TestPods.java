package dev.dedalus.operator.scale;

import dev.dedalus.crds.resource.ProcessContainer;
import dev.dedalus.operator.build.ObjectLabels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;

/** Ready pods with only the fields that the autoscaler reads. A sidecar comes first. */
final class TestPods {
  private TestPods() {}

  /** Returns a router if the name begins with {@code router}, and otherwise a node. */
  static Pod of(String name, String cpuLimit) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .withUid(name)
        .withLabels(
            name.startsWith("router")
                ? Map.of(ObjectLabels.ROLE, "router")
                : Map.of(ObjectLabels.PART, "store", ObjectLabels.INSTANCE, "0"))
        .endMetadata()
        .withNewSpec()
        .addNewContainer()
        .withName("linkerd-proxy")
        .withNewResources()
        .withLimits(Map.of("cpu", new Quantity("50m")))
        .endResources()
        .endContainer()
        .addNewContainer()
        .withName(ProcessContainer.NAME)
        .withNewResources()
        .withLimits(Map.of("cpu", new Quantity(cpuLimit)))
        .endResources()
        .endContainer()
        .endSpec()
        .withNewStatus()
        .addNewCondition()
        .withType("Ready")
        .withStatus("True")
        .endCondition()
        .endStatus()
        .build();
  }
}
