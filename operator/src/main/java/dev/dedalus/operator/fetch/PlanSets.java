package dev.dedalus.operator.fetch;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.operator.build.ObjectLabels;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the StatefulSets of a plan's logical nodes and routers. Some may not exist yet. */
public final class PlanSets {
  private final PlanResource plan;
  private final List<StatefulSet> sets;

  /** Ignores the StatefulSets of other plans. */
  public PlanSets(PlanResource plan, List<StatefulSet> sets) {
    this.plan = plan;
    this.sets = sets.stream().filter(set -> ObjectLabels.belongsTo(set, plan)).toList();
  }

  /** A component of the program, with the parts into which the plan has split it. */
  public record Component(String name, List<PlannedPart> parts) {
    /** The number of logical nodes. */
    public int instances() {
      return parts.getFirst().instances();
    }

    /** The number of logical nodes that may be down at the same time. */
    public int survives() {
      return parts.stream().mapToInt(PlannedPart::survives).max().orElseThrow();
    }
  }

  /** Returns the components in the order of the plan. */
  public List<Component> components() {
    return plan.getSpec().current().components().stream()
        .collect(
            Collectors.groupingBy(PlannedPart::component, LinkedHashMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(entry -> new Component(entry.getKey(), List.copyOf(entry.getValue())))
        .toList();
  }

  /** Returns the StatefulSet of one part of a logical node. */
  public Optional<StatefulSet> of(PlannedPart part, int instance) {
    return labeled(ObjectLabels.PART, ObjectLabels.value(part.name()))
        .filter(set -> Integer.toString(instance).equals(labels(set).get(ObjectLabels.INSTANCE)))
        .findFirst();
  }

  /** Returns the routers' StatefulSet. */
  public Optional<StatefulSet> routers() {
    return labeled(ObjectLabels.ROLE, "router").findFirst();
  }

  private Stream<StatefulSet> labeled(String key, String value) {
    return sets.stream().filter(set -> value.equals(labels(set).get(key)));
  }

  private static Map<String, String> labels(StatefulSet set) {
    return set.getSpec().getTemplate().getMetadata().getLabels();
  }
}
