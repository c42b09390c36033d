package dev.dedalus.node;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.placement.Placement;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Prints the CPU time that the nodes of {@code kv} spend on a write when each of them hosts all
 * shards. The nodes run in one thread, without sockets and WALs. Run it once for each number of
 * shards, because the JIT compiler would mix their profiles.
 */
class ShardBenchmark {
  private static final int SHARDS = Integer.getInteger("shards", 8);
  private static final int ROUNDS = Integer.getInteger("rounds", 15);
  private static final int REQUESTS = 100_000;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

  @Test
  void cpuTimePerRequest() throws MalformedFrameException {
    Placement whole = Placement.asWritten(LibraryPlans.program("kv"));
    Placement placement = SHARDS == 1 ? whole : whole.withShards(SHARDS);
    for (String outstanding : System.getProperty("outstanding", "64,512").split(",", -1)) {
      MemoryNetwork network = new MemoryNetwork(placement, true);
      double micros = measure(new MemoryClients(placement, network, Integer.parseInt(outstanding)));
      System.err.printf(
          Locale.ROOT, "%d shards, %s outstanding: %.2f us%n", SHARDS, outstanding, micros);
    }
  }

  /** Returns the microseconds per request in the fastest round. */
  private double measure(MemoryClients clients) throws MalformedFrameException {
    long[] nanos = new long[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      long before = threads.getCurrentThreadCpuTime();
      clients.await(REQUESTS);
      nanos[round] = threads.getCurrentThreadCpuTime() - before;
    }
    return Arrays.stream(nanos).min().orElseThrow() / 1e3 / REQUESTS;
  }
}
