package dev.dedalus.operator.build;

import dev.dedalus.crds.resource.PlanSpec.PlannedChannel;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPortBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Builds a NetworkPolicy for each part and one for the routers. They allow the plan's channels,
 * routers to every part for the storage quota, routers to each other (also those of another plan),
 * clients to the routers' client port, the operator and Prometheus to the health port, and DNS, and
 * nothing else.
 */
final class NetworkPolicies {
  private final Blueprint blueprint;

  private NetworkPolicies(Blueprint blueprint) {
    this.blueprint = blueprint;
  }

  static List<NetworkPolicy> of(Blueprint blueprint) {
    NetworkPolicies policies = new NetworkPolicies(blueprint);
    List<NetworkPolicy> all = new ArrayList<>();
    for (PlannedPart part : blueprint.plan().components()) {
      all.add(policies.policy(blueprint.names().part(part.name()), part.name(), List.of()));
    }
    List<NetworkPolicyIngressRule> clients = ClientIngress.of(blueprint.spec().access());
    all.add(policies.policy(blueprint.names().routers(), PlannedChannel.ROUTER, clients));
    return all;
  }

  /** Returns a policy with the rules of two policies that select the same pods. */
  static NetworkPolicy union(NetworkPolicy first, NetworkPolicy second) {
    return new NetworkPolicyBuilder(first)
        .editSpec()
        .withIngress(union(first.getSpec().getIngress(), second.getSpec().getIngress()))
        .withEgress(union(first.getSpec().getEgress(), second.getSpec().getEgress()))
        .endSpec()
        .build();
  }

  private static <T> List<T> union(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }

  private NetworkPolicy policy(String name, String end, List<NetworkPolicyIngressRule> more) {
    List<NetworkPolicyIngressRule> ingress = new ArrayList<>(more);
    List<NetworkPolicyPeer> sources =
        peers(channel -> channel.to().equals(end) ? channel.from() : "");
    if (!sources.isEmpty()) {
      ingress.add(
          new NetworkPolicyIngressRuleBuilder()
              .withFrom(sources)
              .withPorts(port("TCP", Ports.PEERS))
              .build());
    }
    Platform platform = blueprint.platform();
    platform
        .operatorNamespace()
        .ifPresent(
            namespace -> ingress.add(health(namespace, Map.of(ObjectLabels.ROLE, "operator"))));
    platform
        .scraper()
        .ifPresent(scraper -> ingress.add(health(scraper.namespace(), scraper.podLabels())));
    List<NetworkPolicyEgressRule> egress = new ArrayList<>();
    egress.add(
        new NetworkPolicyEgressRuleBuilder()
            .withPorts(
                blueprint.platform().dnsPorts().stream()
                    .flatMap(dns -> Stream.of(port("UDP", dns), port("TCP", dns)))
                    .toList())
            .build());
    List<NetworkPolicyPeer> targets =
        peers(channel -> channel.from().equals(end) ? channel.to() : "");
    if (!targets.isEmpty()) {
      egress.add(
          new NetworkPolicyEgressRuleBuilder()
              .withTo(targets)
              .withPorts(port("TCP", Ports.PEERS))
              .build());
    }
    return new NetworkPolicyBuilder()
        .withMetadata(CommonMetadata.of(blueprint, name))
        .withNewSpec()
        .withNewPodSelector()
        .withMatchLabels(pods(end))
        .endPodSelector()
        .withPolicyTypes("Ingress", "Egress")
        .withIngress(ingress)
        .withEgress(egress)
        .endSpec()
        .build();
  }

  private static NetworkPolicyIngressRule health(String namespace, Map<String, String> podLabels) {
    NetworkPolicyPeer source =
        new NetworkPolicyPeerBuilder()
            .withNewNamespaceSelector()
            .addToMatchLabels("kubernetes.io/metadata.name", namespace)
            .endNamespaceSelector()
            .withNewPodSelector()
            .addToMatchLabels(podLabels)
            .endPodSelector()
            .build();
    return new NetworkPolicyIngressRuleBuilder()
        .withFrom(source)
        .withPorts(port("TCP", Ports.HEALTH))
        .build();
  }

  private List<NetworkPolicyPeer> peers(Function<PlannedChannel, String> other) {
    Stream<PlannedChannel> quotaQueries =
        blueprint.plan().components().stream()
            .map(part -> new PlannedChannel(PlannedChannel.ROUTER, part.name()));
    PlannedChannel forwarding = new PlannedChannel(PlannedChannel.ROUTER, PlannedChannel.ROUTER);
    return Stream.of(blueprint.plan().channels().stream(), quotaQueries, Stream.of(forwarding))
        .flatMap(Function.identity())
        .map(other)
        .filter(end -> !end.isEmpty())
        .sorted()
        .distinct()
        .map(end ->
            new NetworkPolicyPeerBuilder()
                .withNewPodSelector()
                .withMatchLabels(pods(end))
                .endPodSelector()
                .build())
        .toList();
  }

  private Map<String, String> pods(String end) {
    return blueprint.plan().components().stream()
        .filter(part -> part.name().equals(end))
        .findFirst()
        .map(part -> blueprint.labels().ofPart(part.component(), part.name()))
        .orElseGet(() -> blueprint.labels().ofRouters());
  }

  static NetworkPolicyPort port(String protocol, int port) {
    return new NetworkPolicyPortBuilder()
        .withProtocol(protocol)
        .withPort(new IntOrString(port))
        .build();
  }
}
