package dev.dedalus.operator.tls;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.build.ClientIngress;
import dev.dedalus.operator.build.ObjectKey;
import dev.dedalus.operator.fetch.AccessFormat;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which StatefulSets mount certificates and access rules, and which must wait.
 *
 * @param peers the stored mode; empty if the state is unavailable
 * @param available the Secrets and ConfigMaps that are ready to be mounted
 * @param problems why an object may be unavailable
 */
record TlsWorkload(
    TlsNames names,
    TlsSettings settings,
    Fleet fleet,
    Optional<ModeSwitch> peers,
    Set<String> available,
    List<String> problems) {
  /** A label that no pod has. A Service that selects it has no endpoints. */
  static final String BLOCKED = "dedalus.dev/clients-blocked";

  static TlsWorkload of(TlsNames names, TlsOutcome outcome) {
    Set<String> available = new TreeSet<>(outcome.publication().leaves().keySet());
    outcome.accessHash().ifPresent(_ -> available.add(names.access()));
    TlsState state = outcome.state();
    return new TlsWorkload(
        names,
        state.settings(),
        outcome.fleet(),
        Optional.of(state.peers()),
        available,
        outcome.problems());
  }

  /** Leaves existing mounts as they are, and holds back every change that needs a new one. */
  static TlsWorkload withoutState(
      TlsNames names, TlsSettings settings, Fleet fleet, String problem) {
    return new TlsWorkload(names, settings, fleet, Optional.empty(), Set.of(), List.of(problem));
  }

  /**
   * Returns an object with its mounts, or closed to clients if the routers cannot check them.
   *
   * @param existing the protocol's current objects
   */
  HasMetadata complete(HasMetadata desired, List<HasMetadata> existing) {
    return switch (desired) {
      case StatefulSet set -> mounted(set);
      case Service service
          when service.getMetadata().getName().equals(names.protocol()) && blocksClients() ->
          new ServiceBuilder(service).editSpec().addToSelector(BLOCKED, "true").endSpec().build();
      case NetworkPolicy policy when blocksClients() -> withClients(policy, List.of());
      // One edit may require credentials and widen from. The sources must not widen first.
      case NetworkPolicy policy
          when settings.requiresCredentials()
              && ClientIngress.admitsEverySource(policy)
              && hasOpenRouter() ->
          withClients(policy, clientRules(policy, existing));
      default -> desired;
    };
  }

  /** Returns why an object must be neither created nor changed yet. */
  Optional<Applied.Held> obstacle(HasMetadata desired) {
    if (!(desired instanceof StatefulSet set)) {
      return Optional.empty();
    }
    Optional<String> secret = peerIdentity(set).map(names::secret);
    if (secret.isPresent()
        && !available.contains(secret.get())
        && unchanged(set).filter(TlsMounts::hasPeer).isEmpty()) {
      return Optional.of(unavailable(secret.get()));
    }
    // Running routers without restrictions stay as they are, and their clients are blocked. They
    // must remain writable, so that they can be scaled and repaired.
    boolean staysOpen =
        unchanged(set)
            .filter(pod -> !TlsMounts.hasClientTls(pod) && !TlsMounts.hasAccess(pod))
            .isPresent();
    return isRestrictedRouter(set) && !staysOpen && !keepsRestrictions(set)
        ? clientObstacle()
        : Optional.empty();
  }

  /** Returns why clients are blocked, if some router is open and cannot be restricted. */
  Optional<Applied.Held> blockade() {
    return clientObstacle()
        .filter(_ -> hasOpenRouter())
        .map(held -> new Applied.Held(held.reason(), "clients are blocked: " + held.message()));
  }

  /** Whether a router lacks a restriction that the settings ask for. */
  private boolean hasOpenRouter() {
    return (settings.requiresCredentials() && fleet.hasAnonymousRouter())
        || (settings.requiresTls() && !fleet.routerSpecs().allMatch(TlsMounts::hasClientTls));
  }

  private boolean blocksClients() {
    return blockade().isPresent();
  }

  private StatefulSet mounted(StatefulSet desired) {
    StatefulSet set = new StatefulSetBuilder(desired).build();
    peerIdentity(set).ifPresent(one -> TlsMounts.addPeer(Fleet.template(set), names, one));
    if (isRestrictedRouter(set) && (clientObstacle().isEmpty() || keepsRestrictions(set))) {
      TlsMounts.addClients(Fleet.template(set), names, settings);
    }
    if (settings.admission() != null
        && (peers.isPresent() || !AccessFormat.predatesBindings(fleet.sets()))) {
      AccessFormat.mark(set);
    }
    return set;
  }

  /** Returns the identity whose certificate a StatefulSet mounts. */
  private Optional<String> peerIdentity(StatefulSet set) {
    boolean isMounted =
        fleet.current(set.getMetadata().getName()).filter(TlsMounts::hasPeer).isPresent();
    boolean mounts =
        peers.isPresent()
            ? peers.get().mode().isPresent()
            : isMounted || (settings.encryptsPeers() && unchanged(set).isEmpty());
    return names.identity(Fleet.labels(set)).filter(_ -> mounts);
  }

  /** Returns the current pod template of a StatefulSet, if it has one with the same image. */
  private Optional<PodSpec> unchanged(StatefulSet desired) {
    return fleet
        .current(desired.getMetadata().getName())
        .filter(pod -> TlsMounts.image(pod).equals(image(desired)));
  }

  private boolean isRestrictedRouter(StatefulSet set) {
    return settings.restrictsClients() && TlsNames.isRouter(Fleet.labels(set));
  }

  /** Restricted routers stay restricted while the state or the pods are unavailable. */
  private boolean keepsRestrictions(StatefulSet set) {
    return unchanged(set).filter(pod -> TlsMounts.restricts(pod, settings)).isPresent();
  }

  /** Returns why routers cannot be restricted now. */
  private Optional<Applied.Held> clientObstacle() {
    if (settings.issuedClientTls().isPresent() && !available.contains(names.clients())) {
      return Optional.of(unavailable(names.clients()));
    }
    if (settings.hasAccessFile() && !available.contains(names.access())) {
      return Optional.of(unavailable(names.access()));
    }
    return peers.isEmpty() ? Optional.of(unavailable(names.state())) : Optional.empty();
  }

  private Applied.Held unavailable(String name) {
    String cause = problems.isEmpty() ? "a CA replacement must finish first" : problems.getFirst();
    return new Applied.Held(Reason.WaitingForCertificates, "waiting for " + name + ": " + cause);
  }

  private static NetworkPolicy withClients(
      NetworkPolicy policy, List<NetworkPolicyIngressRule> rules) {
    NetworkPolicy changed = new NetworkPolicyBuilder(policy).build();
    changed.getSpec().getIngress().removeIf(ClientIngress::coversClientPort);
    changed.getSpec().getIngress().addAll(0, rules);
    return changed;
  }

  /** Returns the rules by which the existing version of a policy admits clients. */
  private static List<NetworkPolicyIngressRule> clientRules(
      NetworkPolicy desired, List<HasMetadata> existing) {
    return existing.stream()
        .filter(object -> ObjectKey.of(object).equals(ObjectKey.of(desired)))
        .flatMap(policy -> ((NetworkPolicy) policy).getSpec().getIngress().stream())
        .filter(ClientIngress::coversClientPort)
        .toList();
  }

  private static String image(StatefulSet set) {
    return TlsMounts.image(Fleet.template(set));
  }
}
