package dev.dedalus.library;

import static dev.dedalus.faults.FaultyCluster.process;
import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.RandomWorkload;
import dev.dedalus.history.Operation;
import dev.dedalus.history.PaxosService;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Histories of {@code kv}, {@code lock} and {@code log} whose states exceed every limit of {@code
 * machine.ded}. Any replicas lag, and then up to f replicas and f acceptors are absent and return
 * with their disk, an empty disk or an older copy. An acceptor that is rolled back is fenced, so it
 * returns empty.
 */
class DiskFaultHistoriesTest {
  private static final TestSeeds SEEDS = TestSeeds.of("disks", 0, 12).withQuickCount(1);

  private final Map<String, Integer> sent = new TreeMap<>();

  /** Tier 1 runs one history. Seeds that are selected by properties run every combination. */
  @Test
  void historiesAreLinearizable() {
    Seeds seeds = SEEDS.quick();
    if (seeds.isFixed() && seeds.count() == 1) {
      check(PaxosService.KV, 1, seeds.values().getFirst());
    } else {
      checkAll(seeds);
    }
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds() {
    SEEDS.slow().forEach(this::checkAll);
    sent.forEach((channel, count) -> assertTrue(count > 0, "never sent: " + channel));
  }

  private void checkAll(Seeds seeds) {
    for (long seed : seeds) {
      for (PaxosService service : PaxosService.values()) {
        check(service, 1, seed);
        check(service, 2, seed);
      }
    }
  }

  private void check(PaxosService service, int f, long seed) {
    Run run = new Run(service, f, seed);
    String what = service + ", f = " + f + ", seed " + seed;
    try {
      run.run();
    } catch (RuntimeException | AssertionError failure) {
      throw new AssertionError(what, failure);
    }
    List<Operation> history = run.workload.history();
    assertTrue(service.canAnswerSo(history), () -> what + ": " + history);
    for (String channel : List.of("fetch", "stale", "sweep", "entries")) {
      sent.merge(channel, run.group.sent("paxos::" + channel).size(), Integer::sum);
    }
  }

  private static final class Run {
    private static final int OUTAGES = 2;
    private static final int REQUESTS = 14;
    private static final int CLIENT_ONE_IN = 15;
    private static final int FAULT_ONE_IN = 150;

    private final PaxosService service;
    private final int f;
    private final SplittableRandom random;
    private final PaxosCluster group;
    private final SimulatedNetwork network;
    private final RandomWorkload workload;
    private final Map<Integer, List<Fact>> copies = new HashMap<>();
    private final List<NodeValue> affected = new ArrayList<>();

    private Run(PaxosService service, int f, long seed) {
      this.service = service;
      this.f = f;
      this.random =
          new SplittableRandom(seed * 8 + List.of(PaxosService.values()).indexOf(service) * 2L + f);
      this.group = new PaxosCluster(LibraryVariant.small(service.program(), f), random.nextLong());
      this.network = group.network();
      this.workload = new RandomWorkload(group, service, REQUESTS, random);
    }

    private void run() {
      for (int i = 0; i < OUTAGES; i++) {
        outage();
      }
      workload.finishAndRead(() -> group.rounds(1, this::load));
      group.assertAgreement(
          "replica",
          switch (service) {
            case KV -> "data";
            case LOCK -> "locks";
            case LOG -> "entries";
          });
    }

    private void outage() {
      for (int i = 0; i <= 2 * f; i++) {
        copies.put(i, network.state(process(replica(i))).facts());
      }
      group.rounds(1 + random.nextInt(2), this::load);
      List<NodeValue> slow = lag();
      affected.clear();
      affected.addAll(any("replica", 1 + random.nextInt(f)));
      affected.addAll(any("acceptor", 1 + random.nextInt(f)));
      affected.forEach(network::crash);
      slow.forEach(node -> group.isolate(node, false));
      group.rounds(random.nextInt(8), this::load);
      affected.forEach(this::bringBack);
      group.rounds(4, this::loadAndFaults);
      group.awaitReady();
    }

    /** Any replicas are cut off, and stay ready while the others run far ahead. */
    private List<NodeValue> lag() {
      List<NodeValue> slow = any("replica", random.nextInt(2 * f + 1));
      slow.forEach(node -> group.isolate(node, true));
      group.rounds(random.nextInt(8), this::load);
      return slow;
    }

    private List<NodeValue> any(String component, int count) {
      List<NodeValue> nodes = new ArrayList<>(group.nodes(component));
      Collections.shuffle(nodes, random);
      return nodes.subList(0, count);
    }

    private void bringBack(NodeValue node) {
      int fate = random.nextInt(3);
      if (fate == 0 && node.component().equals("replica")) {
        network.rollBack(process(node), copies.getOrDefault(node.ordinal(), List.of()));
      } else if (fate <= 1) {
        network.wipe(node);
      }
      network.start(node);
    }

    /** The nodes that are recovering crash again now and then, which also loses messages. */
    private void loadAndFaults() {
      load();
      if (random.nextInt(FAULT_ONE_IN) == 0) {
        group.restart(affected.get(random.nextInt(affected.size())));
      }
    }

    private void load() {
      workload.step(CLIENT_ONE_IN);
    }
  }
}
