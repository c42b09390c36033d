package dev.dedalus.operator;

import dev.dedalus.admin.health.DeploymentVariable;
import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.volumes.DeploymentIdentity;
import dev.dedalus.operator.volumes.NodeTemplates;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds the deployment's identity, the need for the volume record, and the annotations for host
 * autoscalers to pod templates.
 *
 * @param parts those of the plan that the completed objects belong to, or of the plan before it
 */
record PodAdditions(String identity, List<PlannedPart> parts) {
  private static final Map<String, String> NOT_CONSOLIDATED =
      Map.of(
          "karpenter.sh/do-not-disrupt",
          "true",
          "cluster-autoscaler.kubernetes.io/safe-to-evict",
          "false");

  /** Returns any object other than a StatefulSet unchanged. */
  HasMetadata complete(HasMetadata object) {
    if (!(object instanceof StatefulSet desired)) {
      return object;
    }
    Map<String, String> annotations =
        new TreeMap<>(hasOnlyCopy(desired) ? NOT_CONSOLIDATED : Map.of());
    annotations.putAll(desired.getSpec().getTemplate().getMetadata().getAnnotations());
    annotations.put(DeploymentIdentity.ANNOTATION, identity);
    var spec =
        new StatefulSetBuilder(desired)
            .editSpec()
            .editTemplate()
            .editMetadata()
            .withAnnotations(annotations)
            .endMetadata()
            .editSpec()
            .editFirstContainer()
            .addNewEnv()
            .withName(DeploymentVariable.NAME)
            .withValue(identity)
            .endEnv()
            .endContainer()
            .endSpec()
            .endTemplate();
    if (spec.hasVolumeClaimTemplates()) {
      spec.editFirstVolumeClaimTemplate()
          .editMetadata()
          .addToAnnotations(DeploymentIdentity.ANNOTATION, identity)
          .endMetadata()
          .endVolumeClaimTemplate()
          .editTemplate()
          .editSpec()
          .editFirstContainer()
          .addNewEnv()
          .withName(StorageRecords.REQUIRED_VARIABLE)
          .withValue(NodeTemplates.REQUIRED_RECORD)
          .endEnv()
          .endContainer()
          .endSpec()
          .endTemplate();
    }
    return spec.endSpec().build();
  }

  /** Whether an eviction, which the budget must allow for drains, would lose state. */
  private boolean hasOnlyCopy(StatefulSet set) {
    String name = set.getSpec().getSelector().getMatchLabels().get(ObjectLabels.PART);
    return parts.stream()
        .filter(part -> ObjectLabels.value(part.name()).equals(name))
        .anyMatch(part -> part.survives() == 0 && !part.hasLogs() && !part.keeps().isEmpty());
  }
}
