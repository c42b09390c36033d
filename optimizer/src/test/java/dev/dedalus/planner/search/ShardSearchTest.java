package dev.dedalus.planner.search;

import static dev.dedalus.plan.ShardedPrograms.STORE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.plan.Aims;
import dev.dedalus.plan.FieldValues;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.plan.ShardedPrograms;
import dev.dedalus.plan.Workload;
import dev.dedalus.plan.WorkloadData;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShardSearchTest {
  private static final CheckedProgram UNDECLARED =
      Programs.checked(ShardedPrograms.STORE_TEXT.replace(" sharded by key", ""));

  @Test
  void shardsAProgramThatNoOtherRewriteScales() {
    Plan plan = planned(STORE, Aims.pods(16));
    assertTrue(plan.placement().shards() > 1);
    assertTrue(plan.predicted().pods() <= 16);
    assertTrue(throughput(plan) > 1.5 * throughput(planned(UNDECLARED, Aims.pods(16))));
    assertInstanceOf(Certificate.Holds.class, CertificateChecker.check(PlanJson.write(plan)));
  }

  @Test
  void addsNoShardsWithoutGoalsOrWhereTheyGainTooLittle() {
    assertEquals(1, shards(Goals.NONE));
    assertEquals(1, shards(Aims.pods(4)));
    // Two more pods would partition the replicas, but then the one router is almost as busy.
    Workload updates =
        Workload.equalShares(STORE)
            .with(WorkloadData.NONE.with("key", new FieldValues.Recurring(100, 0)));
    PlanResult oneRouter =
        Planner.plan(STORE, updates, Aims.withRouters(6, Goals.Entry.ROUTERS, 1));
    assertEquals(1, ((PlanResult.Planned) oneRouter).plan().placement().shards());
    assertEquals(1, shards(Aims.throughput(1_000)));
  }

  @Test
  void prefersOtherRewritesThatGainAsMuch() {
    CheckedProgram stateless =
        Programs.checked(
            """
            program echo;
            function encrypt(key: bytes, v: bytes) -> (c: bytes) pure;
            request ask(id: int, key: bytes) sharded by key -> told;
            reply told(id: int, secret: bytes);
            component server {
              told@c(id, s) :~ ask(c, id, k), encrypt(k, k, s).
            }
            """);
    Plan plan = planned(stateless, Aims.pods(8));
    assertEquals(1, plan.placement().shards());
    assertTrue(plan.placement().part("server").partitions() > 1);
  }

  @Test
  void respectsTheCapAndDisabledRewrites() {
    assertTrue(shards(Aims.pods(24)) > 2);
    assertEquals(2, shards(Aims.pods(24).withShards(new ShardBounds(1, 3))));
    assertEquals(1, shards(Aims.pods(24).withShards(new ShardBounds(1, 1))));
    assertEquals(1, shards(Aims.without(Aims.pods(24), "sharding")));
    assertEquals(1, shards(Aims.without(Aims.pods(24), "shard-partitioning")));
    assertEquals(2, shards(stored(Aims.without(Aims.pods(24), "sharding"), 2)));
  }

  @Test
  void everyPlanKeepsTheStoredShards() {
    List<Step> onePartition = List.of(Step.sharding(16));
    Workload workload = Workload.equalShares(STORE);
    for (Goals goals : List.of(Goals.NONE, Aims.pods(4), Aims.throughput(10))) {
      assertEquals(onePartition, steps(planned(STORE, stored(goals, 16))));
      assertEquals(onePartition, steps(Planner.base(STORE, workload, stored(goals, 16))));
      assertEquals(onePartition, steps(Plan.unestimated(STORE, workload, stored(goals, 16))));
    }
    assertEquals(16, shards(Aims.pods(24).withShards(new ShardBounds(16, 2))));
    assertEquals(onePartition, steps(unreachable(stored(Aims.pods(3), 16)).best()));
    assertEquals("entry", unreachable(stored(Aims.relay(9), 16)).goal());
  }

  @Test
  void refusesStepsAndProgramsThatWouldMergeShards() {
    Workload workload = Workload.equalShares(STORE);
    Goals goals = stored(Goals.NONE, 16);
    for (PlanResult result :
        List.of(
            Planner.follow(STORE, workload, goals, List.of()),
            Planner.follow(STORE, workload, goals, ShardedPrograms.STEPS),
            Planner.plan(UNDECLARED, workload, goals))) {
      assertEquals(
          Planner.STORED_SHARDS,
          assertInstanceOf(PlanResult.StepRefused.class, result).refusal().condition());
    }
    assertInstanceOf(
        PlanResult.Planned.class,
        Planner.follow(STORE, workload, stored(Goals.NONE, 8), ShardedPrograms.STEPS));
  }

  /** Otherwise the operator would migrate again as soon as it has recorded the number. */
  @Test
  void planningAgainWithTheChosenShardsAsStoredGivesTheSamePlan() {
    for (Goals goals : List.of(Aims.pods(12), Aims.pods(21), Aims.throughput(500_000))) {
      Plan plan = planned(STORE, goals);
      assertTrue(plan.placement().shards() > 1, goals::toString);
      assertEquals(plan.hash(), planned(STORE, stored(goals, plan.placement().shards())).hash());
    }
  }

  @Test
  void followingTheHelpForAnUnreachableGoalGivesAPlan() {
    Goals goals = Aims.throughput(500_000);
    Plan needed = planned(STORE, goals);
    assertTrue(GoalBounds.UTILISATION * throughput(needed) >= 500_000);
    String help = unreachable(Aims.withPods(goals, 4)).help();
    int pods = needed.predicted().pods();
    assertTrue(help.startsWith("set maxPods to " + pods + ", or"), help);
    assertEquals(needed.hash(), planned(STORE, Aims.withPods(goals, pods)).hash());
    double lower = Double.parseDouble(help.replaceAll(".*throughput to (\\d+) .*", "$1"));
    planned(STORE, Aims.withPods(Aims.throughput(lower), 4));
  }

  @Test
  void namesTheLimitThatMakesAGoalUnreachable() {
    Goals goals = Aims.throughput(500_000);
    assertExplains(goals.withShards(new ShardBounds(1, 1)), "shards, more than the cap of 1");
    assertExplains(goals.withRouters(1), "routers, more than 1");
    assertExplains(Aims.withCpu(goals, 1), "cores, more than 1");
    assertExplains(Aims.throughput(1e9), "a plan has at most 64 shards");
  }

  private static void assertExplains(Goals goals, String reason) {
    String message = unreachable(goals).message();
    assertTrue(message.contains(reason), message);
  }

  private static Goals stored(Goals goals, int shards) {
    return goals.withShards(ShardBounds.atLeast(shards));
  }

  private static int shards(Goals goals) {
    return planned(STORE, goals).placement().shards();
  }

  private static double throughput(Plan plan) {
    return plan.predicted().throughputPerSecond();
  }

  private static List<Step> steps(Plan plan) {
    return plan.steps().stream().map(AppliedStep::step).toList();
  }

  private static Plan planned(CheckedProgram program, Goals goals) {
    PlanResult result = Planner.plan(program, Workload.equalShares(program), goals);
    if (result instanceof PlanResult.Unreachable unreachable) {
      throw new AssertionError(unreachable.message());
    }
    return assertInstanceOf(PlanResult.Planned.class, result).plan();
  }

  private static PlanResult.Unreachable unreachable(Goals goals) {
    return assertInstanceOf(
        PlanResult.Unreachable.class, Planner.plan(STORE, Workload.equalShares(STORE), goals));
  }
}
