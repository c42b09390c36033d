package dev.dedalus.operator.build;

import dev.dedalus.crds.Access;
import dev.dedalus.crds.ClientSource;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.networking.v1.IPBlock;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rule of the routers' NetworkPolicy that admits clients, from {@code spec.access.from}. */
public final class ClientIngress {
  private ClientIngress() {}

  /** Returns no rule for an empty list, because a rule without peers admits every source. */
  static List<NetworkPolicyIngressRule> of(Access access) {
    List<ClientSource> sources = access.fromOrDefault();
    NetworkPolicyIngressRuleBuilder rule =
        new NetworkPolicyIngressRuleBuilder().withPorts(NetworkPolicies.port("TCP", Ports.CLIENTS));
    return sources.isEmpty()
        ? List.of()
        : List.of(rule.withFrom(sources.stream().map(ClientIngress::peer).toList()).build());
  }

  /** Returns whether a policy lets all pods or all addresses reach the client port. */
  public static boolean admitsEverySource(NetworkPolicy policy) {
    return policy.getSpec().getIngress().stream()
        .filter(ClientIngress::coversClientPort)
        .anyMatch(rule ->
            rule.getFrom().isEmpty()
                || rule.getFrom().stream().anyMatch(ClientIngress::selectsEverything));
  }

  /** Returns whether a rule applies to the routers' client port. */
  public static boolean coversClientPort(NetworkPolicyIngressRule rule) {
    return rule.getPorts().isEmpty()
        || rule.getPorts().contains(NetworkPolicies.port("TCP", Ports.CLIENTS));
  }

  private static boolean selectsEverything(NetworkPolicyPeer peer) {
    IPBlock block = peer.getIpBlock();
    LabelSelector all = new LabelSelector();
    return block != null
        ? block.getCidr().endsWith("/0") && block.getExcept().isEmpty()
        : all.equals(peer.getNamespaceSelector())
            && (peer.getPodSelector() == null || all.equals(peer.getPodSelector()));
  }

  private static NetworkPolicyPeer peer(ClientSource source) {
    ClientSource.IpBlock block = source.ipBlock();
    return new NetworkPolicyPeerBuilder()
        .withPodSelector(selector(source.podSelector()))
        .withNamespaceSelector(selector(source.namespaceSelector()))
        .withIpBlock(block == null ? null : new IPBlock(block.cidr(), block.except()))
        .build();
  }

  private static @Nullable LabelSelector selector(ClientSource.@Nullable Selector selector) {
    if (selector == null) {
      return null;
    }
    return new LabelSelector(
        selector.matchExpressions().stream()
            .map(
                one -> new LabelSelectorRequirement(one.key(), one.operator().name(), one.values()))
            .toList(),
        selector.matchLabels());
  }
}
