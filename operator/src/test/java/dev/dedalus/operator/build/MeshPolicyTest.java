package dev.dedalus.operator.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.Mesh;
import dev.dedalus.operator.FrozenPlans;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MeshPolicyTest {
  @Test
  void aMeshAddsItsControlPlaneAndItsTunnelButNoOtherDestination() {
    NetworkPolicy plain = NetworkPolicies.of(FrozenPlans.blueprint("durable")).getFirst();
    NetworkPolicy meshed = MeshPolicy.extend(plain, new Mesh("linkerd", List.of(4143)));

    var tunnel = NetworkPolicies.port("TCP", 4143);
    assertEquals(plain.getSpec().getIngress().size(), meshed.getSpec().getIngress().size());
    assertTrue(
        meshed.getSpec().getIngress().stream()
            .allMatch(rule -> rule.getPorts().contains(tunnel) && !rule.getFrom().isEmpty()));
    List<NetworkPolicyEgressRule> egress = meshed.getSpec().getEgress();
    assertEquals(plain.getSpec().getEgress().getFirst(), egress.getFirst(), "the rule for DNS");
    assertTrue(egress.get(1).getPorts().contains(tunnel));
    assertEquals(
        Map.of("kubernetes.io/metadata.name", "linkerd"),
        egress.getLast().getTo().getFirst().getNamespaceSelector().getMatchLabels());
  }

  @Test
  void theProbesOfIstiosAmbientModeReachOnlyTheHealthPort() {
    NetworkPolicy plain = NetworkPolicies.of(FrozenPlans.blueprint("durable")).getFirst();
    var probes =
        MeshPolicy.extend(plain, new Mesh("istio-system", List.of(15_008)))
            .getSpec()
            .getIngress()
            .getLast();
    assertEquals(List.of(NetworkPolicies.port("TCP", Ports.HEALTH)), probes.getPorts());
    assertEquals("169.254.7.127/32", probes.getFrom().getFirst().getIpBlock().getCidr());
  }
}
