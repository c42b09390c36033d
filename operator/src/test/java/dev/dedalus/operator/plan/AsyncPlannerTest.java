package dev.dedalus.operator.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.Samples;
import dev.dedalus.operator.validate.Validated;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AsyncPlannerTest {
  private static final ResourceID ASKER = new ResourceID("a", "n");
  private static final ResourceID OTHER = new ResourceID("b", "n");

  private final ArrayDeque<Runnable> work = new ArrayDeque<>();
  private final List<ResourceID> told = new ArrayList<>();
  private int planned;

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

  @Test
  void keepsTheLatestOnly() {
    AsyncPlanner planner = planner(Duration.ofMinutes(1));
    for (int i = 0; i <= 256; i++) {
      planner.ask(ASKER, "x" + i, cancellation -> plan());
      work.remove().run();
    }
    assertEquals(Optional.empty(), planner.ask(ASKER, "x0", cancellation -> plan()));
    assertEquals(true, planner.ask(ASKER, "x256", cancellation -> plan()).isPresent());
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

  /** Each request makes a node count to 900,000: measuring it takes minutes. */
  @Test
  @Tag("tier-2")
  void aProgramThatIsTooMuchToPlanDoesNotHoldUpTheNext() throws InterruptedException {
    CountDownLatch answers = new CountDownLatch(2);
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      AsyncPlanner planner =
          new AsyncPlanner(
              thread, Duration.ofSeconds(1), new PlanningMetrics(new SimpleMeterRegistry()));
      planner.listen(asker -> answers.countDown());
      Validated.Valid slow =
          Samples.valid(
              """
              apiVersion: dedalus.dev/v1alpha1
              kind: DedalusProtocol
              metadata: {name: slow}
              spec:
                program:
                  inline: |
                    program slow;
                    request ask(id: int) -> said;
                    reply said(id: int);
                    component server {
                      left(c, id, 100000) :- ask(c, id).
                      fact last(0).
                      left(c, id, n - 1) :+ left(c, id, n), last(l), n > l.
                      said@c(id) :~ left(c, id, 0).
                    }
                goals: {maxPods: 9}
                durability: {mode: Ephemeral}
              """);
      Validated.Valid next =
          Samples.valid(
              """
              apiVersion: dedalus.dev/v1alpha1
              kind: DedalusProtocol
              metadata: {name: next}
              spec:
                program: {library: benchmark/voting}
                durability: {mode: Ephemeral}
              """);
      planner.ask(
          ASKER,
          "slow",
          cancellation -> ProtocolPlanner.plan(slow, "image", OptionalInt.empty(), cancellation));
      planner.ask(
          OTHER,
          "next",
          cancellation -> ProtocolPlanner.plan(next, "image", OptionalInt.empty(), cancellation));
      answers.await();
      PlanOutcome.Failed outcome =
          (PlanOutcome.Failed) planner.ask(ASKER, "slow", cancellation -> plan()).orElseThrow();
      assertEquals(Reason.PlanningTooLong, outcome.reason());
      assertEquals("no plan was found in 1 s", outcome.message().split(":", -1)[0]);
      assertInstanceOf(
          PlanOutcome.Made.class, planner.ask(OTHER, "next", cancellation -> plan()).orElseThrow());
    }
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
        new AsyncPlanner(work::add, budget, new PlanningMetrics(new SimpleMeterRegistry()));
    planner.listen(told::add);
    return planner;
  }

  private PlanOutcome plan() {
    planned++;
    return new PlanOutcome.Failed(Reason.GoalUnreachable, "a test");
  }
}
