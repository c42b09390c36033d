package dev.dedalus.cost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Aims;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.simulation.network.NetworkListener;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulationBudgetTest {
  private static final String HEAD =
      """
      program p;
      request go(id: int, t: string) -> done;
      reply done(id: int);
      channel next(n: int, t: string);
      component a {
        done@c(id)    :~ go(c, id, _).
        next@me(1, t) :~ go(_, _, t), self(me).
      """;

  private static Measurement measure(String rules, int payloadBytes) {
    return Meter.measure(
        Parsed.program(HEAD + rules + "}"),
        new Traffic(List.of(new Traffic.Kind("go", 1, payloadBytes))));
  }

  @Test
  void messagesAreBounded() {
    Measurement measured = measure("next@me(i, t) :~ next(1, t), i in 1..1000, self(me).", 16);
    assertTrue(measured.truncated());
    assertEquals((double) SimulationBudget.MESSAGES_MAX, measured.messages("a", "next"), 1_000);
  }

  /** The limits on one step, on retained rows, on values and on derivations. */
  @ParameterizedTest
  @Tag("slow-rewrites")
  @ValueSource(
      strings = {
        "next@me(n * 1000 + i, t) :~ next(n, t), i in 0..999, self(me).",
        "table r(n: int, i: int); r(n, i) :- next(n, _), i in 1..20. next@me(n + 1, t) :~ next(n, t), self(me).",
        "next@me(2 * n + i, concat(t, t)) :~ next(n, t), i in 0..1, self(me).",
        "next@me(n + 1, t) :~ next(n, t), i in 1..9999, i * i == 4, self(me)."
      })
  void otherLimitsEndALoopEarlier(String rules) {
    Measurement measured = measure(rules, 16);
    assertTrue(measured.truncated());
    assertTrue(measured.messages("a", "next") < 5_000, measured::toString);
  }

  @Test
  @Tag("slow-rewrites")
  void heavyRequestsAreMeasuredOneAtATime() {
    for (Measurement measured :
        List.of(
            measure("r(t) :- next(_, t).", 1 << 20),
            measure("r(t, i) :- next(_, t), i in 1..140000.", 16))) {
      assertFalse(measured.truncated());
      assertEquals(1.0, measured.messages("a", "done"));
    }
  }

  @Test
  @Tag("slow-rewrites")
  void aServiceWhoseMessagesMultiplyGetsAPlanFromOneShortSimulation() {
    CheckedProgram program =
        Programs.checked(
            """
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
            """);
    Workload workload = Workload.equalShares(program);
    AtomicInteger steps = new AtomicInteger();
    Measurement measured =
        Meter.measure(
            Placement.asWritten(program),
            Traffic.of(workload),
            steps::incrementAndGet,
            NetworkListener.NONE);
    double derived =
        measured.derived().values().stream()
            .flatMap(rules -> rules.values().stream())
            .mapToDouble(rows -> rows)
            .sum();
    assertTrue(derived < 3 * SimulationBudget.BACKGROUND_DERIVATIONS_MAX, derived + " rows");

    AtomicInteger polls = new AtomicInteger();
    PlanResult result =
        Planner.plan(
            program, workload, Aims.pods(8), () -> polls.incrementAndGet() >= 2 * steps.get());
    assertTrue(((PlanResult.Planned) result).plan().truncation().isPresent());
  }
}
