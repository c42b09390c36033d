package dev.dedalus.planner.search;

import dev.dedalus.analysis.KeyFlow;
import dev.dedalus.placement.Computation;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Route;
import dev.dedalus.semantics.Relation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Shortens partition keys to the values that both ends of a channel have in common, so that a
 * message stays within its hash slot. The results are only proposals, which the rewrites check.
 */
final class SharedKeys {
  private final Placement placement;
  private final KeyFlow flow;

  SharedKeys(Placement placement, KeyFlow flow) {
    this.placement = placement;
    this.flow = flow;
  }

  /**
   * Returns the keys of arrivals that would align a route, and the routes before and after it.
   *
   * @return empty if the ends have no common value, or need no change
   */
  Map<String, Key> aligning(Route route, Distribution sender, Distribution receiver) {
    if (!(sender instanceof Distribution.ByKey from)
        || !(receiver instanceof Distribution.ByKey to)) {
      return Map.of();
    }
    Part part = placement.part(route.from());
    Key received = to.keys().get(route.relation());
    if (received == null || flow.preserves(part, from.keys(), route.relation(), received)) {
      return Map.of();
    }
    List<Computation> common =
        received.terms().stream()
            .filter(term -> flow.carries(part, from.keys(), route.relation(), term))
            .toList();
    return common.isEmpty() ? Map.of() : flow.spread(route.relation(), new Key(common));
  }

  /**
   * Returns the keys of a part's requests and channels, each replaced by the wanted key if it
   * contains that key.
   */
  Map<String, Key> shortened(Part part, Distribution distribution, Map<String, Key> wanted) {
    Map<String, Key> keys = new TreeMap<>();
    if (distribution instanceof Distribution.ByKey own) {
      own.keys()
          .forEach((name, key) -> {
            Relation relation = placement.relation(part.component(), name).orElseThrow();
            if (relation.isArrival() && relation.kind() != Relation.Kind.TIMER) {
              Key shorter = wanted.getOrDefault(name, key);
              keys.put(name, key.terms().containsAll(shorter.terms()) ? shorter : key);
            }
          });
    }
    return keys;
  }
}
