package dev.dedalus.operator.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.build.PlanConfigMap;
import dev.dedalus.operator.plan.UnsafePlan;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.rewrite.Refusal;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlanWarningsTest {
  @Test
  void reportsAPlanOnceWhileItIsRemembered() throws Exception {
    ConfigMap unsafe =
        map(
            "unsafe",
            Map.of(PlanResource.WHOLE_PLAN, PlanConfigMap.pack(UnsafePlan.read().text())));
    PlanWarnings warnings = new PlanWarnings();
    assertEquals("PlanUnsafe", warnings.report(unsafe, true).orElseThrow().reason());
    assertTrue(warnings.report(unsafe, true).isEmpty());
    for (int other = 0; other < PlanWarnings.REMEMBERED_MAX; other++) {
      assertTrue(warnings.report(map("unreadable-" + other, Map.of()), true).isEmpty());
    }
    assertTrue(warnings.report(unsafe, true).isPresent());
  }

  @Test
  void reportsAnInternalErrorOfThePlanner() throws Exception {
    Refusal error =
        new Refusal(
            "search", "", List.of(), Refusal.INTERNAL_ERROR, "", 0, "internal error: x", false);
    Plan plan = Planner.base(UnsafePlan.read().plan()).withRefusals(List.of(error));
    ConfigMap map =
        map("plan", Map.of(PlanResource.WHOLE_PLAN, PlanConfigMap.pack(PlanJson.write(plan))));
    ProtocolEvent event = new PlanWarnings().report(map, false).orElseThrow();
    assertEquals("PlannerError", event.reason());
    assertEquals(plan.internalErrors(), List.of(event.message()));
  }

  private static ConfigMap map(String name, Map<String, String> data) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName(name)
        .withUid(name)
        .endMetadata()
        .withBinaryData(data)
        .build();
  }
}
