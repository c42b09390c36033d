package dev.dedalus.operator.fetch;

import dev.dedalus.operator.build.ClientIngress;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.ObjectNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import java.util.Optional;

/**
 * Which sources can connect to a protocol's routers now. It follows from the objects and not from
 * the spec, which is not applied while it is paused, invalid or refused.
 */
public enum ClientExposure {
  /** The routers' NetworkPolicy admits every source. */
  EVERY_SOURCE,
  /** The protocol has pods, but its routers have no NetworkPolicy. */
  NO_POLICY,
  /** The routers' NetworkPolicy admits only some sources, or none. */
  RESTRICTED,
  /** Every source can connect, and all routers have access rules. */
  AUTHENTICATED,
  /** Like {@link #AUTHENTICATED}, but a rolling update has not replaced all routers yet. */
  AUTHENTICATED_AFTER_UPDATE,
  /** The protocol has no pods yet. */
  NOT_RUNNING;

  /** Determines the exposure from a protocol's StatefulSets and NetworkPolicies. */
  public static ClientExposure of(String protocol, List<? extends HasMetadata> objects) {
    if (objects.stream().noneMatch(StatefulSet.class::isInstance)) {
      return NOT_RUNNING;
    }
    String name = new ObjectNames(protocol).routers();
    for (HasMetadata object : objects) {
      if (object instanceof NetworkPolicy policy && policy.getMetadata().getName().equals(name)) {
        return ClientIngress.admitsEverySource(policy)
            ? ofRouters(objects).orElse(EVERY_SOURCE)
            : RESTRICTED;
      }
    }
    return ofRouters(objects).orElse(NO_POLICY);
  }

  /** Returns empty unless the routers of all plans have access rules. */
  private static Optional<ClientExposure> ofRouters(List<? extends HasMetadata> objects) {
    List<StatefulSet> routers =
        objects.stream()
            .filter(StatefulSet.class::isInstance)
            .map(StatefulSet.class::cast)
            .filter(set ->
                "router"
                    .equals(set.getSpec().getSelector().getMatchLabels().get(ObjectLabels.ROLE)))
            .toList();
    if (routers.isEmpty()
        || !routers.stream().map(ClientChecks::of).allMatch(ClientChecks::credentials)) {
      return Optional.empty();
    }
    boolean isCurrent = routers.stream().allMatch(set -> StatefulSetState.of(set).current());
    return Optional.of(isCurrent ? AUTHENTICATED : AUTHENTICATED_AFTER_UPDATE);
  }

  /** Returns whether every pod of the cluster can send requests. */
  public boolean isOpen() {
    return this == EVERY_SOURCE || this == NO_POLICY;
  }
}
