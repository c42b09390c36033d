package dev.dedalus.operator.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.operator.FrozenPlans;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The objects of the largest plan of a store like kv: 64 shards on 450 pods. */
class ShardedObjectsTest {
  private final Blueprint blueprint = FrozenPlans.blueprint("sharded");
  private final List<HasMetadata> objects = DesiredObjects.of(blueprint);

  @Test
  void eachPodSharesItsBudgetOnlyWithTheOtherPodsOfItsShards() {
    Map<String, PodDisruptionBudget> byPod =
        budgets().stream()
            .flatMap(budget ->
                budget.getSpec().getSelector().getMatchExpressions().stream()
                    .filter(expression -> expression.getOperator().equals("In"))
                    .map(LabelSelectorRequirement::getValues)
                    .flatMap(List::stream)
                    .map(pod -> Map.entry(pod, budget)))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    assertEquals(448, byPod.size());
    for (NodePod pod : NodePod.of(blueprint)) {
      PodDisruptionBudget budget = byPod.getOrDefault(pod.pod(), new PodDisruptionBudget());
      assertEquals(
          "sharded-" + pod.part().name() + "-nodes-" + pod.partition(),
          budget.getMetadata().getName());
      assertEquals(pod.part().instances() - 1, budget.getSpec().getMinAvailable().getIntVal());
    }
  }

  @Test
  void aDrainLeavesOneOfTwoRoutersAndTheyPreferDifferentHosts() {
    StatefulSet routers = (StatefulSet) objects.getLast();
    var pod = routers.getSpec().getTemplate();
    var budget = budgets().getFirst().getSpec();
    var apart =
        pod.getSpec()
            .getAffinity()
            .getPodAntiAffinity()
            .getPreferredDuringSchedulingIgnoredDuringExecution()
            .getFirst()
            .getPodAffinityTerm();

    assertEquals(1, routers.getSpec().getReplicas() - budget.getMaxUnavailable().getIntVal());
    assertEquals("kubernetes.io/hostname", apart.getTopologyKey());
    for (var selector : List.of(budget.getSelector(), apart.getLabelSelector())) {
      assertTrue(
          pod.getMetadata()
              .getLabels()
              .entrySet()
              .containsAll(selector.getMatchLabels().entrySet()));
    }
  }

  @Test
  void noObjectComesNearTheSizeLimit() {
    KubernetesSerialization json = new KubernetesSerialization();
    objects.forEach(object -> assertTrue(json.asJson(object).length() < 10_000, object::toString));
    assertTrue(PlanConfigMap.bytes(blueprint.plan(), "") < PlanConfigMap.BYTES_MAX / 8);
    assertEquals(8, objects.stream().filter(StatefulSet.class::isInstance).count());
  }

  private List<PodDisruptionBudget> budgets() {
    return objects.stream()
        .filter(PodDisruptionBudget.class::isInstance)
        .map(PodDisruptionBudget.class::cast)
        .toList();
  }
}
