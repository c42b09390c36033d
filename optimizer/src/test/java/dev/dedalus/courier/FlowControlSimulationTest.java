package dev.dedalus.courier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.dedalus.history.WrongAnswerException;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.testing.Tested;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * With tiny quotas, memory is bounded, messages finish once and in order, and stalls are repaired.
 */
class FlowControlSimulationTest {
  private static final int SEEDS = Integer.getInteger("flow.seeds", 2);
  private static final int MUTANT_SEEDS = Integer.getInteger("flow.mutantSeeds", 12);
  private static final CheckedProgram FLOWS = Tested.program(FlowScenario.program());

  private static StepFunctionCache functions(CheckedProgram program) {
    return new StepFunctionCache(Placement.asWritten(program));
  }

  private static void assumeSelected(Enum<?> one) {
    assumeTrue(one.name().matches(System.getProperty("flow.only", ".*")), "not selected");
  }

  @Test
  @Tag("tier-2")
  void theChannelsOfACycleShareAStage() {
    assertEquals(
        Map.of("page", 1, "relay", 2, "leaf", 3, "payroll", 1, "credit", 2, "rumor", 1),
        ServiceContract.of(FLOWS).handlers().values().stream()
            .filter(one -> one.name().matches("page|relay|leaf|payroll|credit|rumor"))
            .collect(Collectors.toMap(Handler::name, Handler::stage)));
  }

  @Test
  @Tag("tier-2")
  void aFanOutFinishesAndALoopStallsUntilItIsPurged() {
    StepFunctionCache functions = functions(FLOWS);
    assertEquals(false, new FlowRun(functions, FlowScenario.UPGRADE, FlowMutant.NONE, 1).run());
    assertEquals(true, new FlowRun(functions, FlowScenario.LOOP_PURGED, FlowMutant.NONE, 1).run());
  }

  @ParameterizedTest
  @Tag("slow-flow-control")
  @EnumSource
  void aScenarioFinishesOrStallsUntilItsRepair(FlowScenario scenario) {
    assumeSelected(scenario);
    StepFunctionCache functions = functions(FLOWS);
    for (int seed = 0; seed < SEEDS; seed++) {
      boolean hasStalled = new FlowRun(functions, scenario, FlowMutant.NONE, seed).run();
      System.err.printf("%s, seed %d: %s%n", scenario, seed, hasStalled ? "repaired" : "finished");
    }
  }

  @ParameterizedTest
  @Tag("slow-flow-control")
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void aMutantIsCaught(FlowMutant mutant) {
    assumeSelected(mutant);
    StepFunctionCache functions =
        functions(
            mutant.editsExpansion() ? Tested.program(mutant.edited(ProgramText.of(FLOWS))) : FLOWS);
    for (int seed = 0; seed < MUTANT_SEEDS; seed++) {
      try {
        var _ = new FlowRun(functions, mutant.scenario, mutant, seed).run();
      } catch (WrongAnswerException caught) {
        String violation = String.valueOf(caught.getMessage());
        System.err.printf("%s, seed %d: %s%n", mutant, seed, violation);
        assertTrue(violation.matches(mutant.violation), violation);
        return;
      }
    }
    fail(mutant + " survives");
  }
}
