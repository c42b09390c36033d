package dev.dedalus.operator.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.operator.Samples;
import dev.dedalus.operator.validate.CheckOutcome;
import dev.dedalus.operator.validate.ProgramChecker;
import dev.dedalus.operator.validate.Validated;
import dev.dedalus.planner.search.CancellationToken;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AsyncPlannerTest {
  private static final ResourceID ASKER = new ResourceID("a", "n");
  private static final ResourceID OTHER = new ResourceID("b", "n");

  private final ArrayDeque<Runnable> work = new ArrayDeque<>();
  private final List<ResourceID> told = new ArrayList<>();
  private final List<Long> pauses = new ArrayList<>();
  private final ArrayDeque<Runnable> retries = new ArrayDeque<>();
  private int planned;
  private Duration cpuTime = Duration.ZERO;

  @Test
  void tellsEveryAskerOnceAndPlansOnce() {
    AsyncPlanner planner = planner(Duration.ofMinutes(1));
    assertEquals(Optional.empty(), planner.ask(ASKER, "x", cancellation -> plan()));
    assertEquals(Optional.empty(), planner.ask(OTHER, "x", cancellation -> plan()));
    work.remove().run();
    assertEquals(List.of(ASKER, OTHER), told);
    assertInstanceOf(
        PlanOutcome.Failed.class, planner.ask(ASKER, "x", cancellation -> plan()).orElseThrow());
    assertEquals(1, planned);
  }

  @ParameterizedTest
  @CsvSource({"257, 1", "8, 1000000"})
  void evictsOnlyOutcomesThatNoProtocolAsksFor(int edits, int characters) {
    AsyncPlanner planner = planner(Duration.ofMinutes(1));
    planner.ask(OTHER, "wanted", _ -> plan());
    work.remove().run();
    for (int i = 0; i <= edits; i++) {
      planner.ask(
          ASKER,
          "x" + i,
          _ -> new PlanOutcome.Failed(Reason.GoalUnreachable, "x".repeat(characters)));
      planner.endRound(ASKER);
      work.remove().run();
    }
    assertEquals(Optional.empty(), planner.ask(ASKER, "x0", _ -> plan()));
    assertTrue(planner.ask(ASKER, "x1", _ -> plan()).isPresent());
    assertTrue(planner.ask(OTHER, "wanted", _ -> plan()).isPresent());
  }

  @Test
  void workIsCancelledWhenItsLastAskerIsEditedOrDeleted() {
    AsyncPlanner planner = planner(Duration.ofMinutes(1));
    List<Boolean> cancelled = new ArrayList<>();
    planner.ask(
        ASKER,
        "running",
        cancellation -> {
          planner.forget(OTHER);
          cancelled.add(cancellation.isCancelled());
          planner.endRound(ASKER);
          cancelled.add(cancellation.isCancelled());
          cancellation.throwIfCancelled();
          return plan();
        });
    planner.endRound(ASKER);
    planner.ask(OTHER, "running", _ -> plan());
    planner.ask(OTHER, "queued", _ -> plan());
    runAll();
    assertEquals(List.of(false, true), cancelled);
    assertEquals(0, planned);
    assertEquals(List.of(), told);
  }

  @Test
  void aLongSearchYieldsToNewWorkUntilItHasLostItsBudget() {
    AsyncPlanner planner = planner(Duration.ofMinutes(60));
    List<Long> minutes = new ArrayList<>();
    planner.ask(
        ASKER,
        "endless",
        cancellation -> {
          planner.ask(
              OTHER,
              "edit " + cpuTime,
              _ -> {
                minutes.add(cpuTime.toMinutes());
                return plan();
              });
          while (true) {
            cpuTime = cpuTime.plusMinutes(1);
            cancellation.throwIfCancelled();
          }
        });
    runAll();
    assertEquals(List.of(6L, 7L), minutes.subList(0, 2));
    assertEquals(List.of(121L, 60L), minutes.reversed().subList(0, 2));
    assertTrue(planner.ask(ASKER, "endless", _ -> plan()).isPresent());
  }

  @Test
  void aPreemptedSearchWaitsForTheSearchThatFollowsACheck() {
    AsyncPlanner planner = planner(Duration.ofHours(1));
    List<String> runs = new ArrayList<>();
    Thread worker = Thread.currentThread();
    Runnable reconcile =
        () -> {
          while (worker.getState() != Thread.State.TIMED_WAITING && worker.isAlive()) {
            Thread.onSpinWait();
          }
          planner.ask(OTHER, "edit", _ -> logged(runs, "search"));
        };
    planner.ask(
        ASKER,
        "long",
        cancellation -> {
          if (runs.isEmpty()) {
            planner.check(
                OTHER,
                "edit",
                _ -> {
                  runs.add("check");
                  Thread.ofPlatform().daemon().start(reconcile);
                  return new CheckOutcome.Failed(Reason.SpecInvalid, "a test");
                });
          }
          PlanOutcome outcome = logged(runs, "long");
          cpuTime = cpuTime.plusMinutes(6);
          cancellation.throwIfCancelled();
          return outcome;
        });
    runAll();
    assertEquals(List.of("long", "check", "search", "long"), runs);
  }

  private PlanOutcome logged(List<String> runs, String name) {
    runs.add(name);
    return plan();
  }

  @Test
  void aCheckPrecedesSearchesAndItsFailureIsRetriedOnlyAfterAnEdit() {
    AsyncPlanner planner = planner(Duration.ofMinutes(1));
    Function<CancellationToken, CheckOutcome> check =
        _ -> {
          throw new PlannerFailure(Reason.PlanningOutOfMemory, "full");
        };
    planner.ask(OTHER, "x", _ -> plan());
    planner.check(ASKER, "x", check);
    runAll();
    assertEquals(List.of(ASKER, OTHER), told);
    for (int round = 0; round < 3; round++) {
      assertEquals(
          Optional.of(new CheckOutcome.Failed(Reason.PlanningOutOfMemory, "full")),
          planner.check(ASKER, "x", check));
      planner.endRound(ASKER);
    }
    planner.endRound(ASKER);
    assertEquals(Optional.empty(), planner.check(ASKER, "x", check));
    assertEquals(List.of(), pauses);
  }

  @ParameterizedTest
  @CsvSource({"2, true, '[1, 2]'", "99, false, '[1, 2, 4, 8, 16]'"})
  void aTransientFailureIsRetriedWithGrowingPauses(int failures, boolean recovers, String minutes) {
    AsyncPlanner planner = planner(Duration.ofMinutes(1));
    Function<CancellationToken, PlanOutcome> search =
        _ -> {
          if (pauses.size() < failures) {
            throw new PlannerFailure(Reason.PlanningOutOfMemory, "full", true);
          }
          return plan();
        };
    PlanOutcome full = new PlanOutcome.Failed(Reason.PlanningOutOfMemory, "full");
    planner.ask(ASKER, "x", search);
    runAll();
    while (!retries.isEmpty()) {
      retries.remove().run();
      assertEquals(Optional.of(full), planner.ask(ASKER, "x", search));
      runAll();
    }
    assertEquals(recovers, !planner.ask(ASKER, "x", search).orElseThrow().equals(full));
    assertEquals(minutes, pauses.toString());
    assertEquals(pauses.size() + 1, told.size());
  }

  @Test
  void theFailureOfADeletedProtocolIsNotRetried() {
    AsyncPlanner planner = planner(Duration.ofMinutes(1));
    planner.ask(
        ASKER,
        "x",
        _ -> {
          throw new PlannerFailure(Reason.PlanningOutOfMemory, "full", true);
        });
    runAll();
    planner.forget(ASKER);
    retries.remove().run();
    assertEquals(0, work.size());
  }

  private void runAll() {
    while (!work.isEmpty()) {
      work.remove().run();
    }
  }

  @Test
  void hasToBeAskedAgainWhenThereIsTooMuchToDo() {
    AsyncPlanner planner =
        new AsyncPlanner(
            task -> {
              throw new RejectedExecutionException("full");
            },
            Duration.ofMinutes(1),
            new PlanningMetrics(new SimpleMeterRegistry()));
    assertEquals(Optional.empty(), planner.ask(ASKER, "x", cancellation -> plan()));
    assertEquals(Optional.empty(), planner.ask(ASKER, "x", cancellation -> plan()));
  }

  @Test
  void givesUpAfterItsBudget() {
    AsyncPlanner planner = planner(Duration.ZERO);
    planner.ask(
        ASKER,
        "x",
        cancellation -> {
          while (true) {
            cancellation.throwIfCancelled();
          }
        });
    work.remove().run();
    assertEquals(List.of(ASKER), told);
    PlanOutcome.Failed outcome =
        (PlanOutcome.Failed) planner.ask(ASKER, "x", cancellation -> plan()).orElseThrow();
    assertEquals(Reason.PlanningTooLong, outcome.reason());
  }

  @Test
  @Tag("tier-2")
  void aRealSearchThatExceedsItsBudgetDoesNotHoldUpTheNext() {
    Validated.Valid spec =
        Samples.valid(
            """
            apiVersion: dedalus.dev/v1alpha1
            kind: DedalusProtocol
            metadata: {name: voting}
            spec:
              program: {library: benchmark/voting}
              goals: {maxPods: 26}
              durability: {mode: Ephemeral}
            """);
    AsyncPlanner planner = planner(Duration.ofMinutes(1));
    planner.ask(ASKER, "slow", cancellation -> search(spec, withSecondPerPoll(cancellation)));
    planner.ask(OTHER, "next", cancellation -> search(spec, cancellation));
    runAll();

    assertEquals(List.of(OTHER, ASKER), told);
    assertInstanceOf(PlanOutcome.Made.class, planner.ask(OTHER, "next", _ -> plan()).orElseThrow());
    PlanOutcome.Failed outcome =
        (PlanOutcome.Failed) planner.ask(ASKER, "slow", _ -> plan()).orElseThrow();
    assertEquals(Reason.PlanningTooLong, outcome.reason());
    assertEquals("no plan was found in 60 s", outcome.message().split(":", -1)[0]);
  }

  private CancellationToken withSecondPerPoll(CancellationToken cancellation) {
    return () -> {
      cpuTime = cpuTime.plusSeconds(1);
      return cancellation.isCancelled();
    };
  }

  private static PlanOutcome search(Validated.Valid spec, CancellationToken cancellation) {
    ReadResult reading = new ProgramChecker().read(spec.source());
    return ProtocolPlanner.plan(
        reading, new PlannerProtocol.Search(spec, "image", OptionalInt.empty()), cancellation);
  }

  @Test
  void saysThatADefectIsOne() {
    AsyncPlanner planner = planner(Duration.ofMinutes(1));
    planner.ask(
        ASKER,
        "x",
        cancellation -> {
          throw new IllegalStateException("a test");
        });
    work.remove().run();
    PlanOutcome.Failed outcome =
        (PlanOutcome.Failed) planner.ask(ASKER, "x", cancellation -> plan()).orElseThrow();
    assertEquals(Reason.Defect, outcome.reason());
  }

  private AsyncPlanner planner(Duration budget) {
    AsyncPlanner planner =
        new AsyncPlanner(
            work::add,
            budget,
            () -> cpuTime.toNanos(),
            new PlanningMetrics(new SimpleMeterRegistry()),
            (pause, retry) -> {
              pauses.add(pause.toMinutes());
              retries.add(retry);
            });
    planner.listen(told::add);
    return planner;
  }

  private PlanOutcome plan() {
    planned++;
    return new PlanOutcome.Failed(Reason.GoalUnreachable, "a test");
  }
}
