package dev.dedalus.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.advice.source.ProgramTexts;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Protocols as people write them first, planned for 12 pods, and what they are told. */
class AdviserTest {
  private static final Path FOLDER = Path.of("src/test/resources/dev/dedalus/advice");

  @ParameterizedTest
  @Tag("slow-tune")
  @CsvSource({
    "numbers, 4.0",
    "limiter, 3.0",
    "gossip, 1.15",
    "votes, 1.2",
    "sessions, 4.0",
    "visits, 2.0",
    "invoices, 2.5",
    "presence, 2.5"
  })
  void namesTheChangeThatBringsTheMost(String name, double gain) throws IOException {
    assertAdvice(name, gain);
  }

  @Test
  @Tag("slow-tune")
  void aPeriodicTimerNeedsAnEditOnlyWithoutTheKeyedGate() throws IOException {
    Plan gated = plan(read("cart"));
    assertTrue(gated.placement().gates().getFirst().isKeyed());
    Goals goals = gated.goals().disabling(List.of("keyed-decoupling"));
    Plan plan =
        ((PlanResult.Planned) Planner.plan(gated.program(), gated.workload(), goals)).plan();
    ProgramTexts texts = ProgramTexts.of(plan.program());
    assertAdvice(
        "cart", Adviser.tune(plan, texts, MachineProfile.SHIPPED, TimeLimit.NONE, _ -> {}), 1.3);
  }

  @ParameterizedTest
  @Tag("slow-tune")
  @ValueSource(strings = {"replicas", "likes"})
  void partitionsReplicasThatGossipKeyedState(String name) throws IOException {
    assertAdvice(name, 1.25);
  }

  @ParameterizedTest
  @ValueSource(strings = {"accounts", "queue", "semaphore", "transfers"})
  void neitherChangesARequestNorSeparatesKeysThatInteract(String name) throws IOException {
    assertEquals(List.of(), tune(read(name)).advice());
  }

  @Test
  @Tag("slow-tune")
  void anUnprovedClaimFollowsTheOtherEdits() throws IOException {
    Plan gated = plan(Files.readString(Path.of("../corpus/caspaxos.ded")));
    Goals goals = gated.goals().disabling(List.of("keyed-decoupling"));
    Plan plan =
        ((PlanResult.Planned) Planner.plan(gated.program(), gated.workload(), goals)).plan();
    ProgramTexts texts = ProgramTexts.of(plan.program());
    List<Advice> advice =
        Adviser.tune(plan, texts, MachineProfile.SHIPPED, TimeLimit.NONE, _ -> {}).advice();
    assertTrue(advice.size() > 1, advice::toString);
    assertTrue(
        advice.subList(0, advice.size() - 1).stream()
            .noneMatch(one -> one.change().contains("sharded by")),
        advice::toString);
  }

  @Test
  void hintsOnlyIfEveryBusyComponentHasAnEdit() throws IOException {
    assertEquals(List.of("books"), hint(read("invoices")));
    String audit =
        """
        request survey(id: int) -> counted;
        reply counted(id: int, n: int);
        component audit {
          wide(c, id, i) :- survey(c, id), i in 1..200.
          counted@c(id, n) :~ wide(c, id, 1), self::clock(n, _).
        }
        """;
    assertEquals(List.of(), hint(read("invoices") + audit));
  }

  private static List<String> hint(String text) {
    CheckedProgram program =
        Checker.check(Parser.parse("program", text).program().orElseThrow(), Map.of())
            .program()
            .orElseThrow();
    return Adviser.improvable(program, Workload.equalShares(program), ProgramTexts.of(program));
  }

  @Test
  void mentionsAMissingFieldInWords() throws IOException {
    assertTrue(
        tune(read("queue"))
            .ideas()
            .getFirst()
            .startsWith("Every request has `queue`, except `finish`."));
  }

  @Test
  void rejectsAnEditThatBreaksATest() throws IOException {
    Tuning tuning =
        tune(
            read("invoices")
                + "test unique { bill(1, \"a\"); bill(2, \"b\"); pre(n) :- billed(_, 2, n), n != 2. }");
    assertEquals(List.of(), tuning.advice());
    assertEquals(
        new Tuning.Rejected("keep `last` for each `shop`", "it breaks the test `unique`"),
        tuning.rejected().getFirst());
  }

  @ParameterizedTest
  @Tag("tier-2")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          '' | with generated requests fails
          test t { clients 2 send 3 of write("a", _), write("b", _); } | fails the test `t`
          """)
  void rejectsShardsThatASplitStopsForGood(String test, String failure) throws IOException {
    Tuning tuning = tune(read("pages") + test);
    assertTrue(
        tuning.advice().stream().noneMatch(one -> one.change().contains("shard")),
        tuning.advice()::toString);
    assertEquals(
        "a fault search " + failure + ": requests are not answered after the faults have stopped",
        tuning.rejected().getFirst().reason());
  }

  @Test
  void checksTheCandidatesSoFarAtHalfTimeAndOffersNothingUnchecked() throws IOException {
    Plan plan = plan(read("invoices"));
    for (int seconds : List.of(30, 60)) {
      List<String> progress = new ArrayList<>();
      TimeLimit limit =
          TimeLimit.of(
              Duration.ofMinutes(1),
              () -> progress.size() < 2 ? 0 : TimeUnit.SECONDS.toNanos(seconds),
              CancellationToken.NONE);
      Tuning tuning =
          Adviser.tune(
              plan, ProgramTexts.of(plan.program()), MachineProfile.SHIPPED, limit, progress::add);
      assertEquals(seconds == 30 ? 1 : 0, tuning.advice().size());
      assertTrue(AdviceText.of(tuning).contains("ran out of time"));
    }
  }

  @Test
  @Tag("slow-tune")
  void limitsThePlansTheChecksAndTheResults() {
    String fields =
        IntStream.range(0, 20).mapToObj(i -> ", k" + i + ": string").collect(Collectors.joining());
    String program =
        """
        program wide; request bill(id: int%s) -> billed; reply billed(id: int, n: int);
        component books {
          table last(n: int) init (0) keep max(n);
          last(n + 1) :+ bill{id: _}, last(n).
          billed@c(id, n) :~ bill{client: c, id}, last(n).
        }
        """
            .formatted(fields);
    assertEquals(Adviser.ADVICE_MAX - 1, tune(program).advice().size());
    Plan plan =
        plan(
            program
                + "test unique { bill(1%s); bill(2%s); pre(c) :- billed(c, 2, 0). }"
                    .formatted(", \"a\"".repeat(20), ", \"b\"".repeat(20)));
    List<String> progress = new ArrayList<>();
    Tuning tuning =
        Adviser.tune(
            plan,
            ProgramTexts.of(plan.program()),
            MachineProfile.SHIPPED,
            TimeLimit.NONE,
            progress::add);
    assertEquals(Adviser.CHECKS_MAX, tuning.rejected().size());
    assertEquals(EditSearch.PLANS_MAX + Adviser.CHECKS_MAX, progress.size());
  }

  /**
   * The golden file has the best edit without its figures, so that it outlasts changes of the cost
   * model.
   */
  private static void assertAdvice(String name, double gain) throws IOException {
    assertAdvice(name, tune(read(name)), gain);
  }

  private static void assertAdvice(String name, Tuning tuning, double gain) throws IOException {
    Advice best =
        tuning.advice().stream()
            .filter(one -> !one.change().contains("sharded by") && one.parameters().isEmpty())
            .findFirst()
            .orElseThrow(() ->
                new AssertionError(AdviceText.of(tuning) + tuning.rejected() + tuning.speed()));
    assertTrue(best.speed().gain() >= gain, AdviceText.of(tuning));
    String text =
        best.change()
            + "\n"
            + best.texts().getFirst().hunks().stream()
                .flatMap(hunk -> hunk.added().stream())
                .collect(Collectors.joining());
    Path expected = FOLDER.resolve(name + ".txt");
    if (Boolean.getBoolean("accept")) {
      Files.writeString(expected, text);
    }
    assertEquals(Files.readString(expected), text);
  }

  private static String read(String name) throws IOException {
    return Files.readString(FOLDER.resolve(name + ".ded"));
  }

  private static Tuning tune(String text) {
    Plan plan = plan(text);
    return Adviser.tune(
        plan, ProgramTexts.of(plan.program()), MachineProfile.SHIPPED, TimeLimit.NONE, _ -> {});
  }

  @Test
  void saysNothingWhereNothingStandsInTheWay() {
    String echo =
        "program echo; request ask(id: int, x: int) -> told; reply told(id: int, x: int);"
            + " component server { told@c(id, x) :~ ask(c, id, x). }";
    assertEquals("", AdviceText.of(tune(echo)));
  }

  @Test
  void splitsNoChannelWhoseReadersHaveMoreInCommon() throws IOException {
    String joined =
        Files.readString(FOLDER.resolve("visits.ded"))
            .replace("readers(p, n).", "readers(p, n), read(_, _).");

    List<Advice> advice = tune(joined).advice();

    assertTrue(advice.stream().noneMatch(one -> one.change().contains("seen")), advice::toString);
  }

  /** With {@code >=} the steps are counted for ever. */
  @Test
  @Tag("slow-tune")
  void leavesOutWhatNeverGetsQuiet() {
    String text =
        "program steps; request put(id: int) -> done; reply done(id: int);"
            + " component counter {"
            + " table seen(c: client, id: int); table steps(n: int) init (0) keep max(n);"
            + " seen(c, id) :- put(c, id). total(count(id)) :- seen(_, id)."
            + " steps(m + 1) :+ steps(m), total(n), n == 0 - 1."
            + " done@c(id) :~ put(c, id), steps(_). }";
    assertEquals(List.of(), tune(text).advice());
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

            // These rewrites need no edit for some of the programs.
            new TreeSet<>(List.of("joint-decoupling", "watermark-partitioning")));
    return ((PlanResult.Planned) Planner.plan(program, Workload.equalShares(program), goals))
        .plan();
  }
}
