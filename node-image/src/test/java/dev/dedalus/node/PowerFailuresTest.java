package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.wal.SimulatedDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Nodes whose power fails in the middle of any call of their disks go on with exactly what stood
 * when something left them last, and the protocol goes on to answer. {@code -Dpower.crashes=N} says
 * how many calls are drawn, {@code all} takes one after the other.
 */
@Order(2)
class PowerFailuresTest {
  private static final String CRASHES = System.getProperty("power.crashes", "5");
  private static final TestSeeds SEEDS = TestSeeds.of("power", 0, 1).withDatedCount(2);
  private static final List<String> WRITTEN =
      List.of("kv", "twopc", "lock", "chain", "quorum-write");
  private static final List<String> PLANNED = List.of("kv", "twopc", "lock");
  private static final int PODS = 12;
  private static final String ALL = "all";
  private static final int CALLS = 60;

  /** A node that has all that clients ever write calls its disk no more. */
  private static final int ANSWERS_MAX = 2_000;

  @ParameterizedTest
  @FieldSource("WRITTEN")
  @Tag("tier-2")
  void asWritten(String name) throws Exception {
    survive(LibraryPlans.written(name).placement(), SEEDS.quick());
  }

  @ParameterizedTest
  @FieldSource("PLANNED")
  @Tag("tier-2")
  void asPlanned(String name) throws Exception {
    survive(LibraryPlans.planned(name, PODS).placement(), SEEDS.quick());
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds() throws Exception {
    assumeTrue(
        System.getProperty("power.crashes") == null,
        "-Dpower.crashes is set, and the quick tests run those crashes");
    List<Placement> placements = new ArrayList<>();
    WRITTEN.forEach(name -> placements.add(LibraryPlans.written(name).placement()));
    PLANNED.forEach(name -> placements.add(LibraryPlans.planned(name, PODS).placement()));
    for (Seeds seeds : SEEDS.slow()) {
      for (Placement placement : placements) {
        survive(placement, seeds);
      }
    }
  }

  private static void survive(Placement placement, Seeds seeds) throws Exception {
    for (long seed : seeds) {
      survive(placement, seed, seeds.isFixed() && seeds.count() == 1);
    }
  }

  private static void survive(Placement placement, long seed, boolean checksCoverage)
      throws Exception {
    MemoryNetwork network = MemoryNetwork.logged(placement, 1);
    MemoryClients clients = new MemoryClients(placement, network, 8);
    clients.await(20);
    List<SimulatedDisk> disks = network.disks();
    int crashes = 0;
    int met = 0;
    List<Failure> failures = failures(disks.size(), seed);
    for (Failure failure : failures) {
      disks.get(failure.disk()).failAt(failure.call());
      for (int answers = 0; network.crashes() == crashes && answers < ANSWERS_MAX; answers++) {
        clients.await(1);
      }
      met += network.crashes() > crashes ? 1 : 0;
      crashes = network.crashes();
      clients.await(5);
    }
    if (checksCoverage) {
      assertTrue(CRASHES.equals(ALL) ? met > 0 : 2 * met > failures.size(), met + " came");
    }
  }

  /** The power of a node fails in a call, counted from the last failure on. */
  private record Failure(int disk, int call) {}

  private static List<Failure> failures(int disks, long seed) {
    List<Failure> failures = new ArrayList<>();
    if (CRASHES.equals(ALL)) {
      for (int disk = 0; disk < disks; disk++) {
        for (int call = 1; call <= CALLS; call++) {
          failures.add(new Failure(disk, call));
        }
      }
      return failures;
    }
    SplittableRandom random = new SplittableRandom(disks + seed);
    for (int i = 0; i < Integer.parseInt(CRASHES); i++) {
      failures.add(new Failure(random.nextInt(disks), 1 + random.nextInt(CALLS)));
    }
    return failures;
  }
}
