package dev.dedalus.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.library.LibrarySources;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Searches the {@link FirstElection} of Paxos and of Raft, in one thread. Each search starts at the
 * seed {@code election.first} and lasts {@code election.seconds}. With 0 seconds, it runs one seed
 * and prints its trace.
 */
@Tag("slow-explore")
class FirstElectionTest {
  private static final long FIRST_SEED = Long.getLong("election.first", 0);
  private static final Duration DURATION = Duration.ofSeconds(Long.getLong("election.seconds", 20));
  private static final int WRONG_RUNS_MAX = 5_000;

  @Test
  void paxosFinishes() {
    search("Paxos", FirstElection.ofPaxos(LibrarySources.LATEST));
  }

  @Test
  void raftFinishes() {
    search("Raft", FirstElection.ofRaft(Map.of()));
  }

  @Test
  void findsTheHangOfRevision3() {
    assertFindsHang(FirstElection.ofPaxos(LibrarySources.REVISION_3));
  }

  @Test
  void findsRaftServersThatGiveUpAfterAFailedElection() {
    assertFindsHang(
        FirstElection.ofRaft(
            Map.of(
                ":+ pre_vote_count(t + 1, n), term(t),",
                ":+ pre_vote_count(t + 1, n), term(t), tail(i, _, _), i >= t,")));
  }

  private static void assertFindsHang(FirstElection election) {
    assertTrue(
        LongStream.range(0, WRONG_RUNS_MAX)
            .mapToObj(election::run)
            .flatMap(outcome -> outcome.violation().stream())
            .anyMatch(violation -> violation.check().equals("eventually not behind")));
  }

  private static void search(String name, FirstElection election) {
    long startNanos = System.nanoTime();
    long startCpuNanos = cpuNanos();
    Map<FaultKind, Long> faults = new EnumMap<>(FaultKind.class);
    List<Long> failed = new ArrayList<>();
    long runs = 0;
    long shardedRuns = 0;
    do {
      long seed = FIRST_SEED + runs++;
      TestRun.Outcome outcome = election.run(seed);
      shardedRuns += outcome.coverage().sharded ? 1 : 0;
      outcome.coverage().faults.forEach((kind, count) -> faults.merge(kind, count, Long::sum));
      if (outcome.violation().isPresent()) {
        failed.add(seed);
        System.err.printf("%s, seed %d: %s%n", name, seed, outcome.violation().get().reason());
      }
    } while (System.nanoTime() - startNanos < DURATION.toNanos());
    if (DURATION.isZero()) {
      election.trace(FIRST_SEED).forEach(System.err::println);
    }
    System.err.printf(
        "%s: %d runs (%d with shards), %d failed, %d s, %d s of CPU time, faults %s%n",
        name,
        runs,
        shardedRuns,
        failed.size(),
        Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(),
        Duration.ofNanos(cpuNanos() - startCpuNanos).toSeconds(),
        faults);
    assertEquals(List.of(), failed, "trace a seed with -Delection.first=SEED -Delection.seconds=0");
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
