package dev.dedalus.node;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.placement.Placement;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Prints the CPU time that the nodes of {@code kv} spend on a write with one shard, and with eight
 * shards in each node. The nodes run in one thread, without sockets and WALs. The two placements
 * take turns, so that other load on the host affects both alike.
 */
class ShardBenchmark {
  private static final int ROUNDS = 12;
  private static final int REQUESTS = 16_384;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

  @Test
  void cpuTimePerRequest() throws MalformedFrameException {
    Placement whole = Placement.asWritten(LibraryPlans.program("kv"));
    // The first measurement warms up the JIT compiler.
    for (int outstanding : new int[] {512, 2_048, 512, 64}) {
      MemoryClients one = clients(whole, outstanding);
      MemoryClients eight = clients(whole.withShards(8), outstanding);
      double oneMicros = Double.MAX_VALUE;
      double eightMicros = Double.MAX_VALUE;
      for (int round = 0; round < ROUNDS; round++) {
        oneMicros = Math.min(oneMicros, microsPerRequest(one));
        eightMicros = Math.min(eightMicros, microsPerRequest(eight));
      }
      System.err.printf(
          Locale.ROOT,
          "%d outstanding: %.2f us with one shard, %.2f us with eight%n",
          outstanding,
          oneMicros,
          eightMicros);
    }
  }

  private static MemoryClients clients(Placement placement, int outstanding)
      throws MalformedFrameException {
    MemoryNetwork network = new MemoryNetwork(placement, true);
    // The leaders are elected first, because the clients would retry in every round until then.
    while (network.now() < TimeUnit.SECONDS.toNanos(2)) {
      network.round();
    }
    return new MemoryClients(placement, network, outstanding);
  }

  private double microsPerRequest(MemoryClients clients) throws MalformedFrameException {
    long before = threads.getCurrentThreadCpuTime();
    clients.await(REQUESTS);
    return (threads.getCurrentThreadCpuTime() - before) / 1e3 / REQUESTS;
  }
}
