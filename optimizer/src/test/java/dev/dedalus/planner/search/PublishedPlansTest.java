package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.plan.Aims;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Prediction;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.StepsFile;
import dev.dedalus.plan.Workload;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the search finds alone, beside steps that people wrote. */
class PublishedPlansTest {
  @ParameterizedTest
  @CsvSource({
    "benchmark/voting, voting-relay-steps.json",
    "benchmark/twopc, twopc-published-steps.json",
    "benchmark/paxos, paxos-published-steps.json",
    "benchmark/pbft, pbft-published-steps.json",
    "kv, kv-acceptors-steps.json"
  })
  @Tag("tier-2")
  void findsAsMuchOnAsManyPods(String name, String steps) {
    CheckedProgram program = Programs.library(name).ephemeral();
    Workload workload = Workload.equalShares(program);
    Prediction byHand =
        planned(Planner.follow(program, workload, Goals.NONE, StepsFile.read(steps))).predicted();

    Prediction found =
        planned(Planner.plan(program, workload, Aims.pods(byHand.pods()))).predicted();

    // Pods that bring less than 2 % are left out.
    assertTrue(
        found.throughputPerSecond() >= 0.98 * byHand.throughputPerSecond(),
        found + " against " + byHand);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv", "lock", "log"})
  @Tag("slow-rewrites")
  void withoutShardsTheReplicasAreTheLimit(String name) {
    CheckedProgram program = Programs.library(name).ephemeral();

    Plan plan =
        planned(
            Planner.plan(
                program, Workload.equalShares(program), Aims.without(Aims.pods(20), "sharding")));

    assertEquals("replica", plan.predicted().busiest());
    List<Refusal> helping = plan.refusals().stream().filter(Refusal::wouldHelp).toList();
    assertTrue(
        helping.stream()
            .anyMatch(refusal ->
                refusal.component().equals("replica")
                    && refusal.rewrite().equals("co-hash-partitioning")),
        helping::toString);
  }

  private static Plan planned(PlanResult result) {
    return assertInstanceOf(PlanResult.Planned.class, result).plan();
  }
}
