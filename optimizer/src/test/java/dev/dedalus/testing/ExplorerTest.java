package dev.dedalus.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.simulation.Fingerprint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The random and the exhaustive search, on small programs. */
class ExplorerTest {
  /** A primary acknowledges a write after its backup has it, if {@code waits} is true. */
  private static final String MIRROR =
      """
      program mirror;
      const waits = WAITS;
      request put(id: int, key: string) sharded by key -> stored;
      reply stored(id: int);
      channel copy(c: client, id: int, key: string);
      channel copied(c: client, id: int);
      component primary {
        copy@b(c, id, k) :~ put(c, id, k), backup(b).
        stored@c(id)     :~ put(c, id, _), waits == false.
        stored@c(id)     :~ copied(c, id).
      }
      component backup KEEPS {
        table keys(key: string) sharded by key;
        keys(k)          :- copy(_, _, k).
        copied@p(c, id)  :~ copy(c, id, _), primary(p).
      }
      test t { TEST }
      """;

  private static final String ARRIVES =
      "put(1, \"a\"); pre(k) :- put(_, _, k). post(k) :- backup::keys(_, k).";
  private static final String STAYS =
      "clients 2 send 2 of put(\"a\"), put(\"b\");"
          + " never lost(k) :- put(c, id, k), stored(c, id), !backup::keys(_, k).";

  private record Subject(Placement placement, ScriptedTest test) {
    static Subject of(String text) {
      CheckedProgram program = Tested.program(text);
      return new Subject(Placement.asWritten(program), Checker.tests(program).getLast());
    }

    TestResult explore(long runs, Workers workers) {
      return Explorer.explore(placement, test, new Explorer.Options(1, runs, false), workers);
    }

    TestResult exhaust(int faults, int batch) {
      return ExhaustiveSearch.run(
          placement,
          test,
          new ExhaustiveSearch.Bounds(faults, 0, batch, false),
          Workers.SEQUENTIAL);
    }
  }

  /** Runs jobs in threads of their own, until a number of checks of the time is used up. */
  private static final class Threads implements Workers {
    private int checksLeft;

    private Threads(int checks) {
      this.checksLeft = checks;
    }

    @Override
    public int count() {
      return 3;
    }

    @Override
    public void runAll(List<Runnable> jobs) {
      jobs.stream().map(CompletableFuture::runAsync).toList().forEach(CompletableFuture::join);
    }

    @Override
    public synchronized boolean hasTime() {
      return checksLeft-- > 0;
    }
  }

  private static Subject mirror(boolean waits, String keeps, String test) {
    String program = MIRROR.replace("WAITS", String.valueOf(waits)).replace("KEEPS", keeps);
    return Subject.of(program.replace("TEST", test));
  }

  private static boolean isZero(SearchReport report, FaultKind kind) {
    return report.faults().getOrDefault(kind, 0L) == 0;
  }

  private static SearchReport.Counterexample counterexample(TestResult result) {
    return result.search().orElseThrow().counterexample().orElseThrow();
  }

  /** A row is inserted below a bound after that bound has arrived, and must stay. */
  private static Subject lateRow(String clause) {
    return Subject.of(
        """
        program late;
        request trim(id: int) -> trimmed;
        reply trimmed(id: int);
        channel low(c: client, id: int, below: int) CLAUSE;
        component store {
          table kept(k: int);
          table seen();
          later()       :+ low(_, _, _), !seen().
          seen()        :- later().
          kept(1)       :- later().
          trimmed@c(id) :~ low(c, id, _).
          forget kept(k) :- low(_, _, m), k < m.
        }
        component trimmer {
          table sent();
          sent()          :+ trim(_, _).
          low@s(c, id, 5) :~ trim(c, id), !sent(), store(s).
        }
        test t { trim(1); never lost() :- store::seen(_), !store::kept(_, 1). }
        """
            .replace("CLAUSE", clause));
  }

  @Test
  void repeatsTheMessagesOfAChannelOnlyIfItMayRepeat() {
    TestResult once = lateRow("").explore(200, Workers.SEQUENTIAL);
    assertEquals(Optional.empty(), once.failure());
    assertFalse(once.search().orElseThrow().faults().containsKey(FaultKind.REPEATED_MESSAGE));
    assertEquals(Optional.empty(), lateRow("").exhaust(1, 1).failure());

    Subject repeating = lateRow("may repeat");
    TestResult found = repeating.explore(200, Workers.SEQUENTIAL);
    assertEquals(1, counterexample(found).faults());
    assertTrue(
        Explorer.replay(repeating.placement(), repeating.test(), counterexample(found).replay())
            .failure()
            .isPresent());
    assertTrue(repeating.exhaust(1, 1).failure().isPresent());
  }

  @Test
  void findsShrinksAndReplaysAFaultThatTheScriptLacks() {
    Subject wrong = mirror(false, "", ARRIVES);
    assertEquals(
        Optional.empty(),
        TestRunner.run(wrong.placement(), wrong.test(), 1, 8, seed -> {}).failure());
    TestResult found = wrong.explore(500, Workers.SEQUENTIAL);
    assertEquals(List.of("pre(\"a\")"), found.failure().orElseThrow().lacking());
    assertEquals(1, counterexample(found).faults());
    assertTrue(counterexample(found).events() <= 4, counterexample(found).toString());

    String word = counterexample(found).replay();
    TestResult again = Explorer.replay(wrong.placement(), wrong.test(), word);
    assertEquals(
        found.failure().orElseThrow().completeTrace(),
        again.failure().orElseThrow().completeTrace());
    Subject fixed = mirror(true, "", ARRIVES);
    assertEquals(
        Optional.empty(), Explorer.replay(fixed.placement(), fixed.test(), word).failure());
    for (int length = 0; length < word.length(); length++) {
      assertFalse(Explorer.isSchedule(word.substring(0, length)));
    }
  }

  @Test
  void retriesTheRequestsThatItsOwnFaultsHaveLost() {
    assertEquals(
        Optional.empty(), mirror(true, "", ARRIVES).explore(100, Workers.SEQUENTIAL).failure());
  }

  @Test
  @Tag("slow-explore")
  void reportsItsCoverageAlikeForAnyNumberOfThreads() {
    Subject correct = mirror(true, "", STAYS);
    TestResult result = correct.explore(150, Workers.SEQUENTIAL);
    assertEquals(Optional.empty(), result.failure());
    assertEquals(150, result.runs());
    SearchReport report = result.search().orElseThrow();
    assertEquals(List.of("line 9: stored"), report.unfiredRules());
    assertTrue(report.shardedRuns() > 0 && report.states() > 3, report.toString());
    assertEquals(
        List.of(FaultKind.EARLY_TIMER, FaultKind.LOST_DISK, FaultKind.STAYED_DOWN),
        report.faults().keySet().stream().filter(kind -> isZero(report, kind)).toList());
    assertEquals(result, correct.explore(150, new Threads(Integer.MAX_VALUE)));
  }

  @Test
  void crashesNodesThatSurviveNothing() {
    TestResult found = mirror(true, "keeps nothing", STAYS).explore(100, Workers.SEQUENTIAL);
    assertEquals(
        "`never lost` is violated",
        found.failure().orElseThrow().reason().replaceAll(" in shard . of .", ""));
  }

  @Test
  void endsWhenTheTimeIsUp() {
    assertEquals(1, mirror(true, "", STAYS).explore(1000, new Threads(0)).runs());
  }

  @Test
  void anExhaustiveSearchKeepsToItsFaults() {
    Subject wrong = mirror(false, "", ARRIVES);
    assertEquals(Optional.empty(), wrong.exhaust(0, 2).failure());
    assertEquals(1, counterexample(wrong.exhaust(1, 2)).faults());
    assertEquals(Optional.empty(), mirror(true, "", ARRIVES).exhaust(2, 2).failure());
  }

  @Test
  void anExhaustiveSearchVisitsEveryOrderAndBatch() {
    String text =
        """
        program sums;
        request add(id: int, n: int) -> added;
        reply added(id: int);
        component adder {
          table batch(total: int);
          total(sum(n; id)) :- add(_, id, n).
          batch(n)          :- total(n).
          added@c(id)       :~ add(c, id, _).
        }
        test t { @1 add(1, 1); @1 add(2, 2); @1 add(3, 4); never all() :- adder::batch(_, 8). }
        """;
    // Each request is unsent, in flight or processed, and the processed ones form batches.
    assertEquals(27, Subject.of(text).exhaust(0, 1).search().orElseThrow().states());
    TestResult pairs = Subject.of(text).exhaust(0, 2);
    assertEquals(Optional.empty(), pairs.failure());
    assertEquals(27 + 3 * 2 + 3, pairs.search().orElseThrow().states());
    assertTrue(Subject.of(text.replace("_, 8", "_, 5")).exhaust(0, 2).failure().isPresent());
  }

  @Test
  void anIncompleteExhaustiveSearchFails() {
    Subject correct = mirror(true, "", STAYS);
    TestResult result =
        ExhaustiveSearch.run(
            correct.placement(),
            correct.test(),
            new ExhaustiveSearch.Bounds(1, 0, 2, false),
            new Threads(5));
    assertTrue(
        result
            .failure()
            .orElseThrow()
            .reason()
            .startsWith("the search is incomplete, because the time is up"));
  }

  @Test
  void aFullSetOfStatesStopsGrowing() {
    FingerprintSet set = new FingerprintSet(5000);
    assertEquals(
        5000, LongStream.range(1, 9000).map(n -> Fingerprint.mix(0, n)).filter(set::add).count());
    assertTrue(LongStream.rangeClosed(1, 5000).allMatch(n -> set.contains(Fingerprint.mix(0, n))));
    assertFalse(set.contains(Fingerprint.mix(0, 5001)));
  }

  @Test
  void aFullCorpusPrefersRareFeatures() {
    Corpus corpus = new Corpus(10);
    SplittableRandom random = new SplittableRandom(1);
    for (int seed : List.of(1, 1, 1, 1, 1, 1, 2)) {
      Map<Long, Integer> features = new TreeMap<>();
      LongStream.range(0, Corpus.ENTRIES_MAX / seed).forEach(n -> features.put(n * 2 + seed, 1));
      corpus.add(new Schedule(1, seed, List.of(new Action.Heal())), features, 0, random);
    }
    assertTrue(
        Stream.generate(() -> corpus.choose(random))
                .limit(100)
                .filter(one -> one.seed() == 2)
                .count()
            > 75);
  }
}
