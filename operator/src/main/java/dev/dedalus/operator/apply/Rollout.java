package dev.dedalus.operator.apply;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Orders a rolling update: a logical node is changed only when all others of its component and plan
 * are ready. Restarting as many nodes as the component survives would leave no margin for a crash.
 * A node that is already down may always be changed, because the change may repair it.
 *
 * <p>In a sharded plan, a logical node with an unready pod still serves its other shards. Two such
 * nodes are not updated at the same time, because each shard would lose two pods in turn.
 */
final class Rollout {
  private final Map<String, Integer> survives = new HashMap<>();
  private final Map<String, TreeSet<String>> busy = new HashMap<>();
  private final Map<String, TreeSet<String>> updating = new HashMap<>();
  private final boolean isSharded;

  Rollout(PlanContent plan, List<StatefulSet> sets) {
    isSharded = plan.sharding() != null;
    for (PlannedPart part : plan.components()) {
      survives.merge(part.component(), part.survives(), Math::max);
    }
    for (StatefulSet set : sets) {
      if (!StatefulSetState.of(set).isSettled()) {
        busy.computeIfAbsent(group(set), name -> new TreeSet<>()).add(instance(set));
      }
      if (!StatefulSetState.of(set).current()) {
        updating.computeIfAbsent(group(set), name -> new TreeSet<>()).add(instance(set));
      }
    }
  }

  /** Why a set may not be changed now; empty if it may, and its node counts as down from now on. */
  Optional<String> enter(StatefulSet set) {
    TreeSet<String> down = busy.computeIfAbsent(group(set), name -> new TreeSet<>());
    TreeSet<String> changing = updating.computeIfAbsent(group(set), name -> new TreeSet<>());
    TreeSet<String> awaited = down;
    if (down.contains(instance(set))) {
      boolean servesShards = isSharded && StatefulSetState.of(set).ready() > 0;
      awaited = servesShards && !changing.contains(instance(set)) ? changing : new TreeSet<>();
    }
    if (awaited.isEmpty()) {
      down.add(instance(set));
      changing.add(instance(set));
      return Optional.empty();
    }
    return Optional.of(
        "waiting to update "
            + set.getMetadata().getName()
            + " until "
            + component(set)
            + " "
            + String.join(", ", awaited)
            + " is ready");
  }

  /** Whether updating a StatefulSet blocks requests that would otherwise be answered. */
  boolean interrupts(StatefulSet set) {
    boolean isAlone =
        set.getSpec().getTemplate().getMetadata().getLabels().containsKey(ObjectLabels.COMPONENT)
            ? survives.getOrDefault(component(set), 0) == 0
            : StatefulSetState.of(set).wanted() == 1;
    return isAlone && StatefulSetState.of(set).isSettled();
  }

  /** The waiting nodes of a migration's target say nothing about the nodes that serve. */
  private static String group(StatefulSet set) {
    return set.getMetadata().getLabels().get(ObjectLabels.PLAN) + "/" + component(set);
  }

  private static String component(StatefulSet set) {
    return label(set, ObjectLabels.COMPONENT);
  }

  private static String instance(StatefulSet set) {
    return label(set, ObjectLabels.INSTANCE);
  }

  /** Routers have neither label, and count as one node of one component. */
  private static String label(StatefulSet set, String name) {
    return set.getSpec().getTemplate().getMetadata().getLabels().getOrDefault(name, "router");
  }
}
