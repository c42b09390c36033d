package dev.dedalus.cli.analyze;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.cli.analyze.Analysis.PartCosts;
import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.ObservedLoad;
import dev.dedalus.cli.bench.ProcessWork;
import dev.dedalus.cli.table.Explanation;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.encoding.Json;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.ClientCalls;
import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.syntax.SourceText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AnalysisTest {
  private static final String MANIFEST =
      """
      {"apiVersion": "dedalus.dev/v1alpha1", "kind": "DedalusProtocol", "metadata": {"name": "p"},
       "spec": {"program": {"library": "benchmark/voting"}, "durability": {"mode": "Ephemeral"},
                "workload": {"transport": "Binary"},
                "goals": {"throughput": 100000, "maxPods": 6}}}
      """;
  private static final Plan PLAN = plan(MANIFEST);
  private static final double SMALL_STEPS = 1;
  private static final double LARGE_STEPS = 0.01;

  @Test
  void aPatchFromALocalRunInPlaintextPaysForTheManifestsTls() throws Exception {
    ObservedLoad load = load(ClientTransport.HTTP, 15_000, 60, 25, SMALL_STEPS);
    ClientCalls closed = deployment(Map.of()).access();
    Deployment local =
        new Deployment(
            "p", PLAN, MachineProfile.SHIPPED, ClientCalls.BINARY, closed, Map.of(), false);

    assertTrue(
        patched(Analysis.of(local, load)).routers()
            > patched(Analysis.of(deployment(Map.of()), load)).routers());
  }

  @Test
  void thePatchForSaturatedRoutersMeetsTheGoalAtTheMeasuredCosts() throws Exception {
    ObservedLoad load = load(ClientTransport.HTTP, 15_000, 60, 25, SMALL_STEPS);

    Analysis analysis = Analysis.of(deployment(Map.of()), load);

    assertEquals(Optional.of("router"), analysis.bottleneck().map(PartCosts::name));
    Plan patched = patched(analysis);
    assertEquals(
        ((PlanResult.Planned) analysis.remedy().result()).plan().predicted(), patched.predicted());
    // At 70 %, a router serves 11,667 requests of 60 µs, and fewer if it shares its batches.
    assertEquals(10, patched.routers());
    assertEquals(
        List.of(), patched.steps(), "a node with small steps says nothing about its capacity");
  }

  @Test
  void saturatedNodesRaiseTheirPrices() throws Exception {
    Analysis analysis =
        Analysis.of(deployment(Map.of()), load(ClientTransport.BINARY, 90_000, 2, 10, LARGE_STEPS));

    assertEquals(Optional.of("leader"), analysis.bottleneck().map(PartCosts::name));
    assertFalse(patched(analysis).steps().isEmpty());
    assertFalse(analysis.remedy().patch().path("spec").has("workload"));
  }

  @Test
  void aBusyNodeWithSmallStepsIsNoBottleneck() {
    ObservedLoad load = load(ClientTransport.BINARY, 2_000, 100, 450, SMALL_STEPS);

    String text = AnalysisReport.of(deployment(Map.of()), load, Explanation.Format.text);

    assertTrue(text.contains("Bottleneck: none at this load."), text);
    assertTrue(text.contains("Next step:  None."), text);
  }

  @Test
  void largeStepsShowTheCostsBeforeAnyPodIsBusy() {
    Analysis analysis =
        Analysis.of(deployment(Map.of()), load(ClientTransport.BINARY, 30_000, 2, 10, LARGE_STEPS));

    assertEquals(Optional.empty(), analysis.bottleneck());
    double factor = analysis.remedy().patch().at("/spec/plan/costFactors/leader").asDouble();
    assertEquals(
        10, factor * PLAN.predicted().loadMicrosPerRequest().getOrDefault("leader", 0.0), 0.5);
  }

  @Test
  void aCpuLimitMakesAPodBusier() {
    ObservedLoad load = load(ClientTransport.HTTP, 4_000, 60, 25, SMALL_STEPS);

    Analysis analysis = Analysis.of(deployment(Map.of("router-0", 0.25)), load);

    assertEquals(0.96, analysis.bottleneck().orElseThrow().utilization(), 1e-9);
  }

  @Test
  void thePageHasBothPicturesAndThePatch() {
    ObservedLoad load = load(ClientTransport.HTTP, 15_000, 60, 25, SMALL_STEPS);

    String page = AnalysisReport.of(deployment(Map.of()), load, Explanation.Format.html);

    for (String text :
        List.of("<h2>Predicted</h2>", "<h2>Measured</h2>", "60.00 µs, busiest", "{\"spec\":")) {
      assertTrue(page.contains(text), text);
    }
  }

  private static Deployment deployment(Map<String, Double> cores) {
    ClientCalls closed = new ClientCalls(ClientTransport.HTTP, true, false);
    return new Deployment("p", PLAN, MachineProfile.SHIPPED, closed, closed, cores, false);
  }

  /** Returns a load that costs each participant a fifth of the leader's time. */
  private static ObservedLoad load(
      ClientTransport transport,
      double perSecond,
      double routerMicros,
      double leaderMicros,
      double steps) {
    List<BenchReport.Node> nodes =
        new ArrayList<>(List.of(node("router-0", "router", routerMicros, steps)));
    for (PhysicalNode node : PLAN.placement().nodes()) {
      nodes.add(
          node(
              node.name(),
              node.part(),
              leaderMicros / (node.part().equals("leader") ? 1 : 5),
              steps));
    }
    return new ObservedLoad(
        perSecond, transport, new TreeMap<>(Map.of("command", 1_000.0)), nodes, Optional.empty());
  }

  private static BenchReport.Node node(String name, String part, double micros, double steps) {
    return new BenchReport.Node(
        name, part, micros, 0, 0, 0, 0, new ProcessWork(micros, steps, 1, 0, 0, 0, 0, 0, 0, 0));
  }

  private static Plan patched(Analysis analysis) throws IOException {
    JsonNode manifest = Json.MAPPER.readTree(MANIFEST);
    return plan(
        Json.MAPPER.readerForUpdating(manifest).readValue(analysis.remedy().patch()).toString());
  }

  private static Plan plan(String manifest) {
    ReadResult reading = ManifestInputs.read(new SourceText("p.yaml", manifest));
    assertEquals(List.of(), reading.findings());
    PlanningOutcome outcome =
        PlanningOutcome.search(reading, reading.inputs().orElseThrow(), CancellationToken.NONE);
    assertEquals(List.of(), outcome.findings());
    return outcome.plan().orElseThrow();
  }
}
