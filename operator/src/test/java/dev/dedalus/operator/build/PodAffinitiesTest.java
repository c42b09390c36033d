package dev.dedalus.operator.build;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.operator.FrozenPlans;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PodAffinitiesTest {
  private static final String OWN_HOST = "must avoid hostname NotIn [2]";

  @Test
  void byDefaultZonesAreAPreference() {
    List<String> expected = List.of(OWN_HOST, "may avoid zone NotIn [2]", "may join zone In [2]");
    assertEquals(expected, thirdAcceptor("{}"));
    assertEquals(expected, thirdAcceptor("{zones: {spread: Preferred}}"));
  }

  @Test
  void requiredZonesAreConstraints() {
    List<String> expected = List.of(OWN_HOST, "must avoid zone NotIn [2]", "must join zone In [2]");
    assertEquals(expected, thirdAcceptor("{zones: {spread: Required}}"));
    assertEquals(expected, thirdAcceptor("{zones: {spread: Required, count: 4}}"));
  }

  @Test
  void logicalNodesShareFewerZonesButNoHost() {
    assertEquals(
        List.of(OWN_HOST, "must avoid zone NotIn [0, 2]", "must join zone In [0, 2]"),
        thirdAcceptor("{zones: {spread: Required, count: 2}}"));
  }

  @Test
  void sharedHostsAreOnlyAvoided() {
    assertEquals(
        List.of("may avoid hostname NotIn [2]", "may avoid zone NotIn [2]", "may join zone In [2]"),
        thirdAcceptor("{allowSharedHosts: true}"));
    assertEquals(thirdAcceptor("{}"), thirdAcceptor("{allowSharedHosts: false}"));
  }

  @Test
  void onlyPartsWithVolumesChooseTheZone() {
    String instance = "dedalus.dev/instance In [0]";
    List<String> anchored = List.of(instance, "dedalus.dev/part In [store]");
    assertEquals(List.of(anchored, anchored), joinedPods(true));
    assertEquals(List.of(List.of(instance), List.of(instance)), joinedPods(false));
  }

  /** The pods that each of two parts must join. The first part has no volume. */
  private static List<List<String>> joinedPods(boolean secondHasVolume) {
    String plan =
        """
        components:
        - {name: front, component: store, instances: 3, partitions: 1, logs: false}
        - {name: store, component: store, instances: 3, partitions: 1, logs: %s}
        """
            .formatted(secondHasVolume);
    Blueprint blueprint = FrozenPlans.blueprint("durable", "{zones: {spread: Required}}", plan);
    return blueprint.plan().components().stream()
        .map(part -> PodAffinities.ofNode(blueprint, part, 0).getPodAffinity())
        .map(join -> join.getRequiredDuringSchedulingIgnoredDuringExecution().getFirst())
        .map(term ->
            term.getLabelSelector().getMatchExpressions().stream()
                .map(one -> one.getKey() + " " + one.getOperator() + " " + one.getValues())
                .toList())
        .toList();
  }

  @Test
  void routersPreferDifferentZonesOnRequest() {
    Affinity routers =
        PodAffinities.ofRouters(FrozenPlans.blueprint("sharded", "{zones: {spread: Required}}"));
    assertEquals(
        List.of("kubernetes.io/hostname", PodAffinities.ZONE),
        routers.getPodAntiAffinity().getPreferredDuringSchedulingIgnoredDuringExecution().stream()
            .map(term -> term.getPodAffinityTerm().getTopologyKey())
            .toList());
  }

  private static List<String> thirdAcceptor(String spec) {
    Blueprint blueprint = FrozenPlans.blueprint("sharded", spec);
    Affinity affinity = PodAffinities.ofNode(blueprint, blueprint.plan().components().get(1), 2);
    List<String> terms = new ArrayList<>();
    var apart = affinity.getPodAntiAffinity();
    var together = affinity.getPodAffinity();
    apart
        .getRequiredDuringSchedulingIgnoredDuringExecution()
        .forEach(term -> terms.add("must avoid " + text(term)));
    apart
        .getPreferredDuringSchedulingIgnoredDuringExecution()
        .forEach(term -> terms.add("may avoid " + text(term.getPodAffinityTerm())));
    together
        .getRequiredDuringSchedulingIgnoredDuringExecution()
        .forEach(term -> terms.add("must join " + text(term)));
    together
        .getPreferredDuringSchedulingIgnoredDuringExecution()
        .forEach(term -> terms.add("may join " + text(term.getPodAffinityTerm())));
    return terms;
  }

  private static String text(PodAffinityTerm term) {
    var instances = term.getLabelSelector().getMatchExpressions().getFirst();
    return "%s %s %s"
        .formatted(
            term.getTopologyKey().replaceFirst(".*/", ""),
            instances.getOperator(),
            instances.getValues());
  }
}
