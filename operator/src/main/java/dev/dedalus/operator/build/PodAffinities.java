package dev.dedalus.operator.build;

import dev.dedalus.crds.Zones;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinityBuilder;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAffinityTermBuilder;
import io.fabric8.kubernetes.api.model.PodAntiAffinityBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds scheduling constraints. Different logical nodes of a component must not share a host, or
 * one host failure would take down several. With {@code spec.allowSharedHosts}, that is only a
 * preference.
 *
 * <p>For zones, the logical nodes of a component form groups, by default one for each. The pods of
 * a group attract each other and repel the other groups. The attraction keeps most messages within
 * a zone, and keeps one group from occupying the zones that the others need. A topology spread
 * constraint cannot do this, because it counts pods and a logical node can have many.
 */
public final class PodAffinities {
  /** The label of a host that names its zone. */
  public static final String ZONE = "topology.kubernetes.io/zone";

  private static final String HOST = "kubernetes.io/hostname";
  private static final int APART = 100;
  private static final int TOGETHER = 50;

  private PodAffinities() {}

  static Affinity ofNode(Blueprint blueprint, PlannedPart part, int instance) {
    Map<String, String> labels = blueprint.labels().ofComponent(part.component());
    Zones zones = blueprint.spec().zones();
    List<String> group = group(zones, part.instances(), instance);
    PodAffinityTerm ownHost = term(HOST, selector(labels, "NotIn", List.of("" + instance)));
    PodAffinityTerm apart = term(ZONE, selector(labels, "NotIn", group));
    PodAffinityTerm together = term(ZONE, selector(labels, "In", group));
    PodAntiAffinityBuilder avoid = new PodAntiAffinityBuilder();
    PodAffinityBuilder join = new PodAffinityBuilder();
    if (blueprint.spec().mayShareHosts()) {
      avoid.addToPreferredDuringSchedulingIgnoredDuringExecution(
          new WeightedPodAffinityTerm(ownHost, APART));
    } else {
      avoid.addToRequiredDuringSchedulingIgnoredDuringExecution(ownHost);
    }
    if (zones != null && zones.spread() == Zones.Spread.Required) {
      avoid.addToRequiredDuringSchedulingIgnoredDuringExecution(apart);
      // The scheduler exempts the first pod of a group from the affinity to its own group.
      join.addToRequiredDuringSchedulingIgnoredDuringExecution(
          withVolumes(together, blueprint, part.component()));
    } else {
      avoid.addToPreferredDuringSchedulingIgnoredDuringExecution(
          new WeightedPodAffinityTerm(apart, APART));
      join.addToPreferredDuringSchedulingIgnoredDuringExecution(
          new WeightedPodAffinityTerm(together, TOGETHER));
    }
    return new AffinityBuilder()
        .withPodAntiAffinity(avoid.build())
        .withPodAffinity(join.build())
        .build();
  }

  /**
   * Narrows a term to the parts with volumes, if the component also has others. During a zone
   * outage, a part without a volume could otherwise move to a spare zone, and require its siblings
   * to follow although their volumes cannot.
   */
  private static PodAffinityTerm withVolumes(
      PodAffinityTerm term, Blueprint blueprint, String component) {
    List<PlannedPart> parts =
        blueprint.plan().components().stream()
            .filter(part -> part.component().equals(component))
            .toList();
    List<String> anchors =
        parts.stream()
            .filter(PlannedPart::hasLogs)
            .map(part -> ObjectLabels.value(part.name()))
            .toList();
    if (anchors.isEmpty() || anchors.size() == parts.size()) {
      return term;
    }
    return new PodAffinityTermBuilder(term)
        .editLabelSelector()
        .addToMatchExpressions(new LabelSelectorRequirement(ObjectLabels.PART, "In", anchors))
        .endLabelSelector()
        .build();
  }

  /** Returns the numbers of the logical nodes that share a zone with one of them. */
  private static List<String> group(@Nullable Zones zones, int instances, int instance) {
    int count = zones == null || zones.count() == null ? instances : zones.count();
    return IntStream.range(0, instances)
        .filter(other -> other % count == instance % count)
        .mapToObj(Integer::toString)
        .toList();
  }

  /** Routers may outnumber the zones and the hosts, so they have only preferences. */
  static Affinity ofRouters(Blueprint blueprint) {
    LabelSelector routers =
        new LabelSelectorBuilder().withMatchLabels(blueprint.labels().ofRouters()).build();
    PodAntiAffinityBuilder apart = new PodAntiAffinityBuilder();
    for (String topology : blueprint.spec().zones() == null ? List.of(HOST) : List.of(HOST, ZONE)) {
      apart.addToPreferredDuringSchedulingIgnoredDuringExecution(
          new WeightedPodAffinityTerm(term(topology, routers), APART));
    }
    return new AffinityBuilder().withPodAntiAffinity(apart.build()).build();
  }

  /** Returns whether a pod must avoid the zones of other logical nodes. */
  public static boolean requiresZone(Pod pod) {
    return mustAvoid(pod.getSpec(), ZONE);
  }

  /** Returns whether a pod must avoid the hosts of other logical nodes. */
  public static boolean requiresHost(PodSpec pod) {
    return mustAvoid(pod, HOST);
  }

  private static boolean mustAvoid(@Nullable PodSpec pod, String topology) {
    Affinity affinity = pod == null ? null : pod.getAffinity();
    return affinity != null
        && affinity.getPodAntiAffinity() != null
        && affinity
            .getPodAntiAffinity()
            .getRequiredDuringSchedulingIgnoredDuringExecution()
            .stream()
            .filter(
                term -> topology.equals(term.getTopologyKey()) && term.getLabelSelector() != null)
            .flatMap(term -> term.getLabelSelector().getMatchExpressions().stream())
            .anyMatch(expression -> ObjectLabels.INSTANCE.equals(expression.getKey()));
  }

  private static LabelSelector selector(
      Map<String, String> labels, String operator, List<String> instances) {
    return new LabelSelectorBuilder()
        .withMatchLabels(labels)
        .addNewMatchExpression()
        .withKey(ObjectLabels.INSTANCE)
        .withOperator(operator)
        .withValues(instances)
        .endMatchExpression()
        .build();
  }

  private static PodAffinityTerm term(String topology, LabelSelector pods) {
    return new PodAffinityTermBuilder().withTopologyKey(topology).withLabelSelector(pods).build();
  }
}
