package dev.dedalus.operator.build;

import dev.dedalus.crds.PodSettings;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.Restore;
import dev.dedalus.crds.resource.PlanSpec;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;

/** Builds the StatefulSet of one part of a logical node. A pod's ordinal is its partition. */
public final class NodeStatefulSet {
  /** An annotation of pods with the relation that says when the node is ready. */
  public static final String READY = "dedalus.dev/ready";

  /** The time that the liveness probe takes to kill an unresponsive process. */
  private static final int SILENT_SECONDS = 30;

  private NodeStatefulSet() {}

  static StatefulSet of(Blueprint blueprint, PlannedPart part, int instance) {
    // The process appends the pod's ordinal to a name that ends in a hyphen.
    List<String> program =
        new ArrayList<>(
            List.of("dev.dedalus.node.NodeMain", "--node", part.name() + "-" + instance + "-"));
    if (part.hasLogs()) {
      program.addAll(NodeVolume.arguments());
    }
    ProcessPod pod =
        new ProcessPod(
            blueprint,
            blueprint.labels().ofNode(part.component(), part.name(), instance),
            settings(blueprint.spec(), part.component()),
            PodAffinities.ofNode(blueprint, part, instance),
            Resources.ofNode(blueprint, part));
    PodTemplateSpec template =
        SecretMounts.add(
            blueprint, pod.template(program, List.of()), spec -> spec.getContainers().getFirst());
    if (part.ready() != null) {
      template = catchingUp(template, part.ready());
    }
    Restore restore = blueprint.spec().restore();
    String move = blueprint.move();
    if (part.hasLogs() && move != null && PlanSpec.isMigration(move)) {
      template = InitialState.ofMove(blueprint, move, template);
    } else if (part.hasLogs() && restore != null) {
      template = InitialState.ofBackup(blueprint, restore, template);
    }
    String name = blueprint.names().nodes(part.name(), instance);
    return part.hasLogs()
        ? NodeVolume.claimed(
            blueprint,
            StatefulSets.of(
                blueprint, name, part.partitions(), NodeVolume.mounted(blueprint, template)))
        : StatefulSets.of(blueprint, name, part.partitions(), template);
  }

  private static List<PodSettings> settings(ProtocolSpec spec, String component) {
    PodSettings own = spec.components().get(component);
    return own == null ? List.of(spec.pods()) : List.of(spec.pods(), own);
  }

  /**
   * An unready pod may always be evicted, because it provides no redundancy. The probe therefore
   * runs every second, and a pod that answers slowly stays ready.
   */
  private static PodTemplateSpec catchingUp(PodTemplateSpec template, String ready) {
    return new PodTemplateSpecBuilder(template)
        .editMetadata()
        .addToAnnotations(READY, ready)
        .endMetadata()
        .editSpec()
        .editFirstContainer()
        .editReadinessProbe()
        .withPeriodSeconds(1)
        .withTimeoutSeconds(SILENT_SECONDS)
        .withFailureThreshold(1)
        .endReadinessProbe()
        .endContainer()
        .endSpec()
        .build();
  }
}
