package dev.dedalus.operator.build;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.Map;
import java.util.TreeMap;

/** Builds what the StatefulSets of nodes and routers have in common. */
final class StatefulSets {
  private static final int REVISIONS = 2;

  private StatefulSets() {}

  static StatefulSet of(Blueprint blueprint, String name, int pods, PodTemplateSpec template) {
    ObjectMeta head =
        new ObjectMetaBuilder(CommonMetadata.of(blueprint, name))
            .addToLabels(ObjectLabels.PLAN, blueprint.planName())
            .build();
    return new StatefulSetBuilder()
        .withMetadata(head)
        .withNewSpec()
        .withServiceName(blueprint.names().peers())
        .withPodManagementPolicy("Parallel")
        .withReplicas(pods)
        .withRevisionHistoryLimit(REVISIONS)
        .withNewSelector()
        .withMatchLabels(selector(template))
        .endSelector()
        .withTemplate(template)
        .withNewUpdateStrategy()
        .withType("RollingUpdate")
        // Without a partition, the controller recreates a deleted pod from the old template.
        .withNewRollingUpdate()
        .withPartition(0)
        .endRollingUpdate()
        .endUpdateStrategy()
        .endSpec()
        .build();
  }

  /** A selector is immutable, so it omits the labels that users can change. */
  private static Map<String, String> selector(PodTemplateSpec template) {
    Map<String, String> labels = new TreeMap<>();
    template
        .getMetadata()
        .getLabels()
        .forEach((name, value) -> {
          if (name.startsWith("dedalus.dev/")) {
            labels.put(name, value);
          }
        });
    return labels;
  }
}
