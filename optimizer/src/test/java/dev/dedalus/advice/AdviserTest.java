package dev.dedalus.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Workload;
import dev.dedalus.plan.search.CancellationToken;
import dev.dedalus.plan.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Protocols as people write them first, planned for 12 pods, and what they are told. */
class AdviserTest {
  private static final Path FOLDER = Path.of("src/test/resources/dev/dedalus/advice");

  @ParameterizedTest
  @CsvSource({
    "numbers, 4.0",
    "limiter, 3.0",
    "semaphore, 3.0",
    "queue, 2.5",
    "cart, 2.0",
    "gossip, 1.25",
    "votes, 1.2",
    "sessions, 4.0",
    "visits, 2.0",
    "invoices, 3.0",
    "presence, 2.5",
    "accounts, 3.0"
  })
  void namesTheChangeThatBringsTheMost(String name, double gain) throws IOException {
    assertAdvice(name, gain);
  }

  @ParameterizedTest
  @Tag("slow-simulation")
  @ValueSource(strings = {"replicas", "likes"})
  void partitionsReplicasThatGossipKeyedState(String name) throws IOException {
    assertAdvice(name, 1.25);
  }

  @Test
  void anEditThatPassesTheTestsComesBeforeASmallerOneThatBreaksThem() throws IOException {
    String text = Files.readString(FOLDER.resolve("accounts.ded"));
    for (String kept : List.of("an_address_is_used_once", "a_name_is_used_once")) {
      String oneTest = text.replaceAll("test (?!" + kept + ")\\w+ \\{[^}]*}", "");

      List<Advice> advice =
          Adviser.of(plan(oneTest), MachineProfile.SHIPPED, CancellationToken.NONE);

      assertEquals(List.of(kept), advice.getFirst().tests().passing());
      assertTrue(
          advice.stream().skip(1).allMatch(one -> one.tests().breaksTest()), advice::toString);
    }
  }

  private static void assertAdvice(String name, double gain) throws IOException {
    List<Advice> advice =
        Adviser.of(
            plan(Files.readString(FOLDER.resolve(name + ".ded"))),
            MachineProfile.SHIPPED,
            CancellationToken.NONE);
    assertTrue(!advice.isEmpty() && advice.getFirst().gain() >= gain, advice::toString);
    Path expected = FOLDER.resolve(name + ".txt");
    if (Boolean.getBoolean("accept")) {
      Files.writeString(expected, AdviceText.of(advice));
    }
    assertEquals(Files.readString(expected), AdviceText.of(advice));
  }

  @Test
  void saysNothingWhereNothingStandsInTheWay() {
    String echo =
        "program echo; request ask(id: int, x: int) -> told; reply told(id: int, x: int);"
            + " component server { told@c(id, x) :~ ask(c, id, x). }";
    assertEquals(List.of(), Adviser.of(plan(echo), MachineProfile.SHIPPED, CancellationToken.NONE));
    assertEquals("", AdviceText.of(List.of()));
  }

  @Test
  void splitsNoChannelWhoseReadersHaveMoreInCommon() throws IOException {
    String joined =
        Files.readString(FOLDER.resolve("visits.ded"))
            .replace("readers(p, n).", "readers(p, n), read(_, _).");

    List<Advice> advice = Adviser.of(plan(joined), MachineProfile.SHIPPED, CancellationToken.NONE);

    assertTrue(advice.stream().noneMatch(one -> one.change().contains("seen")), advice::toString);
  }

  /** With {@code >=} the steps are counted for ever. */
  @Test
  @Tag("slow-rewrites")
  void leavesOutWhatNeverGetsQuiet() {
    String text =
        "program steps; request put(id: int) -> done; reply done(id: int);"
            + " component counter {"
            + " table seen(c: client, id: int); table steps(n: int) init (0) keep max(n);"
            + " seen(c, id) :- put(c, id). total(count(id)) :- seen(_, id)."
            + " steps(m + 1) :+ steps(m), total(n), n == 0 - 1."
            + " done@c(id) :~ put(c, id), steps(_). }";
    assertEquals(List.of(), Adviser.of(plan(text), MachineProfile.SHIPPED, CancellationToken.NONE));
  }

  private static Plan plan(String text) {
    CheckedProgram program =
        Checker.check(Parser.parse("program", text).program().orElseThrow(), Map.of())
            .program()
            .orElseThrow();
    Goals none = Goals.NONE;
    Goals goals =
        new Goals(
            none.throughputPerSecond(),
            OptionalInt.of(12),
            none.maxCpu(),
            none.maxAddedHops(),
            Goals.Entry.ROUTERS,
            1,
            4,
            new TreeSet<>());
    return ((PlanResult.Planned) Planner.plan(program, Workload.equalShares(program), goals))
        .plan();
  }
}
