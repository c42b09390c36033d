package dev.dedalus.library;

import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.RetryingClient;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Value;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The replicated log in simulated networks, as written and with votes counted elsewhere. */
class ReplicatedLogTest {
  private static final TestSeeds SEEDS = TestSeeds.of("library", 0, 25).withQuickCount(4);

  @Test
  @Tag("slow-simulation")
  void allSeeds() {
    for (Seeds seeds : SEEDS.slow()) {
      entriesAreAppendedReadAndTrimmed(seeds);
      replicasAgreeOnTheOrder(seeds);
    }
  }

  @Test
  void entriesAreAppendedReadAndTrimmed() {
    entriesAreAppendedReadAndTrimmed(SEEDS.quick());
  }

  private void entriesAreAppendedReadAndTrimmed(Seeds seeds) {
    for (StepFunctionCache functions : PaxosPlacements.compiled("log")) {
      for (long seed : seeds) {
        RetryingClient log = PaxosCluster.contested(functions, seed).session(1);
        assertEquals("beyond(1, 0)", log.call(1, "read", 0));
        assertEquals("appended(2, 0)", log.call(2, "append", bytes("a")));
        assertEquals("appended(3, 1)", log.call(3, "append", bytes("b")));
        assertEquals("appended(2, 0)", log.call(2, "append", bytes("a")));
        assertEquals("entry(4, 1, 0x62)", log.call(4, "read", 1));
        assertEquals("entry(5, 0, 0x61)", log.call(5, "read", 0));
        assertEquals("beyond(6, 2)", log.call(6, "read", 2));
        assertEquals("starts(7, 1)", log.call(7, "trim", 1));
        assertEquals("trimmed(8, 1)", log.call(8, "read", 0));
        assertEquals("entry(9, 1, 0x62)", log.call(9, "read", 1));
        assertEquals("starts(10, 2)", log.call(10, "trim", 7));
        assertEquals("appended(11, 2)", log.call(11, "append", bytes("c")));
        assertEquals("entry(12, 2, 0x63)", log.call(12, "read", 2));
        assertEquals("starts(13, 2)", log.call(13, "trim", 0));
      }
    }
  }

  /** Everything at once, while proposers quarrel: each entry has one place, and replicas agree. */
  @Test
  void replicasAgreeOnTheOrder() {
    replicasAgreeOnTheOrder(SEEDS.quick());
  }

  private void replicasAgreeOnTheOrder(Seeds seeds) {
    for (StepFunctionCache functions : PaxosPlacements.compiled("log")) {
      Set<String> orders = new TreeSet<>();
      for (long seed : seeds) {
        PaxosCluster log = PaxosCluster.contested(functions, seed);
        for (int client = 1; client <= 3; client++) {
          log.session(client).submit(1, "append", bytes("x" + client));
          log.session(client).submit(2, "append", bytes("y" + client));
        }
        log.deliver();
        assertEquals(6, log.answers().size(), "seed " + seed);
        assertEquals(6, log.retained(replica(0), "entries").size(), "seed " + seed);
        assertEquals(
            log.retained(replica(0), "entries"),
            log.retained(replica(1), "entries"),
            "seed " + seed);
        orders.add(log.retained(replica(0), "entries").toString());
      }
      if (seeds.isFixed()) {
        assertTrue(orders.size() > 1, "one order only: " + orders);
      }
    }
  }

  private static Value bytes(String text) {
    return Value.bytes(text);
  }
}
