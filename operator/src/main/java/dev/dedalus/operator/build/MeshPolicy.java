package dev.dedalus.operator.build;

import dev.dedalus.crds.Mesh;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Extends a NetworkPolicy by a service mesh's control plane and tunnel ports. */
final class MeshPolicy {
  private static final int ISTIO_AMBIENT_PORT = 15_008;

  /** The source addresses that Istio's ambient mode gives to the kubelet's probes. */
  private static final List<String> ISTIO_PROBES =
      List.of("169.254.7.127/32", "fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128");

  private MeshPolicy() {}

  /** Returns the ports on which a mesh's proxies carry the traffic between pods. */
  static List<NetworkPolicyPort> tunnels(@Nullable Mesh mesh) {
    return mesh == null
        ? List.of()
        : mesh.tunnelPorts().stream().map(port -> NetworkPolicies.port("TCP", port)).toList();
  }

  static NetworkPolicy extend(NetworkPolicy policy, @Nullable Mesh mesh) {
    if (mesh == null) {
      return policy;
    }
    List<NetworkPolicyPort> tunnels = tunnels(mesh);
    NetworkPolicy extended = new NetworkPolicyBuilder(policy).build();
    extended.getSpec().getIngress().forEach(rule -> rule.getPorts().addAll(tunnels));
    // The rule for DNS names no destination, so a tunnel port in it would open the whole cluster.
    extended.getSpec().getEgress().stream()
        .filter(rule -> !rule.getTo().isEmpty())
        .forEach(rule -> rule.getPorts().addAll(tunnels));
    extended
        .getSpec()
        .getEgress()
        .add(
            new NetworkPolicyEgressRuleBuilder()
                .addNewTo()
                .withNewNamespaceSelector()
                .addToMatchLabels("kubernetes.io/metadata.name", mesh.namespace())
                .endNamespaceSelector()
                .endTo()
                .build());
    if (mesh.tunnelPorts().contains(ISTIO_AMBIENT_PORT)) {
      extended.getSpec().getIngress().add(ambientProbes());
    }
    return extended;
  }

  private static NetworkPolicyIngressRule ambientProbes() {
    NetworkPolicyIngressRuleBuilder rule =
        new NetworkPolicyIngressRuleBuilder().withPorts(NetworkPolicies.port("TCP", Ports.HEALTH));
    ISTIO_PROBES.forEach(
        cidr -> rule.addNewFrom().withNewIpBlock().withCidr(cidr).endIpBlock().endFrom());
    return rule.build();
  }
}
