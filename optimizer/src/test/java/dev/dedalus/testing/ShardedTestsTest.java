package dev.dedalus.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The tests of sharded programs. The keys "a" and "b" are in different shards of four. */
class ShardedTestsTest {
  private static final int SEEDS = 24;

  private static final String SETS =
      """
      program sets;
      request add(id: int, key: string, item: string) sharded by key -> added;
      request size(id: int, key: string) sharded by key -> has;
      reply added(id: int, total: int);
      reply has(id: int, n: int);
      channel note(c: client, id: int);
      component store {
        table items(key: string, item: string) sharded by key;
        items(k, i)        :- add(_, _, k, i).
        note@n(c, id)      :~ add(c, id, _, _), notary(n).
        sizes(k, count(i)) :- items(k, i).
        has@c(id, n)       :~ size(c, id, k), sizes(k, n).
        has@c(id, 0)       :~ size(c, id, k), !sizes(k, _).
      }
      component notary {
        table notes(id: int);
        notes(id)        :- note(_, id).
        total(count(id)) :- notes(id).
        added@c(id, n)   :~ note(c, id), total(n).
      }
      """;

  private static final String READS_BACK =
      """
      test reads_back {
        add(1, "a", "b");
        add(2, "b", "a");
        size(3, "a");
        size(4, "b");
        pre(id)  :- size(_, id, _).
        post(id) :- has(_, id, 1), store::items(_, "a", "b"), store::items(_, "b", "a").
      }
      """;

  private static TestResult.ShardCoverage passes(String program) {
    TestResult result = Tested.run(program, SEEDS);
    assertEquals(Optional.empty(), result.failure());
    return result.shards().orElseThrow();
  }

  private static TestResult.Failure fails(String program) {
    return Tested.run(program, SEEDS).failure().orElseThrow();
  }

  @Test
  void seedsChooseShardsAndSplits() {
    assertEquals(new TestResult.ShardCoverage(4, 18, 12, 0), passes(SETS + READS_BACK));
    String unsharded = SETS.replace(" sharded by key", "");
    assertEquals(Optional.empty(), Tested.run(unsharded + READS_BACK, SEEDS).shards());
  }

  @Test
  void aTableThatIsShardedByTheWrongColumnFailsAndNamesTheSplit() {
    String wrong = SETS.replace("item: string) sharded by key;", "item: string) sharded by item;");
    TestResult.Failure failure = fails(wrong + READS_BACK);
    TestResult.ShardedFailure sharded = failure.sharded().orElseThrow();
    assertTrue(sharded.passesUnsharded());
    assertTrue(sharded.schedule().contains(" at the start, split into "), sharded::schedule);
    assertTrue(failure.trace().stream().anyMatch(line -> line.startsWith("split into ")));
    assertTrue(failure.trace().stream().anyMatch(line -> line.matches("shard . of .: size.*")));

    CheckedProgram program = Tested.program(wrong + READS_BACK);
    long seed = failure.seed().orElseThrow();
    TestResult again =
        TestRunner.run(
            Placement.asWritten(program), Checker.tests(program).getFirst(), seed, 1, any -> {});
    assertEquals(Optional.of(failure), again.failure());
  }

  @Test
  void anAssertionAcrossKeysFailsOnlyWithShards() {
    String test =
        "test counts { add(1, \"a\", \"x\"); add(2, \"b\", \"x\"); pre() :- !added(_, 2, 2). }";
    assertTrue(fails(SETS + test).sharded().orElseThrow().passesUnsharded());
  }

  @Test
  void aTestThatAlsoFailsUnshardedIsNeitherExcusedNorBlamedOnShards() {
    TestResult.Failure failure = fails(SETS + READS_BACK.replace("id, 1)", "id, 7)"));
    assertEquals(Optional.of(1L), failure.seed());
    assertFalse(failure.sharded().orElseThrow().passesUnsharded());
  }

  @Test
  void volatileStateDoesNotFailATest() {
    String forgetful = SETS.replace("store {", "store keeps nothing {");
    assertEquals(new TestResult.ShardCoverage(4, 18, 0, 12), passes(forgetful + READS_BACK));
  }

  @Test
  void aCrashHitsSingleShardsUnlessTheTestNeedsItInAll() {
    String script =
        "test t { crash store; add(1, \"a\", \"x\"); add(2, \"b\", \"x\"); start store; ";
    long simplified = passes(SETS + script + "pre(id) :- added(_, id, _). }").simplifiedRuns();
    assertTrue(simplified > 0 && simplified < 18, "simplified: " + simplified);
    String crashed = "pre(s) :- store(s), !crashed(s). pre(n) :- notary(n), crashed(n). }";
    assertEquals(0, passes(SETS + script + crashed).simplifiedRuns());
  }

  @Test
  void noSplitHappensWhileARequestIsUnansweredOrAFaultLasts() {
    for (String script :
        List.of(
            "crash notary; size(1, \"a\");",
            "lose store to notary; size(1, \"a\");",
            "crash store; size(1, \"a\"); start store;")) {
      String test = "test t { " + script + " pre(id) :- has(_, id, 9). }";
      assertEquals(0, passes(SETS + test).splitRuns(), script);
    }
  }

  @Test
  void assertionsDoNotSeeForeignRows() {
    String leaking =
        SETS.replace("items(k, i)        :- add(_, _, k, i).", "items(i, k) :- add(_, _, k, i).");
    String test =
        "test t { add(1, \"a\", \"b\"); size(2, \"b\"); pre() :- !store::items(_, \"b\", _). }";
    assertTrue(fails(leaking + test).sharded().orElseThrow().passesUnsharded());
  }

  @Test
  void aShardedPlanIsTestedLikeItsProgram() {
    CheckedProgram program = Tested.program(SETS + READS_BACK);
    Placement plan = Placement.asWritten(program).withShards(8).withShardPartitions("store", 3);
    assertEquals(
        Tested.run(SETS + READS_BACK, 4),
        TestRunner.run(plan, Checker.tests(program).getFirst(), 1, 4, any -> {}));
  }
}
