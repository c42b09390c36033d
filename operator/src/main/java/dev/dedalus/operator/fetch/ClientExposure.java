package dev.dedalus.operator.fetch;

import dev.dedalus.crds.status.TlsSummary;
import dev.dedalus.operator.build.ClientIngress;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.ObjectNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which clients can use a protocol's routers now. It follows from the objects and from the routers'
 * reports, and not from the spec, which is not applied while it is paused, invalid or refused.
 */
public enum ClientExposure {
  /** Clients need no credentials, and the routers' NetworkPolicy admits every source. */
  EVERY_SOURCE,
  /** Clients need no credentials, and the routers have no NetworkPolicy. */
  NO_POLICY,
  /** Clients need no credentials, and the routers' NetworkPolicy admits only some sources. */
  RESTRICTED,
  /** All routers require credentials. */
  AUTHENTICATED,
  /** The protocol has no routers yet. */
  NOT_RUNNING;

  /** Determines the exposure from a protocol's StatefulSets, NetworkPolicies and TLS status. */
  public static ClientExposure of(
      String protocol, List<? extends HasMetadata> objects, @Nullable TlsSummary tls) {
    if (objects.stream().noneMatch(ClientExposure::isRouterSet)) {
      return NOT_RUNNING;
    }
    if (tls != null && tls.requiresCredentials()) {
      return AUTHENTICATED;
    }
    String name = new ObjectNames(protocol).routers();
    for (HasMetadata object : objects) {
      if (object instanceof NetworkPolicy policy && policy.getMetadata().getName().equals(name)) {
        return ClientIngress.admitsEverySource(policy) ? EVERY_SOURCE : RESTRICTED;
      }
    }
    return NO_POLICY;
  }

  private static boolean isRouterSet(HasMetadata object) {
    return object instanceof StatefulSet set
        && "router".equals(set.getSpec().getSelector().getMatchLabels().get(ObjectLabels.ROLE));
  }

  /** Returns whether routers serve clients without credentials. */
  public boolean isOpen() {
    return this != AUTHENTICATED && this != NOT_RUNNING;
  }
}
