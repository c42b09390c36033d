package dev.dedalus.operator.build;

import dev.dedalus.crds.Restore;
import dev.dedalus.crds.Tls;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the NetworkPolicies for direct state transfers, which need TLS between the pods. The
 * receiver of the files always connects to their sender. NetworkPolicies add up, so these leave the
 * policies of the parts as they are.
 */
final class TransferPolicies {
  private TransferPolicies() {}

  /** Lets backup Jobs connect to the nodes, and the nodes to a restore Job. */
  static List<NetworkPolicy> ofJobs(Blueprint blueprint) {
    if (!transfersDirectly(blueprint)) {
      return List.of();
    }
    LabelSelector jobs =
        new LabelSelectorBuilder()
            .addToMatchLabels(ObjectLabels.BACKUP_OF, blueprint.protocol())
            .build();
    List<NetworkPolicy> policies = new ArrayList<>();
    // An egress policy for the Jobs would cut them off from the API server and the object store.
    if (blueprint.spec().backup() != null) {
      policies.add(ingress(blueprint, "backup", nodes(blueprint), jobs));
    }
    Restore restore = blueprint.spec().restore();
    if (restore != null && restore.source() != null) {
      policies.add(ingress(blueprint, "restore", jobs, nodes(blueprint)));
      policies.add(egress(blueprint, "restore", nodes(blueprint), jobs));
    }
    return Collections.unmodifiableList(policies);
  }

  /** Lets the new nodes of a migration connect to the old nodes. */
  static List<NetworkPolicy> ofMigration(Blueprint now, Blueprint next) {
    if (!transfersDirectly(now) || !transfersDirectly(next)) {
      return List.of();
    }
    return List.of(
        ingress(now, "migration", nodes(now), nodes(next)),
        egress(now, "migration", nodes(next), nodes(now)));
  }

  private static boolean transfersDirectly(Blueprint blueprint) {
    return blueprint.spec().tlsOrDefault().peers() == Tls.Peers.Enabled
        && !NodePod.ofLogged(blueprint).isEmpty();
  }

  /** Selects the pods of one plan that have a WAL. */
  private static LabelSelector nodes(Blueprint blueprint) {
    List<String> parts =
        NodePod.ofLogged(blueprint).stream()
            .map(pod -> ObjectLabels.value(pod.part().name()))
            .distinct()
            .toList();
    String move = blueprint.move();
    return new LabelSelectorBuilder()
        .withMatchLabels(blueprint.labels().ofProtocol())
        .withMatchExpressions(
            new LabelSelectorRequirement(ObjectLabels.PART, "In", parts),
            move == null
                ? new LabelSelectorRequirement(ObjectLabels.MOVE, "DoesNotExist", List.of())
                : new LabelSelectorRequirement(ObjectLabels.MOVE, "In", List.of(move)))
        .build();
  }

  private static NetworkPolicy ingress(
      Blueprint blueprint, String kind, LabelSelector senders, LabelSelector receivers) {
    return new NetworkPolicyBuilder()
        .withMetadata(CommonMetadata.of(blueprint, blueprint.names().transfer(kind, "ingress")))
        .withNewSpec()
        .withPodSelector(senders)
        .withPolicyTypes("Ingress")
        .addNewIngress()
        .withFrom(new NetworkPolicyPeerBuilder().withPodSelector(receivers).build())
        .withPorts(ports(blueprint))
        .endIngress()
        .endSpec()
        .build();
  }

  private static NetworkPolicy egress(
      Blueprint blueprint, String kind, LabelSelector receivers, LabelSelector senders) {
    return new NetworkPolicyBuilder()
        .withMetadata(CommonMetadata.of(blueprint, blueprint.names().transfer(kind, "egress")))
        .withNewSpec()
        .withPodSelector(receivers)
        .withPolicyTypes("Egress")
        .addNewEgress()
        .withTo(new NetworkPolicyPeerBuilder().withPodSelector(senders).build())
        .withPorts(ports(blueprint))
        .endEgress()
        .endSpec()
        .build();
  }

  private static List<NetworkPolicyPort> ports(Blueprint blueprint) {
    return Stream.concat(
            Stream.of(NetworkPolicies.port("TCP", Ports.DATA)),
            MeshPolicy.tunnels(blueprint.spec().mesh()).stream())
        .toList();
  }
}
