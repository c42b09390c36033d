package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificates;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.Parser;
import dev.dedalus.testing.Explorer;
import dev.dedalus.testing.FaultKind;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.Tested;
import dev.dedalus.testing.Workers;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.IntValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The fault search on {@code promise.ded}, whose properties are those of a reliable channel. */
class ReliableChannelSearchTest {
  private static final String TEXT = Tested.resource("/dev/dedalus/library/promise.ded");
  private static final long MUTANT_RUNS = 4_000;

  /** The ways in which the program runs. */
  enum Form {
    UNOPTIMIZED,
    PARTITIONED,
    SHARDED;

    Placement placement() {
      CheckedProgram program =
          Tested.program(
              this == SHARDED
                  ? TEXT.replace("b: int) to any", "b: int) sharded by b to any")
                  : TEXT);
      if (this != PARTITIONED) {
        return Placement.asWritten(program);
      }
      List<Step> steps =
          Stream.of("sender", "receiver")
              .map(part -> Step.partitioning("co-hash-partitioning", part, new TreeMap<>(), 2))
              .toList();
      Replay replay = assertInstanceOf(Replay.Followed.class, Replay.of(program, steps)).replay();
      Certificates.assertHolds(replay.steps(), replay.placement());
      return replay.placement();
    }
  }

  private static TestResult explore(Placement placement, ScriptedTest test, long runs) {
    return Explorer.explore(
        placement, test, new Explorer.Options(1, runs, true), Workers.SEQUENTIAL);
  }

  private static void requirePromise(Form form, long runs) {
    Placement placement = form.placement();
    for (ScriptedTest test : Checker.tests(placement.program())) {
      TestResult result = explore(placement, test, runs);
      Tested.assertPasses(result);
      Map<FaultKind, Long> faults = result.search().orElseThrow().faults();
      assertTrue(faults.getOrDefault(FaultKind.LOST_DISK, 0L) > 0, faults::toString);
      assertEquals(form == Form.SHARDED, faults.getOrDefault(FaultKind.SPLIT, 0L) > 0);
      // Half of these runs migrate under load.
      assertEquals(
          Optional.empty(), Explorer.findFailure(placement, test, 20 * runs, () -> {}, _ -> false));
    }
  }

  @ParameterizedTest
  @EnumSource(Form.class)
  @Tag("tier-2")
  void thePromiseHolds(Form form) {
    requirePromise(form, 64);
  }

  @ParameterizedTest
  @EnumSource(Form.class)
  @Tag("slow-explore")
  void thePromiseHoldsInManyRuns(Form form) {
    requirePromise(form, 3_000);
  }

  /**
   * The search does not reach this history: a message outlives its sender's disk, and the next
   * message of its stream is lost.
   */
  @Test
  void anAcknowledgementOfAnEarlierGenerationDeletesNothing() {
    assertEquals(1, outboxAfterAcknowledgement(new LibraryFiles(), 1));
    assertEquals(0, outboxAfterAcknowledgement(new LibraryFiles(), 0));
    assertEquals(
        0, outboxAfterAcknowledgement(ReliableMutant.ACKNOWLEDGEMENT_OF_ANY_GENERATION, 1));
  }

  private static int outboxAfterAcknowledgement(IncludedTexts library, int generationsAgo) {
    String text =
        """
        program stale;
        channel go(x: int);
        channel mail(x: int) reliable;
        component sender { mail@r(x) :~ go(x), receiver(r). }
        component receiver { table newest(x: int) keep max(x); newest(x) :- mail(x). }
        """;
    Placement placement = Placement.asWritten(checked(text, library));
    PhysicalNode node = placement.nodes().getFirst();
    StepFunction sender = StepFunction.of(placement, node, StepSettings.STANDARD);
    NodeState started = sender.step(sender.start(), List.of()).state();
    StepResult sent = sender.step(started, List.of(new Fact("go", Row.of(Value.of(1)))));
    Message data = sent.sends().getFirst();
    Row place = data.row();
    Value generation = Value.of(((IntValue) place.get(3)).value() - generationsAgo);
    Row row = Row.of(data.location(), place.get(1), place.get(2), generation, place.get(4));
    Fact ack = new Fact("self::reliable::mail::ack", row);
    NodeState after = sender.step(sent.state(), List.of(ack)).state();
    return after.carried().getOrDefault("self::reliable::mail::outbox", new TreeSet<>()).size();
  }

  private static CheckedProgram checked(String text, IncludedTexts library) {
    CheckResult result =
        Checker.check(Parser.parse("program.ded", text).program().orElseThrow(), Map.of(), library);
    return result.program().orElseThrow(() -> new AssertionError(result.diagnostics()));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ACKNOWLEDGEMENT_OF_ANY_GENERATION")
  @Tag("slow-explore")
  void everyMutantIsCaught(ReliableMutant mutant, TestReporter reporter) {
    CheckedProgram program = checked(TEXT, mutant);
    TestResult result =
        Checker.tests(program).stream()
            .map(test -> explore(Placement.asWritten(program), test, MUTANT_RUNS))
            .filter(one -> one.failure().isPresent())
            .findFirst()
            .orElseThrow(() -> new AssertionError("it has survived"));

    String reason = result.failure().orElseThrow().reason();
    reporter.publishEntry("%s, run %d: %s".formatted(mutant, result.runs(), reason));
  }
}
