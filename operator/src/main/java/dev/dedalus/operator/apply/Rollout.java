package dev.dedalus.operator.apply;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.PodProblem;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.replicas.Assessment;
import dev.dedalus.operator.replicas.Contact;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Orders a rolling update: a logical node is changed only when all others of its component and plan
 * are ready. Restarting as many nodes as the component survives would leave no margin for a crash.
 * A node that is already down may always be changed, because the change may repair it.
 *
 * <p>In a sharded plan, a logical node with an unready pod still serves its other shards. Two such
 * nodes are not updated at the same time, because each shard would lose two pods in turn.
 *
 * <p>A node never waits for a node that may need it. A StatefulSet with too few replicas gets them
 * at once, because the others may lack a quorum. A node whose anti-affinity is being removed does
 * not wait for unscheduled pods, because its own pods may be what keeps them off a host. A blocked
 * node does not wait for an empty one, which can join only after the repair.
 */
final class Rollout {
  private final Map<String, Integer> survives = new HashMap<>();
  private final Set<String> onlyInMemory = new HashSet<>();
  private final Map<String, StatefulSet> desired = new HashMap<>();
  private final Map<String, Set<String>> down = new HashMap<>();
  private final Map<String, Set<String>> updating = new HashMap<>();
  private final Map<String, Set<String>> unscheduled = new HashMap<>();
  private final Map<String, Set<String>> blocked = new HashMap<>();
  private final boolean isSharded;

  Rollout(
      PlanContent plan,
      List<StatefulSet> actual,
      List<StatefulSet> desired,
      List<PodProblem> problems) {
    isSharded = plan.sharding() != null;
    boolean isDurable = plan.components().stream().anyMatch(PlannedPart::hasLogs);
    for (PlannedPart part : plan.components()) {
      survives.merge(ObjectLabels.value(part.component()), part.survives(), Math::max);
      if (!isDurable
          && part.survives() > 0
          && (part.remembers() != null || !part.keeps().isEmpty())) {
        onlyInMemory.add(ObjectLabels.value(part.component()));
      }
    }
    for (StatefulSet set : desired) {
      this.desired.put(name(set), set);
      if (actual.stream().noneMatch(one -> name(one).equals(name(set)))) {
        nodes(down, set).add(instance(set));
      }
    }
    for (StatefulSet set : actual) {
      if (!StatefulSetState.of(set).isSettled() || lacksReplicas(set)) {
        nodes(down, set).add(instance(set));
      }
      if (!StatefulSetState.of(set).current()) {
        nodes(updating, set).add(instance(set));
      }
      if (problems.stream()
          .anyMatch(problem -> problem.is(Reason.ServiceBlocked) && problem.isOf(set))) {
        nodes(blocked, set).add(instance(set));
      }
      if (problems.stream().anyMatch(problem -> problem.noHost() && problem.isOf(set))) {
        nodes(unscheduled, set).add(instance(set));
      }
    }
  }

  /** Adds the pods that are down although their StatefulSet does not say so yet. */
  void addDownPods(Assessment assessment) {
    desired.values().stream()
        .filter(
            set -> assessment.podsOf(set).anyMatch(pod -> assessment.contact(pod) == Contact.DOWN))
        .forEach(set -> nodes(down, set).add(instance(set)));
  }

  /** Whether {@link #enter} would succeed. */
  boolean mayEnter(StatefulSet set) {
    return awaited(set).isEmpty();
  }

  /** Why a set may not be changed now; empty if it may, and its node counts as down from now on. */
  Optional<String> enter(StatefulSet set) {
    Set<String> awaited = awaited(set);
    if (awaited.isEmpty()) {
      nodes(down, set).add(instance(set));
      nodes(updating, set).add(instance(set));
      nodes(unscheduled, set).removeIf(node -> node.equals(instance(set)) && isServing(set));
      return Optional.empty();
    }
    return Optional.of(
        "waiting to update %s until %s %s is ready"
            .formatted(name(set), component(set), String.join(", ", awaited)));
  }

  /** Whether updating a StatefulSet blocks requests that would otherwise be answered. */
  boolean interrupts(StatefulSet set) {
    if (!StatefulSetState.of(set).isSettled() || !isServing(set)) {
      return false;
    }
    if (!set.getSpec()
        .getTemplate()
        .getMetadata()
        .getLabels()
        .containsKey(ObjectLabels.COMPONENT)) {
      // A lone router gets a second pod.
      return false;
    }
    int margin = survives.getOrDefault(component(set), 0);
    Set<String> others = nodes(down, set);
    return margin == 0
        || (!others.contains(instance(set)) && others.size() == margin && awaited(set).isEmpty());
  }

  /** Returns the logical nodes that must be ready before a StatefulSet may change. */
  private Set<String> awaited(StatefulSet set) {
    Set<String> awaited = new TreeSet<>();
    if (!nodes(down, set).contains(instance(set))) {
      awaited.addAll(nodes(down, set));
    } else if (!StatefulSetState.of(set).isSeen() && isServing(set)) {
      // Its last change may have restarted no pod.
      awaited.addAll(nodes(down, set));
      awaited.remove(instance(set));
    } else if (isSharded
        && isServing(set)
        && !lacksReplicas(set)
        && !nodes(updating, set).contains(instance(set))) {
      awaited.addAll(nodes(updating, set));
      if (nodes(blocked, set).contains(instance(set))) {
        awaited.retainAll(nodes(blocked, set));
      }
    }
    StatefulSet wanted = desired.get(name(set));
    // State that lives only in the peers' memory could be lost with a further node down.
    if (wanted != null
        && !onlyInMemory.contains(component(set))
        && SchedulingChange.onlyRelaxes(set, wanted)) {
      awaited.removeAll(nodes(unscheduled, set));
    }
    return awaited;
  }

  private boolean lacksReplicas(StatefulSet set) {
    StatefulSet wanted = desired.get(name(set));
    return wanted != null
        && StatefulSetState.of(set).wanted() < StatefulSetState.of(wanted).wanted();
  }

  private static boolean isServing(StatefulSet set) {
    return StatefulSetState.of(set).ready() > 0;
  }

  private static Set<String> nodes(Map<String, Set<String>> byGroup, StatefulSet set) {
    return byGroup.computeIfAbsent(group(set), _ -> new TreeSet<>());
  }

  private static String name(StatefulSet set) {
    return set.getMetadata().getName();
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
