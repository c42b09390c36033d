package dev.dedalus.operator.build;

import dev.dedalus.crds.Restore;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.util.Map;
import java.util.Objects;

/**
 * Configures a node to start from a backup or from a previous plan's state. The node waits for that
 * state unless a ConfigMap records that all nodes have already received it.
 */
public final class InitialState {
  /** An annotation of pods with the backup that they start from. */
  public static final String RESTORE = "dedalus.dev/restore";

  /** The end of the name of the record that a migration has transferred the state. */
  public static final String MOVED = "-moved";

  private static final String RESTORED = "DEDALUS_RESTORED";

  private InitialState() {}

  /** Makes a node wait for the state in a backup. */
  static PodTemplateSpec ofBackup(Blueprint blueprint, Restore restore, PodTemplateSpec template) {
    String record = Restore.record(blueprint.protocol(), blueprint.owner().getUid());
    return new PodTemplateSpecBuilder(
            awaited(Restore.awaitedId(restore.backup()), record, template))
        .editMetadata()
        .addToAnnotations(RESTORE, restore.backup())
        .endMetadata()
        .build();
  }

  /** Makes a node wait for the state of the previous plan. */
  static PodTemplateSpec ofMove(Blueprint blueprint, String move, PodTemplateSpec template) {
    return awaited(move, name(blueprint), template);
  }

  private static String name(Blueprint blueprint) {
    return blueprint.planName() + MOVED;
  }

  /**
   * Builds the record that all nodes of a migration's target have received their state.
   *
   * @param owner the plan's object, with which the record is deleted
   */
  public static ConfigMap record(Blueprint blueprint, OwnerReference owner) {
    return new ConfigMapBuilder()
        .withMetadata(
            new ObjectMetaBuilder(CommonMetadata.of(blueprint, name(blueprint)))
                .withOwnerReferences(owner)
                .build())
        .withImmutable(true)
        .withData(Map.of(Restore.BACKUP, Objects.requireNonNull(blueprint.move())))
        .build();
  }

  private static PodTemplateSpec awaited(String rows, String record, PodTemplateSpec template) {
    return new PodTemplateSpecBuilder(template)
        .editSpec()
        .editFirstContainer()
        .addToArgs("--restore", rows)
        .addNewEnv()
        .withName(RESTORED)
        .withNewValueFrom()
        .withNewConfigMapKeyRef(Restore.BACKUP, record, true)
        .endValueFrom()
        .endEnv()
        .endContainer()
        .endSpec()
        .build();
  }
}
