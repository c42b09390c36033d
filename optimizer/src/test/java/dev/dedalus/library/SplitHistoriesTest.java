package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.history.Operation;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.ShardedService;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.history.WrongAnswerException;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.simulation.network.StepFunctionCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The sharded programs of the library are linearizable across two splits, with requests in flight,
 * retries, crashes and lost disks ({@link SplittingRun}). For the programs on Paxos and Raft, odd
 * seeds use limits so small that replicas are abandoned and state transfers take many chunks.
 *
 * <p>{@code -Dsplits.seeds=500} runs more seeds, and {@code -Dsplits.first=N} starts at another
 * one.
 */
class SplitHistoriesTest {
  private static final TestSeeds SEEDS = TestSeeds.of("splits", 0, 200).withQuickCount(1);
  private static final int MUTANT_SEEDS = 60;

  private final SortedMap<String, Integer> events = new TreeMap<>();

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "RAFT")
  void historiesAreLinearizable(ShardedService service, TestReporter reporter) {
    check(service, SEEDS.quick(), reporter);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow-simulation")
  void allSeeds(ShardedService service, TestReporter reporter) {
    SEEDS.slow().forEach(seeds -> check(service, seeds, reporter));
  }

  @Test
  void eachSplitSeparatesKeys() {
    for (int count : List.of(2, 4)) {
      assertEquals(
          count / 2 + 1,
          ShardedService.keys().stream().map(key -> Shard.ofKey(key, count)).distinct().count());
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  @Tag("slow-simulation")
  void everyMutantIsCaught(SplitMutant mutant, TestReporter reporter) {
    StepFunctionCache kv = new StepFunctionCache(variant(ShardedService.KV, false));
    long seed =
        LongStream.range(0, MUTANT_SEEDS)
            .filter(each ->
                problem(kv, ShardedService.KV, mutant, each)
                    .filter(problem -> !problem.startsWith(FaultyCluster.NO_PROGRESS))
                    .isPresent())
            .findFirst()
            .orElseThrow(() -> new AssertionError("not caught in " + MUTANT_SEEDS + " runs"));
    assertEquals(Optional.empty(), problem(kv, ShardedService.KV, SplitMutant.NONE, seed));
    reporter.publishEntry(mutant + " is caught by seed " + seed);
  }

  private static Placement variant(ShardedService service, boolean smallLimits) {
    return service == ShardedService.RAFT
        ? RaftVariant.withLastingReplies(smallLimits)
        : LibraryVariant.withLastingSessions(service.program(), smallLimits);
  }

  private void check(ShardedService service, Seeds seeds, TestReporter reporter) {
    SortedMap<Boolean, StepFunctionCache> variants = new TreeMap<>();
    for (long seed : seeds) {
      StepFunctionCache functions =
          variants.computeIfAbsent(
              seed % 2 != 0 && service != ShardedService.CHAIN,
              small -> new StepFunctionCache(variant(service, small)));
      assertEquals(
          Optional.empty(),
          problem(functions, service, SplitMutant.NONE, seed),
          service + ", -Dsplits.first=" + seed);
    }
    reporter.publishEntry(service + ": " + seeds.count() + " runs, " + events);
    if (seeds.isFull()) {
      CheckedProgram program = variants.firstEntry().getValue().placement().program();
      for (String event : expectedEvents(service, program)) {
        assertTrue(events.containsKey(event), "never occurred: " + event);
      }
    }
  }

  private static List<String> expectedEvents(ShardedService service, CheckedProgram program) {
    List<String> expected =
        new ArrayList<>(List.of("crash", "lost disk", "retry", "split during a recovery"));
    // A split divides the writes in flight of chain by key, so only their own shard finishes them.
    if (service != ShardedService.CHAIN) {
      expected.add("foreign reply");
    }
    program
        .requests()
        .forEach(request -> {
          expected.add(request.relation() + " in flight at a split");
          request.replies().stream()
              .filter(reply -> !reply.endsWith("reject"))
              .forEach(expected::add);
        });
    return expected;
  }

  private Optional<String> problem(
      StepFunctionCache functions, ShardedService service, SplitMutant mutant, long seed) {
    try {
      List<Operation> history =
          new SplittingRun(
                  functions, service, mutant, event -> events.merge(event, 1, Integer::sum), seed)
              .run();
      return service.canAnswerSo(history)
          ? Optional.empty()
          : Optional.of("not linearizable: " + history);
    } catch (WrongAnswerException wrong) {
      return Optional.of(String.valueOf(wrong.getMessage()));
    }
  }
}
