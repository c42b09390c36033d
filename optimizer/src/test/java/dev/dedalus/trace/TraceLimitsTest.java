package dev.dedalus.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.testing.Tested;
import dev.dedalus.trace.Derivation.Origin;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a trace contains at and beyond each of its limits. */
class TraceLimitsTest {
  private static final long MANY = 1_000_000;
  private static final TraceHeading HEADING = new TraceHeading("t", Optional.empty(), "command");
  private static final String RELAY =
      """
      program p; request go(n: int); channel hop(left: int);
      component a {
        table seen(n: int);
        hop@me(n) :~ go(_, n), self(me).
        hop@me(n - 1) :~ hop(n), n != 0, self(me).
        seen(n) :- hop(n).
      }
      """;
  private static final String COUNTER =
      """
      program p; request go(n: int);
      component a {
        table total(n: int);
        item(i) :- go(_, n), i in 1..n.
        total(count(i)) :- item(i).
      }
      """;

  private static RecordedRun run(String program, int argument, TraceLimits limits) {
    Placement placement = Placement.asWritten(Tested.program(program));
    RunRecorder recorder = new RunRecorder(placement, Value::toString, limits);
    SimulatedNetwork network =
        new SimulatedNetwork(placement, SimulationSettings.of(1), recorder.inShard(Shard.WHOLE));
    network.submit(new ClientValue(0, 1), "go", List.of(Value.of(argument)));
    assertTrue(network.run());
    return recorder.finish();
  }

  private static Derivation find(ExplainedRun run, String prefix) {
    return run.derivations().stream()
        .filter(one -> one.text().startsWith(prefix))
        .findFirst()
        .get();
  }

  @Test
  void theLinesAreCompleteAndTheExcerptIsNot() {
    RecordedRun run = run(RELAY, 100, TraceLimits.STANDARD);
    assertEquals(102, run.lines().size());
    assertEquals("a[0] takes hop(50), sends hop@a[0](49)", run.lines().get(51));
    assertEquals(".. 42 more ..", run.excerpt().get(40));
    assertEquals(List.of(), ExplainedRun.of(run).omissions());
  }

  @Test
  void eventsBeyondTheLimitAreCountedAndTheExcerptStillHasTheEnd() {
    RecordedRun run = run(RELAY, 100, new TraceLimits(1_000, MANY, MANY, MANY, 100, 100));
    int recorded = run.lines().size() - 1;
    assertTrue(String.join("", run.lines().subList(0, recorded)).length() <= 1_000);
    assertEquals(".. " + (102 - recorded) + " more ..", run.lines().getLast());
    assertEquals("a[0] takes hop(0)", run.excerpt().getLast());
    assertEquals(
        List.of(
            "The last "
                + (102 - recorded)
                + " events are missing, because a trace has at most 1,000 characters."),
        ExplainedRun.of(run).omissions());
  }

  @Test
  void stepsBeyondTheLimitOfRowChangesKeepTheirMessages() {
    RecordedRun recorded = run(RELAY, 100, new TraceLimits(MANY, 60, MANY, MANY, 100, 100));
    ExplainedRun run = ExplainedRun.of(recorded);
    assertEquals(102, recorded.lines().size());
    assertEquals(Origin.RULE, find(run, "hop@a[0](99)").origin());
    assertEquals(Origin.UNKNOWN, find(run, "hop@a[0](5)").origin());
    assertEquals(
        List.of(
            "Rows and derivations are missing from event 11 on, because a trace has at most 60 row"
                + " changes."),
        run.omissions());
    assertTrue(TraceText.of(run, HEADING).contains(run.omissions().getFirst()));
    assertTrue(TraceJson.of(run, HEADING).contains(run.omissions().getFirst()));
  }

  @Test
  void aSearchThatTriesTooManyRowsAffectsOnlyItsOwnRow() {
    ExplainedRun run =
        ExplainedRun.of(run(COUNTER, 50, new TraceLimits(MANY, MANY, 40, MANY, 9, 99)));
    assertEquals(Origin.UNKNOWN, find(run, "total(50)").origin());
    assertEquals(Origin.RULE, find(run, "item(50)").origin());
    assertTrue(run.omissions().getFirst().startsWith("1 derivations are missing"));
  }

  @Test
  void allSearchesTogetherHaveALimit() {
    ExplainedRun run = ExplainedRun.of(run(RELAY, 100, new TraceLimits(MANY, MANY, 99, 99, 9, 99)));
    assertEquals(Origin.RULE, find(run, "seen(100)").origin());
    assertEquals(Origin.UNKNOWN, find(run, "seen(0)").origin());
    assertEquals(1, run.omissions().size());
  }

  @Test
  void anAggregateListsItsFirstFactsAndCountsTheOthers() {
    Derivation total = find(ExplainedRun.of(run(COUNTER, 130, TraceLimits.STANDARD)), "total(130)");
    assertEquals(100, total.premises().size());
    assertEquals(30, total.omittedPremises());
  }

  @Test
  void longRowsAreCutBetweenCharacters() {
    DerivationList list = new DerivationList(new TraceLimits(1, 1, 1, 1, 1, 3));
    assertEquals("abc", list.cut("abc"));
    assertEquals("abc ..", list.cut("abcd"));
    assertEquals("ab ..", list.cut("ab" + Character.toString(0x1F600)));
  }

  @Test
  @Tag("slow-simulation")
  void aRunThatNeverBecomesQuietIsPrintedInEveryFormat() {
    CheckedProgram program =
        Tested.program(
            RELAY.replace("seen(n) :-", "seen(0 - n) :- hop(n). seen(n) :-")
                + "test t { go(-1); pre(0) :- a::seen(_, 0). }");
    RecordedRun recorded =
        TestRunner.record(Placement.asWritten(program), Checker.tests(program).getFirst(), 1);
    ExplainedRun run = ExplainedRun.of(recorded);
    assertTrue(recorded.lines().size() > 60_000);
    assertTrue(run.omissions().getFirst().endsWith("at most 500,000 row changes."));
    String last = recorded.lines().getLast();
    assertTrue(TraceText.of(run, HEADING).contains(last));
    assertTrue(TraceHtml.of(run, HEADING).contains(last));
  }
}
