package dev.dedalus.inputs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.plan.Plan;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.syntax.Finding;
import dev.dedalus.syntax.SourceText;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanningOutcomeTest {
  /** Five nodes, of which one of each component may fail. */
  private static final String QUORUM =
      "program: {library: quorum-write}, workload: {transport: Binary}, ";

  private static final String CHAIN = "program: {library: chain}";
  private static final String UNSHARDED = "program: {library: benchmark/hash-set}";

  @Test
  void aSparePodBecomesASecondRouter() {
    Plan full = plan(QUORUM + "goals: {maxPods: 6}");
    Plan spare = plan(QUORUM + "goals: {maxPods: 7}");
    assertEquals(1, full.routers());
    assertEquals(2, spare.routers());
    assertEquals(7, spare.predicted().pods());
    assertEquals(full.nodesHash(), spare.nodesHash());
    assertEquals(2, plan(QUORUM + "goals: {maxPods: 20, throughput: 10}").routers());
  }

  @Test
  void thereIsNoSpareRouterWithoutABudgetOrFaultTolerance() {
    assertEquals(1, plan(QUORUM + "goals: {throughput: 10}").routers());
    assertEquals(1, plan(QUORUM + "goals: {maxPods: 7}, access: {routers: {max: 1}}").routers());
    assertEquals(
        1,
        plan("program: {library: benchmark/voting}, goals: {maxPods: 9, throughput: 10}")
            .routers());
    ReadResult reading = read(QUORUM + "goals: {maxPods: 7}");
    assertEquals(1, PlanningOutcome.base(reading, inputs(reading)).plan().orElseThrow().routers());
  }

  @Test
  @Tag("tier-2")
  void aJoinThatDerivesNothingEndsTheSimulationAndIsQuoted() {
    ReadResult reading =
        read(
            """
            goals: {maxPods: 4}, program: {inline: "program rooms; \
            request open(id: int) -> done; request fit(id: int, guests: int) -> done; reply done(id: int); \
            service hotel { table room(beds: int); room(4 * n) :+ open(_, _), n in 1..4000. \
            fits() :- fit(_, _, g), room(a), room(b), room(d), (a + b + d * g) % 4 == 3. \
            done@c(id) :~ fit(c, id, _), !fits(). done@c(id) :~ open(c, id). }"}\
            """);
    PlanningOutcome outcome = PlanningOutcome.search(reading, inputs(reading));
    assertEquals(List.of(), outcome.findings());
    String warning = outcome.plan().orElseThrow().truncation().orElseThrow();
    assertTrue(warning.matches(".*DED-0704.*work limit exceeded.*fits.*% 4 == 3.*"), warning);
  }

  @ParameterizedTest
  @ValueSource(strings = {"throughput: 10", "maxPods: 2", "autoscale: {minPods: 3, maxPods: 4}"})
  void aPlanWithoutAnEstimateMustMeetTheGoals(String goal) {
    ReadResult reading =
        read(
            """
            goals: {%s}, program: {inline: "program board; \
            request area(id: int, side: int) to any maker -> squares; \
            reply squares(id: int, n: int); \
            component maker[2] { square(c, id, x) :- area(c, id, n), x in 1..n * 2000000. \
            squares@c(id, count(*)) :~ square(c, id, x). }"}\
            """
                .formatted(goal));
    PlanningOutcome outcome = PlanningOutcome.search(reading, inputs(reading));
    assertEquals(Optional.empty(), outcome.plan());
    assertEquals("DED-0704", outcome.findings().getFirst().code());
  }

  @Test
  @Tag("tier-2")
  void anUnreachableGoalPointsToEdits() {
    ReadResult reading =
        read(
            """
            goals: {maxPods: 12, throughput: 700000}, program: {inline: "program versions; \
            request put(id: int, key: string) -> done; reply done(id: int); \
            component store { table last(n: int) init (0) keep max(n); \
            table data(key: string, n: int) key (key) keep max(n); \
            last(n + 1) :+ put(_, _, _), last(n). data(k, n) :- put(_, _, k), last(n). \
            done@c(id) :~ put(c, id, k), data(k, _). }"}\
            """);
    PlanningOutcome ofOperator =
        PlanningOutcome.search(reading, inputs(reading), CancellationToken.NONE);

    String help = ofOperator.findings().getFirst().help().orElseThrow();
    assertTrue(help.endsWith("; dedalus tune searches for edits that allow more"), help);
    assertEquals(
        help.replace("dedalus tune searches for edits that allow more", "shard it"),
        ofOperator.withAdvice(reading, "; shard it").findings().getFirst().help().orElseThrow());
  }

  @Test
  void theBasePlanKeepsTheStoredShards() {
    ReadResult reading = read(CHAIN);
    Plan base = PlanningOutcome.base(reading, fourShards(reading)).plan().orElseThrow();
    assertEquals(4, base.placement().shards());
    assertEquals(4, base.predicted().pods());
  }

  @Test
  void plansWithFewerShardsThanStoredAreRefused() {
    ReadResult unsharded = read(UNSHARDED);
    ReadResult sharded = read(CHAIN);
    SourceText steps = new SourceText("steps.json", "[{\"rewrite\": \"sharding\", \"shards\": 2}]");
    for (PlanningOutcome outcome :
        List.of(
            PlanningOutcome.search(unsharded, fourShards(unsharded)),
            PlanningOutcome.base(unsharded, fourShards(unsharded)),
            PlanningOutcome.follow(sharded, fourShards(sharded), steps))) {
      assertEquals(Optional.empty(), outcome.plan());
      assertEquals("DED-0706", outcome.findings().getFirst().code());
    }
  }

  @Test
  @Tag("slow-rewrites")
  void anUnreachableGoalProposesNoEditOfTheLibrary() {
    ReadResult reading = read(UNSHARDED + ", goals: {maxPods: 5, throughput: 20000000}");
    String help =
        PlanningOutcome.search(reading, inputs(reading)).findings().getFirst().help().orElseThrow();
    assertTrue(help.startsWith("set the throughput to "), help);
    assertFalse(help.contains("change"), help);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
  void aNamedRevisionIsAMinimum(int revision) {
    ReadResult named = read("program: {library: chain, libraryRevision: %d}".formatted(revision));
    assertEquals(
        dev.dedalus.plan.ProgramText.of(inputs(read(CHAIN)).program()),
        dev.dedalus.plan.ProgramText.of(inputs(named).program()));
  }

  @Test
  void aLaterRevisionThanTheLatestIsAnError() {
    ReadResult reading = read("program: {library: chain, libraryRevision: 8}");
    assertEquals(Optional.empty(), reading.inputs());
    assertEquals(
        List.of("the program needs library revision 8 or later, but this version has revision 7"),
        reading.findings().stream().map(Finding::message).toList());
  }

  private static Plan plan(String spec) {
    ReadResult reading = read(spec);
    PlanningOutcome outcome = PlanningOutcome.search(reading, inputs(reading));
    assertEquals(List.of(), outcome.findings());
    return outcome.plan().orElseThrow();
  }

  private static Inputs fourShards(ReadResult reading) {
    return inputs(reading).withShards(ShardBounds.atLeast(4));
  }

  private static Inputs inputs(ReadResult reading) {
    return reading.inputs().orElseThrow(() -> new AssertionError(reading.findings()));
  }

  private static ReadResult read(String spec) {
    return ManifestInputs.read(
        new SourceText(
            "test.yaml",
            """
            apiVersion: dedalus.dev/v1alpha1
            kind: DedalusProtocol
            metadata: {name: test}
            spec: {%s}
            """
                .formatted(spec)));
  }
}
