package dev.dedalus.operator.migrate;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.operator.InMemoryProtocol;
import dev.dedalus.operator.fetch.ClientChecks;
import dev.dedalus.operator.fetch.Fetched;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class RouterHandoverTest {
  @Test
  void oldRoutersWithOtherAccessChecksDoNotStay() {
    InMemoryProtocol protocol =
        new InMemoryProtocol(
"""
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: store}
spec:
  program: {library: quorum-write}
  goals: {maxPods: 6}
  access: {service: {handoverSeconds: 60}}
""");
    protocol.deploy();
    Fetched one = protocol.fetch();
    StatefulSet old = RouterSelector.routers(one).getFirst();
    StatefulSet next = new StatefulSetBuilder(old).build();
    Fetched both =
        new Fetched(
            one.protocol(), one.program(), List.of(old, next), List.of(), List.of(), List.of());
    trust(old, "first-ca");
    trust(next, "second-ca");
    assertFalse(new RouterHandover(both, old).isWanted());
    trust(next, "first-ca");
    assertTrue(new RouterHandover(both, old).isWanted());

    next.getSpec()
        .getTemplate()
        .getSpec()
        .getContainers()
        .getFirst()
        .getEnv()
        .add(new EnvVar(AccessFile.VARIABLE, "access.json", null));
    assertFalse(new RouterHandover(both, old).isWanted());
  }

  private static void trust(StatefulSet routers, String configMap) {
    Volume volume =
        new VolumeBuilder()
            .withName(ClientChecks.TLS_VOLUME)
            .withNewProjected()
            .addNewSource()
            .withNewConfigMap()
            .withName(configMap)
            .endConfigMap()
            .endSource()
            .endProjected()
            .build();
    routers.getSpec().getTemplate().getSpec().setVolumes(List.of(volume));
  }
}
