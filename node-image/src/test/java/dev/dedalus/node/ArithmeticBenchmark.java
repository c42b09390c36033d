package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * The CPU time of the library's programs with checked arithmetic, relative to wrapping arithmetic.
 * All nodes run in one thread without sockets or WALs, so a deployment's ratio is closer to 1.
 */
class ArithmeticBenchmark {
  private static final int OUTSTANDING = 64;
  private static final long WARM_UP_NANOS = 1_500_000_000L;
  private static final long MEASURED_NANOS = 1_000_000_000L;

  /** Each trial generates the classes again, because two compilations of equal code differ. */
  private static final int TRIALS = Integer.getInteger("rounds", 5);

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

  @Test
  void checkedArithmeticAddsAtMostTwoPercent() throws MalformedFrameException {
    List<String> slow = new ArrayList<>();
    for (String name : ProgramLibrary.names()) {
      CheckedProgram program = LibraryPlans.program(name);
      // A service has one mode.
      if (program.service().isEmpty() && name.matches(System.getProperty("samples", ".*"))) {
        double[] ratios = new double[TRIALS];
        for (int trial = 0; trial < TRIALS; trial++) {
          List<MemoryClients> pair =
              List.of(
                  clients(program.with(ArithmeticMode.WRAPPING)),
                  clients(program.with(ArithmeticMode.CHECKED)));
          var _ = ratio(pair, WARM_UP_NANOS);
          ratios[trial] = ratio(pair, MEASURED_NANOS);
        }
        Arrays.sort(ratios);
        System.err.printf(
            Locale.ROOT,
            "%-28s %.3f (%.3f to %.3f)%n",
            name,
            ratios[TRIALS / 2],
            ratios[0],
            ratios[TRIALS - 1]);
        if (ratios[0] > 1.02) {
          slow.add(name);
        }
      }
    }
    assertEquals(List.of(), slow, "slower in every trial");
  }

  private static MemoryClients clients(CheckedProgram program) {
    Placement placement = Placement.asWritten(program);
    return new MemoryClients(placement, new MemoryNetwork(placement, true), OUTSTANDING);
  }

  /** Alternates between the two, so that both meet the same speed of the host. */
  private double ratio(List<MemoryClients> pair, long totalNanos) throws MalformedFrameException {
    long[] nanos = new long[2];
    for (int round = 0; nanos[0] + nanos[1] < totalNanos; round++) {
      for (int turn = 0; turn < 2; turn++) {
        int side = (round + turn) % 2;
        long start = threads.getCurrentThreadCpuTime();
        pair.get(side).await(4 * OUTSTANDING);
        nanos[side] += threads.getCurrentThreadCpuTime() - start;
      }
    }
    return (double) nanos[1] / nanos[0];
  }
}
