package dev.dedalus.operator.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.DesiredObjects;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeTemplatesTest {
  private final Blueprint blueprint = TestVolumes.blueprint(null);
  private final ClaimSettings large =
      ClaimSettings.of(blueprint.spec().durability(), List.of(TestVolumes.claim("grown", "7Gi")));

  /** As an operator without volume records has built it. */
  private final StatefulSet released =
      DesiredObjects.of(blueprint).stream()
          .filter(StatefulSet.class::isInstance)
          .map(StatefulSet.class::cast)
          .filter(set -> !set.getSpec().getVolumeClaimTemplates().isEmpty())
          .findFirst()
          .orElseThrow();

  private StatefulSet complete(StatefulSet desired, StatefulSet... existing) {
    return (StatefulSet)
        new NodeTemplates(List.of(existing), large, Optional.empty()).complete(desired);
  }

  @Test
  void anExistingSetStaysExactlyAsItIs() {
    assertEquals(released, complete(released, released));
    StatefulSet created = complete(released);
    assertEquals(created, complete(released, created));
  }

  @Test
  void aNewSetMountsItsRecordAndIsNotSmallerThanTheCurrentClaims() {
    StatefulSet created = complete(released);
    PodSpec pod = created.getSpec().getTemplate().getSpec();
    Container node = pod.getContainers().getFirst();
    assertEquals(
        VolumeSet.of(blueprint).recordName(), pod.getVolumes().getLast().getConfigMap().getName());
    assertEquals(StorageRecords.VARIABLE, node.getEnv().getLast().getName());
    assertEquals(
        node.getVolumeMounts().getLast().getMountPath(), node.getEnv().getLast().getValue());
    assertEquals(new Quantity("7Gi"), ClaimSettings.of(NodeTemplates.template(created)).size());
  }

  @Test
  void aNewSetHasAnHourToRecover() {
    Probe probe =
        complete(released)
            .getSpec()
            .getTemplate()
            .getSpec()
            .getContainers()
            .getFirst()
            .getStartupProbe();
    assertEquals(3_600, probe.getPeriodSeconds() * probe.getFailureThreshold());
  }

  @Test
  void aNewImageBringsTheMount() {
    StatefulSet upgraded = new StatefulSetBuilder(released).build();
    upgraded.getSpec().getTemplate().getSpec().getContainers().getFirst().setImage("newer");
    assertTrue(NodeTemplates.mountsRecord(complete(upgraded, released)));
  }

  @Test
  void aSetThatAdoptsRunningPodsKeepsTheirTemplate() {
    NodeTemplates templates =
        new NodeTemplates(List.of(), large, Optional.of(released.getMetadata().getName()));
    StatefulSet replaced = (StatefulSet) templates.complete(released);
    assertEquals(released.getSpec().getTemplate(), replaced.getSpec().getTemplate());
  }
}
