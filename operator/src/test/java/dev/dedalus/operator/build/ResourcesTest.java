package dev.dedalus.operator.build;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.crds.PodSettings;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.operator.FrozenPlans;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ResourcesTest {
  private static final String NEW = "{podDefaults: " + PlanContent.POD_DEFAULTS_LATEST + "}";

  @Test
  void aNodeWithAWalRequestsItsMemoryLimit() {
    assertEquals(List.of("512Mi/512Mi", "256Mi/512Mi"), nodeAndRouter("durable", "{}", NEW));
    assertEquals(
        List.of("2Gi/2Gi", "256Mi/2Gi"),
        nodeAndRouter("durable", "{pods: {resources: {limits: {memory: 2Gi}}}}", NEW));
    assertEquals(
        List.of("300Mi/512Mi", "300Mi/512Mi"),
        nodeAndRouter("durable", "{pods: {resources: {requests: {memory: 300Mi}}}}", NEW));
    assertEquals(List.of("256Mi/512Mi", "256Mi/512Mi"), nodeAndRouter("small", "{}", NEW));
  }

  @Test
  void aPlanOfAnEarlierOperatorGetsTheSameRequests() {
    for (String stored : List.of("{}", "{podDefaults: 1}")) {
      assertEquals(List.of("512Mi/512Mi", "256Mi/512Mi"), nodeAndRouter("durable", "{}", stored));
    }
  }

  private static List<String> nodeAndRouter(String plan, String spec, String planFields) {
    List<StatefulSet> sets = FrozenPlans.sets(FrozenPlans.blueprint(plan, spec, planFields));
    return Stream.of(sets.getFirst(), sets.getLast())
        .map(set -> set.getSpec().getTemplate().getSpec().getContainers().getFirst())
        .map(container -> memory(container.getResources()))
        .toList();
  }

  @Test
  void cpuIsLoadTimesThroughputAndAQuarter() {
    // 4 µs * 100,000 / s = 0.4 cores
    assertEquals("500m", cpu(4, 100_000.0));
    assertEquals("1", cpu(8, 100_000.0));
  }

  @Test
  void cpuNeverExceedsTheOneCoreThatAProcessCanUse() {
    assertEquals("1", cpu(9, 100_000.0));
    assertEquals("1", cpu(38.6, 1e18));
  }

  @Test
  void cpuHasALeast() {
    assertEquals("50m", cpu(4, null));
    assertEquals("50m", cpu(0.001, 10.0));
  }

  @Test
  void aRequestRaisesALimitThatNobodyWrote() {
    assertEquals("1Gi/1Gi", memory(resources("memory", "1Gi", null)));
    assertEquals("300Mi/512Mi", memory(resources("memory", "300Mi", null)));
  }

  @Test
  void aLimitLowersARequestThatNobodyWrote() {
    assertEquals("64Mi/64Mi", memory(resources("memory", null, "64Mi")));
    assertEquals("256Mi/1Gi", memory(resources("memory", null, "1Gi")));
    ResourceRequirements cpu = resources("cpu", null, "0.01");
    assertEquals("0.01", String.valueOf(cpu.getRequests().get("cpu")));
  }

  @Test
  void whatWasWrittenStaysAsItWas() {
    assertEquals("2Gi/1Gi", memory(resources("memory", "2Gi", "1Gi")));
  }

  private static ResourceRequirements resources(
      String name, @Nullable String request, @Nullable String limit) {
    PodSettings.Resources written =
        new PodSettings.Resources(
            request == null ? Map.of() : Map.of(name, request),
            limit == null ? Map.of() : Map.of(name, limit));
    return Resources.with(
        Resources.ofRouter(FrozenPlans.blueprint("small", "{}", NEW)), List.of(written));
  }

  private static String memory(ResourceRequirements resources) {
    return resources.getRequests().get("memory") + "/" + resources.getLimits().get("memory");
  }

  private static String cpu(double micros, @Nullable Double throughput) {
    return Resources.cpu(micros, throughput).toString();
  }
}
