package dev.dedalus.planner.search;

import static dev.dedalus.plan.ShardedPrograms.STORE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.plan.Aims;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LimitDiagnosisTest {
  private static final CheckedProgram VOTING = Programs.library("benchmark/voting");

  @Test
  void saysNothingWithoutUnusedPods() {
    assertEquals(Optional.empty(), diagnosis(planned(STORE, Goals.NONE)));
    assertEquals(Optional.empty(), diagnosis(planned(STORE, Aims.pods(4))));
  }

  @Test
  void theNamedBudgetGivesAFasterPlan() {
    assertMorePodsHelp(Programs.library("chain"), 6);
    assertMorePodsHelp(Programs.library("chain"), 9);
    assertMorePodsHelp(Programs.library("quorum-write"), 7);
  }

  @Test
  @Tag("tier-2")
  void namesALargerBudgetForAPlanThatUsesAllItsPods() {
    // Voting needs more partitions, and Paxos needs further rewrites.
    for (Plan plan :
        List.of(
            planned(VOTING, Aims.pods(8)),
            planned(Programs.library("benchmark/paxos"), Aims.pods(8)))) {
      assertEquals(Optional.empty(), diagnosis(plan));
      String remedy = LimitDiagnosis.remedy(plan, MachineProfile.SHIPPED);
      assertFaster(planned(plan.program(), Aims.pods(number(remedy, "needs (\\d+) pods"))), plan);
    }
  }

  @Test
  void theNamedNumberOfRoutersGivesAFasterPlan() {
    Plan plan = planned(STORE, Aims.withRouters(60, Goals.Entry.ROUTERS, 1));
    int routers = number(plan, "needs (\\d+) routers \\(access.routers.max is 1\\)");
    assertFaster(planned(STORE, Aims.withRouters(60, Goals.Entry.ROUTERS, routers)), plan);
  }

  @Test
  void theNamedNumberOfShardsGivesAFasterPlan() {
    Plan plan = planned(STORE, Aims.pods(24).withShards(new ShardBounds(1, 2)));
    int shards = number(plan, "needs (\\d+) shards \\(at most 2 may be used\\)");
    assertFaster(planned(STORE, Aims.pods(24).withShards(new ShardBounds(1, shards))), plan);
  }

  @Test
  void namesTheOtherGoals() {
    assertSays("its throughput goal", planned(STORE, Aims.withPods(Aims.throughput(10), 24)));
    assertSays("maxCpu", planned(STORE, Aims.withCpu(Aims.pods(24), 4)));
    assertSays("maxCpu", planned(VOTING, Aims.withCpu(Aims.pods(24), 4)));
  }

  @Test
  void namesTheLimitsThatNoBudgetLifts() {
    Goals disabled = Aims.without(Aims.pods(24), "sharding");
    assertSays("No allowed rewrite can partition", planned(STORE, disabled));
    assertSays("is disabled", planned(STORE, disabled.withShards(ShardBounds.atLeast(2))));
    assertSays("socket operations", planned(STORE, Aims.pods(1_000).withRoutersAsNeeded()));
  }

  @Test
  @Tag("tier-2")
  void namesTheClientsThatLimitThePartitions() {
    Workload workload = new Workload(Workload.equalShares(VOTING).requests(), OptionalInt.of(120));
    PlanResult result =
        Planner.plan(VOTING.ephemeral(), workload, Aims.withRouters(60, Goals.Entry.ROUTERS, 30));

    assertEquals(
        "More partitions of leader need more sessions than workload.clients states.",
        LimitDiagnosis.remedy(
            assertInstanceOf(PlanResult.Planned.class, result).plan(), MachineProfile.SHIPPED));
  }

  @Test
  void blamesNoLimitForAPlanThatWasNotSearched() {
    assertSays(
        "allows a faster plan", Planner.base(STORE, Workload.equalShares(STORE), Aims.pods(24)));
  }

  private static void assertMorePodsHelp(CheckedProgram program, int budget) {
    Plan plan = planned(program, Aims.pods(budget));
    assertFaster(planned(program, Aims.pods(number(plan, "needs (\\d+) pods\\."))), plan);
  }

  private static void assertFaster(Plan next, Plan plan) {
    assertTrue(
        next.predicted().throughputPerSecond() >= 1.1 * plan.predicted().throughputPerSecond(),
        next.predicted() + " against " + plan.predicted());
  }

  private static void assertSays(String reason, Plan plan) {
    String text = diagnosis(plan).orElseThrow();
    assertTrue(text.contains(reason), text);
  }

  private static int number(Plan plan, String pattern) {
    return number(diagnosis(plan).orElseThrow(), pattern);
  }

  private static int number(String text, String pattern) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertTrue(matcher.find(), text);
    return Integer.parseInt(matcher.group(1));
  }

  private static Optional<String> diagnosis(Plan plan) {
    return LimitDiagnosis.unusedPods(plan, MachineProfile.SHIPPED);
  }

  private static Plan planned(CheckedProgram program, Goals goals) {
    PlanResult result = Planner.plan(program, Workload.equalShares(program), goals);
    return assertInstanceOf(PlanResult.Planned.class, result).plan();
  }
}
