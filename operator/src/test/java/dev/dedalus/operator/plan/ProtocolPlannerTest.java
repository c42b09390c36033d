package dev.dedalus.operator.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.crds.manifest.ManifestReader;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.operator.Samples;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.planner.search.Planner;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProtocolPlannerTest {
  private static final String IMAGE = "example/node:1";

  private final Plan plan = search();

  ProtocolPlannerTest() throws IOException {}

  private static Plan search() throws IOException {
    var manifest = ManifestReader.read("test", Samples.text("voting-small")).manifest();
    Inputs inputs =
        ManifestInputs.of(manifest.orElseThrow(), Optional.empty()).inputs().orElseThrow();
    return switch (Planner.plan(inputs.program(), inputs.workload(), inputs.goals())) {
      case PlanResult.Planned(Plan found) -> found;
      case PlanResult.Unreachable unreachable -> throw new AssertionError(unreachable.message());
      case PlanResult.StepRefused refused -> throw new AssertionError(refused.refusal());
    };
  }

  @Test
  void whatIsCertifiedIsRecordedWithItsCertificate() {
    PlanOutcome outcome = ProtocolPlanner.outcome(plan, PlanJson.write(plan), IMAGE);
    assertEquals(
        "holds: 1 steps, each derived again",
        outcome instanceof PlanOutcome.Made made ? made.content().certificate() : outcome);
  }

  /** As a rewrite with a mistake would make it. */
  @Test
  void whatIsNotCertifiedIsNotApplied() {
    String wrong = PlanJson.write(plan).replace("\"votes\": [ \"#2\", \"#3\" ]", "\"votes\": [ ]");
    assertEquals(
        new PlanOutcome.Failed(
            Reason.NotCertified,
            "plan "
                + plan.hash()
                + ", step 1, failed the certificate check: the head of r2 has another key (votes(s, c, id, v));"
                + " please report this internal error"),
        ProtocolPlanner.outcome(plan, wrong, IMAGE));
  }
}
