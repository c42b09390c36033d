package dev.dedalus.operator.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.DesiredObjects;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeTemplatesTest {
  private final Blueprint blueprint = TestVolumes.blueprint(null);
  private final ClaimSettings large =
      ClaimSettings.of(blueprint.spec().durability(), List.of(TestVolumes.claim("grown", "7Gi")));

  private final StatefulSet built =
      DesiredObjects.of(blueprint).stream()
          .filter(StatefulSet.class::isInstance)
          .map(StatefulSet.class::cast)
          .filter(set -> !set.getSpec().getVolumeClaimTemplates().isEmpty())
          .findFirst()
          .orElseThrow();

  private StatefulSet complete(StatefulSet desired, StatefulSet... existing) {
    return (StatefulSet) new NodeTemplates(List.of(existing), large).complete(desired);
  }

  @Test
  void anExistingSetStaysExactlyAsItIs() {
    StatefulSet created = complete(built);
    assertEquals(created, complete(built, created));
  }

  @Test
  void aNewSetMountsItsRecordAndIsNotSmallerThanTheCurrentClaims() {
    StatefulSet created = complete(built);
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
        complete(built)
            .getSpec()
            .getTemplate()
            .getSpec()
            .getContainers()
            .getFirst()
            .getStartupProbe();
    assertEquals(3_600, probe.getPeriodSeconds() * probe.getFailureThreshold());
  }
}
