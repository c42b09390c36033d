package dev.dedalus.cli.calibrate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.ObservedLoad;
import dev.dedalus.cli.bench.ProcessWork;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.placement.Part;
import dev.dedalus.plan.ClientCalls;
import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.Plan;
import dev.dedalus.planner.explain.ExplainedPlan;
import dev.dedalus.syntax.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ObservedCostsTest {
  private static final String MANIFEST =
      """
      apiVersion: dedalus.dev/v1alpha1
      kind: DedalusProtocol
      metadata: {name: items}
      spec: {program: {library: quorum-write}, workload: {transport: Binary}, goals: {maxPods: 14}}
      """;

  @Test
  void skewIsNotAlsoCountedAsASlowerMachine() {
    ReadResult reading = ManifestInputs.read(new SourceText("items", MANIFEST));
    Plan plan =
        PlanningOutcome.search(reading, reading.inputs().orElseThrow()).plan().orElseThrow();
    Map<String, Double> loads =
        ExplainedPlan.of(plan, MachineProfile.SHIPPED.times(2, 3, 1.5))
            .shown()
            .prediction()
            .loadMicrosPerRequest();
    List<BenchReport.Node> nodes = new ArrayList<>();
    for (Part part : plan.placement().parts()) {
      double busiest = Objects.requireNonNull(loads.get(part.name()));
      nodes.add(node(part.name(), busiest, 1.5));
      nodes.add(node(part.name(), busiest / 3, 0.5));
    }

    for (int router = 0; router < plan.routers(); router++) {
      nodes.add(node("router", Objects.requireNonNull(loads.get("router")), router));
    }
    ObservedLoad load =
        new ObservedLoad(1, ClientTransport.BINARY, new TreeMap<>(), nodes, Optional.empty());
    MachineProfile observed =
        new ObservedCosts(plan, load, MachineProfile.SHIPPED, ClientCalls.BINARY, _ -> 1).profile();

    assertEquals(1.5, observed.skew(), 1e-9);
    assertEquals(2, observed.messageMicros() / MachineProfile.SHIPPED.messageMicros(), 0.01);
    assertEquals(
        3, observed.routerMessageMicros() / MachineProfile.SHIPPED.routerMessageMicros(), 0.02);
  }

  private static BenchReport.Node node(String part, double cpuMicros, double received) {
    ProcessWork work = new ProcessWork(cpuMicros, 0, received, 0, 0, 0, 0, 0, 0, 0);
    return new BenchReport.Node(part + received, part, cpuMicros, 0, 0, 0, 0, work);
  }
}
