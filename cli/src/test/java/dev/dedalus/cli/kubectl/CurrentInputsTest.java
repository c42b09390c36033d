package dev.dedalus.cli.kubectl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Prediction;
import dev.dedalus.syntax.SourceText;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

class CurrentInputsTest {
  private static final String MANIFEST =
      """
      apiVersion: dedalus.dev/v1alpha1
      kind: DedalusProtocol
      metadata: {name: p}
      spec: {program: {library: benchmark/voting}, workload: %s}
      """;

  private final Plan stored = plan(MANIFEST.formatted("{}"));

  @Test
  void anEditThatKeepsThePodsChangesThePrediction() {
    String edited = MANIFEST.formatted("{transport: Http}");

    Plan current =
        CurrentInputs.of(stored, Serialization.unmarshal(edited, ProtocolResource.class));

    assertEquals(stored.hash(), current.hash());
    assertEquals(Prediction.ROUTER, current.predicted().busiest());
    assertEquals(plan(edited).predicted(), current.predicted());
  }

  @Test
  void aWorkloadOfAnotherProgramIsIgnored() {
    String edited = MANIFEST.formatted("{requests: [{name: put}]}");

    assertSame(
        stored, CurrentInputs.of(stored, Serialization.unmarshal(edited, ProtocolResource.class)));
  }

  private static Plan plan(String manifest) {
    ReadResult reading = ManifestInputs.read(new SourceText("p.yaml", manifest));
    return PlanningOutcome.search(reading, reading.inputs().orElseThrow()).plan().orElseThrow();
  }
}
