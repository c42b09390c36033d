package dev.dedalus.library;

import static dev.dedalus.library.RaftCluster.server;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.faults.RetryingClient;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.history.WrongAnswerException;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A service's leader packs the commands of a step into one log entry. {@code -Dpacks.seeds=500}
 * runs more seeds of the search, and {@code -Dpacks.first=N} starts at another one.
 */
class PackedEntriesTest {
  private static final String TALLY = Services.text("tally");
  private static final TestSeeds SEEDS = TestSeeds.of("packs", 0, 150).withQuickCount(3);
  private static final int MUTANT_SEEDS = 300;

  /** Entries have up to four commands, and a server that misses three needs a snapshot. */
  private static final Map<String, String> SMALL_LIMITS =
      Map.of(
          "retained_bytes / k", "4000 / k",
          "const batch_entries = 4096;", "const batch_entries = 4;",
          "const window_bytes = 4194304;", "const window_bytes = 3000;",
          "const compacted_entries = 131072;", "const compacted_entries = 7;",
          "const chunk_rows = 4096;", "const chunk_rows = 8;");

  private static RaftCluster start(String text, int f) {
    return new RaftCluster(
        RaftVariant.placement(text, Map.of("f", f), RaftVariant.LASTING_REPLIES), 1);
  }

  /** Lets the leader take all waiting requests in one step, and stops before the next step. */
  private static void append(RaftCluster group, int leader) {
    long tail = group.number(server(leader), "raft::tail");
    try {
      group
          .network()
          .runInTurns(() -> {
            if (group.number(server(leader), "raft::tail") > tail) {
              throw new CancellationException();
            }
          });
    } catch (CancellationException appended) {
      // The remaining messages stay in flight.
    }
    assertTrue(group.number(server(leader), "raft::tail") > tail);
  }

  /** Returns the number of commands in each of the leader's entries after an index. */
  private static List<Long> entrySizes(RaftCluster group, int leader, long after) {
    List<Long> sizes = new ArrayList<>();
    long previous = after;
    for (Row entry : group.retained(server(leader), "raft::log")) {
      long last = ((Value.IntValue) entry.get(0)).value();
      if (last > after) {
        sizes.add(last - previous);
        previous = last;
      }
    }
    return sizes;
  }

  @Test
  void anEntryHasUpTo128Commands_whichRunInTheirOrder() {
    RaftCluster group = start(TALLY, 1);
    int leader = group.leader();
    long tail = group.number(server(leader), "raft::tail");
    List<RetryingClient> clients =
        Stream.generate(() -> group.submitOnce(leader, "take", "a")).limit(257).toList();
    append(group, leader);

    assertEquals(List.of(128L, 128L, 1L), entrySizes(group, leader, tail));
    group.deliver();
    assertEquals(
        IntStream.rangeClosed(1, 257)
            .mapToObj(number -> List.of("taken(1, " + number + ")"))
            .toList(),
        clients.stream().map(RetryingClient::replies).toList());
    assertEquals("taken(1, 77)", clients.get(76).call(1, "take", "a"));
    group.assertAgreement();
  }

  @ParameterizedTest
  @CsvSource({"2000, 1", "2048, 3"})
  void aLargeCommandIsNotPacked(int keyLength, int entries) {
    RaftCluster group = start(TALLY, 0);
    long tail = group.number(server(group.leader()), "raft::tail");
    Stream.of("a", "b".repeat(keyLength), "c").forEach(key -> group.submitOnce(0, "take", key));
    append(group, 0);

    assertEquals(entries, entrySizes(group, 0, tail).size());
  }

  @Test
  void afterAChangeOfRules_theRestOfAnEntryRunsUnderTheNewOnes() {
    RaftCluster before = start(TALLY, 0);
    NodeValue only = server(before.leader());
    before.network().setBudget(only, PackedRun.TIGHT);
    RetryingClient first = before.submitOnce(0, "take", "a");
    before.submitOnce(0, "spin", "a", PackedRun.TURNS);
    before.submitOnce(0, "take", "a");
    append(before, 0);
    while (first.replies().isEmpty()) {
      before.run(1, () -> {});
    }
    assertTrue(PackedRun.isInsideAnEntry(before.network(), only));
    before.network().crash(only);
    List<Fact> durable = before.network().state(FaultyCluster.process(only)).facts();

    RaftCluster after = start(TALLY.replace("count + 1", "count + 100"), 0);
    after.network().rollBack(FaultyCluster.process(only), durable);
    after.network().start(only);

    assertEquals(
        List.of("taken(1, 1)", "spun(1)", "taken(1, 101)"),
        List.of(
            after.client(1_001).call(1, "take", "a"),
            after.client(1_002).call(1, "spin", "a", PackedRun.TURNS),
            after.client(1_003).call(1, "take", "a")));
  }

  /** The only way to such a conflict: an earlier term's entry wins, as in figure 8 of the paper. */
  @Test
  void anEntryReplacesAShorterOneWithTheSameFirstIndex() {
    RaftCluster group = start(TALLY, 1);
    NodeValue first = server(group.leader());
    List<NodeValue> others =
        group.nodes("server").stream().filter(one -> !one.equals(first)).toList();
    group.rounds(2);
    long tail = group.number(first, "raft::tail");
    group.isolate(first, true);
    Stream.of(1, 2, 3).forEach(_ -> group.submitOnce(first.ordinal(), "take", "a"));
    append(group, first.ordinal());
    assertEquals(List.of(3L), entrySizes(group, first.ordinal(), tail));
    // The second leader gets its vote, but its first entry reaches no other server.
    List<NodeValue> second = new ArrayList<>();
    group.onSend((_, sent) -> {
      if (second.isEmpty()
          && sent.relation().equals("raft::vote")
          && !sent.row().get(1).equals(sent.location())) {
        second.add((NodeValue) sent.location());
        others.stream()
            .filter(one -> !second.contains(one))
            .forEach(one -> group.network().lose(second.getFirst(), one));
      }
    });
    group.await(() -> !second.isEmpty(), "another server wins");
    group.isolate(first, false);
    group.isolate(second.getFirst(), true);
    group.await(() -> group.retained(first, "tickets").size() == 3, "the first leader returns");

    group.isolate(second.getFirst(), false);
    NodeValue loser = second.getFirst();
    boolean[] replaced = {false};
    group.rounds(
        3,
        () -> {
          if (!group.rows(loser, "raft::packed").isEmpty()) {
            replaced[0] = true;
            assertEquals(
                List.of(),
                group.retained(loser, "raft::log").stream()
                    .filter(entry -> entry.get(0).equals(Value.of(tail + 1)))
                    .toList());
          }
        });
    group.assertAgreement();
    assertTrue(replaced[0]);
  }

  private static StepFunctionCache variant(Map<String, String> mutation) {
    return new StepFunctionCache(
        RaftVariant.placement(
            TALLY, Map.of("f", 1), RaftVariant.LASTING_REPLIES, SMALL_LIMITS, mutation));
  }

  private static Set<PackedRun.Cut> search(Seeds seeds) {
    StepFunctionCache functions = variant(Map.of());
    Set<PackedRun.Cut> cuts = EnumSet.noneOf(PackedRun.Cut.class);
    for (long seed : seeds) {
      assertDoesNotThrow(new PackedRun(functions, seed, cuts)::check, "-Dpacks.first=" + seed);
    }
    return cuts;
  }

  @Test
  @Tag("tier-2")
  void serversThatStopInsideAnEntryAgree() {
    var _ = search(SEEDS.quick());
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds() {
    for (Seeds seeds : SEEDS.slow()) {
      Set<PackedRun.Cut> cuts = search(seeds);
      if (seeds.isFull()) {
        assertEquals(EnumSet.allOf(PackedRun.Cut.class), cuts);
      }
    }
  }

  @ParameterizedTest
  @Tag("slow-simulation")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          matched_entry(m, max(p, b))               | matched_entry(m, max(m, b))
          compactable(f - 1)                        | compactable(i)
          applied_pack(l else s),                   | l = s,
          """)
  void theSearchCatchesAMutant(String original, String mutated, TestReporter reporter) {
    StepFunctionCache functions = variant(Map.of(original, mutated));
    for (long seed = 0; seed < MUTANT_SEEDS; seed++) {
      try {
        new PackedRun(functions, seed, EnumSet.allOf(PackedRun.Cut.class)).check();
      } catch (AssertionError | WrongAnswerException caught) {
        reporter.publishEntry(mutated + " is caught by seed " + seed);
        return;
      }
    }
    fail("not caught in " + MUTANT_SEEDS + " runs");
  }
}
