package dev.dedalus.operator.migrate;

import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.ObjectNames;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and maintains the client Service's selector around a migration.
 *
 * <p>The selector normally matches the routers of all plans. It is narrowed to the old routers'
 * revision before new routers are created, and widened again when the old routers stop. A router
 * thus leaves the Service only by terminating, which drains its connections. Some proxies, such as
 * Cilium, would break the connections of a pod that a selector change removes.
 */
public final class RouterSelector {
  private RouterSelector() {}

  /**
   * The revision to which the selector must stay narrowed after a rollback, because routers of the
   * abandoned plan could still receive connections. Empty if the selector should be wide.
   *
   * @param routerSet the name of the active plan's router StatefulSet
   */
  public static String retainedRevision(Fetched fetched, String routerSet) {
    String revision = selector(fetched).getOrDefault(ObjectLabels.REVISION, "");
    boolean hasOtherRouters =
        otherRouters(fetched, routerSet).stream()
            .anyMatch(set -> !set.isMarkedForDeletion() || StatefulSetState.of(set).ready() > 0);
    return hasOtherRouters && revision.equals(revision(fetched, routerSet)) ? revision : "";
  }

  /** The revision of all pods of a StatefulSet; empty if it has several or is scaled to zero. */
  static String revision(Fetched fetched, String routerSet) {
    return fetched.ownSets().stream()
        .filter(set -> set.getMetadata().getName().equals(routerSet))
        .filter(set -> StatefulSetState.of(set).current() && StatefulSetState.of(set).wanted() > 0)
        .map(set -> set.getStatus().getUpdateRevision())
        .findFirst()
        .orElse("");
  }

  /** Whether the selector matches only some routers. Earlier operators narrowed by migration id. */
  public static boolean isNarrowed(Fetched fetched) {
    Map<String, String> selector = selector(fetched);
    return selector.containsKey(ObjectLabels.REVISION) || selector.containsKey(ObjectLabels.MOVE);
  }

  /** The router StatefulSets of other plans. */
  static List<StatefulSet> otherRouters(Fetched fetched, String routerSet) {
    return routers(fetched).stream()
        .filter(set -> !set.getMetadata().getName().equals(routerSet))
        .toList();
  }

  /** The router StatefulSets of all plans. */
  public static List<StatefulSet> routers(Fetched fetched) {
    return fetched.ownSets().stream()
        .filter(set ->
            "router".equals(set.getSpec().getSelector().getMatchLabels().get(ObjectLabels.ROLE)))
        .toList();
  }

  private static Map<String, String> selector(Fetched fetched) {
    return service(fetched).map(service -> service.getSpec().getSelector()).orElse(Map.of());
  }

  /** The client Service. */
  static Optional<Service> service(Fetched fetched) {
    String name = new ObjectNames(fetched.protocol().getMetadata().getName()).clients();
    return fetched.objects().stream()
        .filter(object -> object instanceof Service && object.getMetadata().getName().equals(name))
        .findFirst()
        .map(Service.class::cast);
  }
}
