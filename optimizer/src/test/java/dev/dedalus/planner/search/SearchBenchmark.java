package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.plan.Aims;
import dev.dedalus.plan.LargeProgram;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.CheckedProgram;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * How long it takes to find a plan, by the rules of a program and the pods that it may have, and
 * how much memory. {@code ./mvnw verify -Pbenchmark -pl optimizer} runs it.
 */
class SearchBenchmark {
  private static final int[] RULES = {50, 100, 200, 500};
  private static final int[] PODS = {10, 100, 1_000};
  private static final double SECONDS_MAX = 60;
  private static final long MEBIBYTE = 1 << 20;

  @Test
  void byRulesAndPods() {
    StringBuilder table = new StringBuilder("rules, pods, pods used, s, MiB\n");
    double slowest = 0;
    for (int rules : RULES) {
      CheckedProgram program =
          Programs.checked(LargeProgram.text(rules / LargeProgram.RULES_PER_BLOCK));
      for (int pods : PODS) {
        slowest = Math.max(slowest, search(rules + "", program, pods, table));
      }
    }
    System.err.println(table);
    assertTrue(slowest < SECONDS_MAX, slowest + " s");
  }

  @Test
  void paxos() {
    StringBuilder table = new StringBuilder("program, pods, pods used, s, MiB\n");
    for (int round = 0; round < 3; round++) {
      search("paxos", Programs.library("benchmark/paxos").ephemeral(), 29, table);
    }
    System.err.println(table);
  }

  /** Returns seconds. */
  private static double search(String name, CheckedProgram program, int pods, StringBuilder table) {
    pools().forEach(MemoryPoolMXBean::resetPeakUsage);
    long from = System.nanoTime();
    PlanResult result = Planner.plan(program, Workload.equalShares(program), Aims.pods(pods));
    double seconds = (System.nanoTime() - from) / 1e9;
    long peak = pools().mapToLong(pool -> pool.getPeakUsage().getUsed()).sum();
    Plan plan = assertInstanceOf(PlanResult.Planned.class, result).plan();
    table.append(
        "%s, %d, %d, %.1f, %d%n"
            .formatted(name, pods, plan.predicted().pods(), seconds, peak / MEBIBYTE));
    return seconds;
  }

  private static Stream<MemoryPoolMXBean> pools() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP);
  }
}
