package dev.dedalus.operator.build;

import dev.dedalus.crds.Mesh;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Extends a NetworkPolicy by a service mesh's control plane and tunnel ports. */
final class MeshPolicy {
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
    return extended;
  }
}
