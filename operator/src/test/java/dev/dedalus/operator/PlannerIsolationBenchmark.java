package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.plan.HarmfulFunction;
import dev.dedalus.operator.plan.HarmfulFunction.Harm;
import dev.dedalus.operator.plan.PlannerMemory;
import dev.dedalus.operator.plan.PlannerProcess;
import dev.dedalus.operator.validate.Validated;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Measures what the planner process costs, and how long a harmful manifest delays another one. */
@NeedsCluster
@Isolated("it measures time")
class PlannerIsolationBenchmark {
  /** Each of 1,000 branches forwards every price to all others. */
  private static final String MESSAGE_LOOP =
      """
      goals: {maxPods: 2}
      program:
        inline: |
          program prices;
          request announce(branch: int, cents: int) sharded by branch -> done;
          reply done();
          channel price(branch: int, cents: int) sharded by branch;
          service chain survives 0 {
            table known(branch: int, cents: int) key (branch) sharded by branch;
            price{branch, cents}        :~ announce{branch, cents}.
            done{}                      :~ announce{}.
            known{branch, cents}        :+ price{branch, cents}.
            price{branch: other, cents} :~ price{branch, cents}, other in 1..1000, other != branch.
          }
      """;

  /** The first plan includes the start of the process. */
  @Test
  void aPlanTakesAtMostThreeSecondsLonger() throws IOException {
    double worst = 0;
    try (var process =
        new PlannerProcess(
            new PlannerMemory(PlannerMemory.of(512).heapMebibytes(), Long.MAX_VALUE))) {
      for (String sample : List.of("tickets", "kv", "store")) {
        long start = System.nanoTime();
        Validated.Valid valid = Samples.valid(Samples.text(sample));
        var _ = Samples.blueprint(Samples.text(sample));
        double inside = secondsSince(start);
        start = System.nanoTime();
        process.check(valid.source(), CancellationToken.NONE);
        process.plan(valid, Samples.IMAGE, OptionalInt.empty(), CancellationToken.NONE);
        double outside = secondsSince(start);
        System.err.printf(
            "figure: %s takes %.1f s in this JVM, and %.1f s in the planner process%n",
            sample, inside, outside);
        worst = Math.max(worst, outside - inside);
      }
    }
    assertTrue(worst <= 3, worst + " s longer");
  }

  /** The planner process dies, so the edit gets a cold one. */
  @Test
  void anEditBesideAnExhaustedHeapIsPlannedWithinFifteenSeconds(TestCluster cluster)
      throws Exception {
    editBeside(
        cluster,
        "greedy",
        HarmfulFunction.spec(Harm.ALLOCATE),
        ConditionType.Stalled,
        Reason.PlanningOutOfMemory);
  }

  /** The loop's search is long, and ends at the limits of the simulation with a plan. */
  @Test
  void anEditBesideAMessageLoopIsPlannedWithinFifteenSeconds(TestCluster cluster) throws Exception {
    editBeside(cluster, "loop", MESSAGE_LOOP, ConditionType.PlanAccepted, Reason.Certified);
  }

  private static void editBeside(
      TestCluster cluster, String name, String spec, ConditionType outcome, Reason reason)
      throws Exception {
    String namespace = "isolation-" + name;
    try (var fixture = new OperatorFixture(cluster, namespace)) {
      fixture.stopOperator();
      try (var operator = OperatorProcess.startWithFunctions(cluster.kubeconfig(), namespace)) {
        propose(fixture, 4);
        fixture.apply(name, spec);
        fixture.await(name, harmful -> harmful.getStatus().observedGeneration() == 1);
        long start = System.nanoTime();
        propose(fixture, 8);
        double edit = secondsSince(start);
        System.err.printf("figure: the edit beside %s was planned after %.1f s%n", name, edit);
        fixture.await(name, outcome, reason);
        System.err.printf("figure: %s was %s after %.1f s%n", name, reason, secondsSince(start));
        assertTrue(operator.isAlive(), operator::log);
        assertTrue(edit <= 15, edit + " s");
      }
    }
  }

  private static void propose(OperatorFixture fixture, int pods) {
    String spec =
        "program: {library: store}\ngoals: {maxPods: %d}\nplan: {approval: Manual}\n"
            .formatted(pods);
    long generation = fixture.apply("other", spec).getMetadata().getGeneration();
    fixture.await("other", other -> other.getStatus().observedGeneration() == generation);
    fixture.await("other", ConditionType.Reconciling, Reason.WaitingForApproval);
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
