package dev.dedalus.operator.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.operator.apply.QuotaForecast.Step;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuotaForecastTest {
  private static final KubernetesSerialization YAML = new KubernetesSerialization();
  private static final PodSpec SMALL = pod("containers: [{resources: {requests: {cpu: 1}}}]");
  private static final PodSpec LARGE = pod("containers: [{resources: {limits: {cpu: 2}}}]");

  @Test
  void everyReplacementMustFitWithTheOldPodsShareFreed() {
    List<ResourceQuota> quotas = quota("hard: {cpu: 3, pods: 2}", "{cpu: 2, pods: 2}");
    Step deletion = new Step(SMALL, false);
    Step creation = new Step(LARGE, true);

    assertEquals(Optional.empty(), QuotaForecast.shortage(quotas, List.of(deletion, creation)));
    assertEquals(
        Optional.of("the ResourceQuota q limits cpu to 3, but the namespace would need 4"),
        QuotaForecast.shortage(quotas, List.of(deletion, creation, deletion, creation)));
  }

  @Test
  void anExceededQuotaRefusesEvenAnEqualPodButOnlyForResourcesThatItNeeds() {
    List<Step> restart = List.of(new Step(SMALL, false), new Step(SMALL, true));

    assertTrue(shortage("hard: {count/pods: 1}", "{count/pods: 2}", restart).isPresent());
    assertTrue(shortage("hard: {secrets: 1}", "{secrets: 2}", restart).isEmpty());
  }

  @Test
  void sidecarsCount() {
    PodSpec meshed =
        pod(
            """
            containers: [{resources: {requests: {cpu: 1}}}]
            initContainers:
            - {restartPolicy: Always, resources: {requests: {cpu: 2}}}
            - {resources: {requests: {cpu: 500m}}}
            """);
    List<Step> creation = List.of(new Step(meshed, true));

    assertTrue(shortage("hard: {requests.cpu: 3}", "{}", creation).isEmpty());
    assertTrue(shortage("hard: {requests.cpu: 2999m}", "{}", creation).isPresent());
  }

  @Test
  void aPodOfAnotherScopeFreesNothing() {
    String high =
        "hard: {pods: 1}, scopeSelector: {matchExpressions:"
            + " [{scopeName: PriorityClass, operator: In, values: [high]}]}";
    Step deletion = new Step(SMALL, false);
    Step promotion = new Step(pod("priorityClassName: high"), true);
    Step restart = new Step(SMALL, true);

    assertTrue(shortage(high, "{pods: 1}", List.of(deletion, promotion)).isPresent());
    assertTrue(shortage(high, "{pods: 1}", List.of(restart)).isEmpty());
    for (String scope : List.of("BestEffort", "Terminating", "CrossNamespacePodAffinity")) {
      assertTrue(
          shortage("hard: {pods: 0}, scopes: [" + scope + "]", "{}", List.of(restart)).isEmpty());
    }
  }

  private static Optional<String> shortage(String spec, String used, List<Step> steps) {
    return QuotaForecast.shortage(quota(spec, used), steps);
  }

  private static List<ResourceQuota> quota(String spec, String used) {
    return List.of(
        YAML.unmarshal(
            "kind: ResourceQuota\napiVersion: v1\nmetadata: {name: q}\nspec: {%s}\nstatus: {used: %s}"
                .formatted(spec, used),
            ResourceQuota.class));
  }

  private static PodSpec pod(String spec) {
    return YAML.unmarshal(spec, PodSpec.class);
  }
}
