package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cost.CostFactors;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.placement.Gate;
import dev.dedalus.plan.Aims;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.NumberedVotes;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.testing.Tested;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpstreamSearchTest {
  private static final Goals BUDGET = Aims.pods(40);

  @Test
  void onlyTheCounterMovesAndTheRestIsPartitioned() {
    Plan plan = plan(NumberedVotes.program(), BUDGET);
    assertEquals(NumberedVotes.gate().rules(), plan.steps().getFirst().step().rules());
    assertEquals(Set.of("leader_turn::begin"), partitionedGate(plan).logged());
    assertTrue(speedUp(plan) >= 2, () -> "speed-up " + speedUp(plan));
    Tested.assertPasses(
        TestRunner.run(plan.placement(), Checker.tests(plan.program()).getFirst(), 1, 5, _ -> {}));
    assertEquals(
        "No allowed rewrite can partition leader_turn, because a keyed gate has one upstream node.",
        LimitDiagnosis.remedy(plan, MachineProfile.SHIPPED));
  }

  @Test
  void theGateAndItsBarrierCountAsThreeHops() {
    assertEquals(
        3, plan(NumberedVotes.program(), Aims.withHops(BUDGET, 3)).predicted().addedHops());
    assertFalse(hasKeyedGate(plan(NumberedVotes.program(), Aims.withHops(BUDGET, 2))));
  }

  @Test
  void disabledGatesAreNotUsed() {
    CheckedProgram program = NumberedVotes.program();
    assertFalse(hasKeyedGate(plan(program, Aims.without(BUDGET, "keyed-decoupling"))));
  }

  @Test
  void aPeriodicTimerFiresUpstream() {
    String retry = "timer again every 1s; ask@v(s, x) :~ again(), open(s, _, _, x), voter(v).";
    Plan plan = plan(NumberedVotes.program("", retry), BUDGET);
    Gate gate = partitionedGate(plan);
    assertEquals(Set.of(gate.from() + "::again"), gate.broadcast());
  }

  @Test
  void anEventWithoutTheKeyIsBroadcast() {
    CheckedProgram program =
        NumberedVotes.program(
            "request nudge(id: int) -> nudged; reply nudged(id: int);",
            """
            nudged@c(id) :~ nudge(c, id).
            ask@v(s, x)  :~ nudge(c, _), open(s, c, _, x), voter(v).
            """);
    Workload rarely =
        new Workload(
            List.of(
                new Workload.RequestLoad("go", 200, 16), new Workload.RequestLoad("nudge", 1, 16)));
    Gate gate =
        partitionedGate(((PlanResult.Planned) Planner.plan(program, rarely, BUDGET)).plan());
    assertEquals(Set.of(gate.from() + "::nudge"), gate.broadcast());
  }

  @Test
  void theClockIsReadUpstream() {
    String text =
        Tested.resource("numbered-votes.ded")
            .replace(
                "begin(n + i + 1, c, id, x) :-",
                "begin(n + i + 1, c, id, x) :- self::clock(_, _),");
    Plan plan = plan(Programs.checked(text).logged(), BUDGET);
    assertTrue(plan.placement().readsClock(plan.placement().part(partitionedGate(plan).from())));
  }

  @ParameterizedTest
  @CsvSource({"threepc, 8, 2.2", "caspaxos, 24, 2.6", "bracha, 38, 6.6"})
  @Tag("tier-2")
  void aProtocolThatNumbersItsRequestsScalesAsWritten(String name, int pods, double speedUpMin)
      throws IOException {
    CheckedProgram program =
        Programs.checked(Files.readString(Path.of("corpus", name + ".ded"))).logged();
    Plan plan = plan(program, Aims.withRouters(pods, Goals.Entry.ROUTERS, 16));
    assertTrue(partitionedGate(plan).isKeyed());
    assertTrue(speedUp(plan) >= speedUpMin, () -> "speed-up " + speedUp(plan));
  }

  @Test
  @Tag("tier-2")
  void durableAcceptorsArePartitionedBehindAnAcknowledgedGate() throws PlanFormatException {
    CheckedProgram paxos = Programs.library("benchmark/paxos").logged();
    Goals goals = Aims.withRouters(19, Goals.Entry.ROUTERS, 16);
    // With the default costs, the gate gains less than it must.
    MachineProfile profile =
        MachineProfile.SHIPPED.withFactors(CostFactors.from(Map.of("acceptor", 1.5)));
    PlanResult result =
        Planner.plan(paxos, Workload.equalShares(paxos), goals, profile, CancellationToken.NONE);
    Plan plan = assertInstanceOf(PlanResult.Planned.class, result).plan();
    assertTrue(plan.placement().acknowledgedGateTo("acceptor").isPresent());
    assertTrue(plan.placement().part("acceptor").partitions() > 1);
    assertTrue(
        plan.predicted().throughputPerSecond()
            >= 2 * Planner.base(plan, profile).predicted().throughputPerSecond());
  }

  private static Gate partitionedGate(Plan plan) {
    assertEquals(1, plan.placement().gates().size(), plan.steps()::toString);
    Gate gate = plan.placement().gates().getFirst();
    assertEquals(1, plan.placement().part(gate.from()).partitions());
    assertTrue(plan.placement().part(gate.to()).partitions() > 1);
    return gate;
  }

  private static boolean hasKeyedGate(Plan plan) {
    return plan.placement().gates().stream().anyMatch(Gate::isKeyed);
  }

  private static double speedUp(Plan plan) {
    return plan.predicted().throughputPerSecond()
        / Planner.base(plan).predicted().throughputPerSecond();
  }

  private static Plan plan(CheckedProgram program, Goals goals) {
    return ((PlanResult.Planned) Planner.plan(program, Workload.equalShares(program), goals))
        .plan();
  }
}
