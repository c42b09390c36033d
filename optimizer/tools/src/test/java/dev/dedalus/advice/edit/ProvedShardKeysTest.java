package dev.dedalus.advice.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.advice.Advice;
import dev.dedalus.advice.Adviser;
import dev.dedalus.advice.TimeLimit;
import dev.dedalus.advice.compare.EditComparison;
import dev.dedalus.advice.compare.Verdict;
import dev.dedalus.advice.source.ProgramTexts;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.explain.ExplainedPlan;
import dev.dedalus.planner.explain.ExplanationText;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.testing.Tested;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Advice and plans for a replicated component. */
class ProvedShardKeysTest {

  private static final String CACHE = Tested.resource("/dev/dedalus/replicated/cache.ded");
  private static final String UNSHARDED = CACHE.replace(" sharded by key", "");

  @Test
  void editsOnlyTheDeclarationsOfTheSource() {
    List<CandidateEdit> edits = CandidateEdits.of(Edits.start(UNSHARDED), "store");
    assertEquals(
        List.of("declare `sharded by key` on `get`, `put`, `remove` and `data`"),
        Edits.summaries(edits));
    assertEquals(CACHE, edits.getFirst().source().text());
  }

  @Test
  @Tag("slow-tune")
  void theComparisonFindsAnotherReplyOfAService() {
    String service =
        """
        program echo;
        request ask(key: string) -> told;
        reply told(n: int);
        service server survives 1 {
          table asked(key: string);
          asked{key} :+ ask{key}.
          told{n: 1} :~ ask{key}, asked{key}.
          told{n: 0} :~ ask{key}, !asked{key}.
        }
        """;
    EditComparison comparison = new EditComparison(Tested.program(service), CancellationToken.NONE);
    assertInstanceOf(
        Verdict.Differs.class, comparison.compare(Tested.program(service.replace("n: 1", "n: 0"))));
  }

  @Test
  @Tag("slow-tune")
  void anUnshardedServiceGetsTheClausesAndNoRefusals() {
    Plan plan = plan(UNSHARDED, 8);
    assertEquals(List.of(), plan.refusals());
    List<Advice> advice =
        Adviser.tune(
                plan,
                ProgramTexts.of(plan.program()),
                MachineProfile.SHIPPED,
                TimeLimit.NONE,
                _ -> {})
            .advice();
    assertEquals(1, advice.size());
    assertEquals(List.of(), advice.getFirst().effects().differences());
    assertTrue(
        advice.getFirst().effects().notes().toString().contains("found no difference"),
        advice::toString);
    String text = ExplanationText.of(ExplainedPlan.of(plan));
    assertTrue(text.contains("The keys are provably independent"), text);
    assertTrue(text.contains("raft::append_entries"), text);
    assertFalse(text.contains("raft::request_vote"), text);
  }

  @Test
  @Tag("slow-tune")
  void aShardedServiceScalesWithItsPods() {
    Plan small = plan(CACHE, 4);
    Plan large = plan(CACHE, 16);
    assertEquals(1, small.placement().shards());
    assertTrue(
        large.predicted().throughputPerSecond() > 3 * small.predicted().throughputPerSecond());
    for (Plan plan : List.of(small, large)) {
      String text = ExplanationText.summary(ExplainedPlan.of(plan));
      assertTrue(text.contains("The sharding is proved"), text);
    }
  }

  private static Plan plan(String text, int pods) {
    CheckedProgram program = Programs.checked(text);
    Goals goals = Goals.NONE.withRoutersAsNeeded().within(OptionalDouble.empty(), pods);
    PlanResult result = Planner.plan(program, Workload.equalShares(program), goals);
    return assertInstanceOf(PlanResult.Planned.class, result).plan();
  }
}
