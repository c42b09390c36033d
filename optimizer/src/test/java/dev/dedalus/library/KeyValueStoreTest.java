package dev.dedalus.library;

import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.RetryingClient;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The replicated store in simulated networks, as written and with votes counted elsewhere. */
@Order(8)
class KeyValueStoreTest {
  private static final TestSeeds SEEDS = TestSeeds.of("library", 0, 40).withQuickCount(4);

  @Test
  @Tag("slow-simulation")
  void allSeeds() {
    for (Seeds seeds : SEEDS.slow()) {
      oneAfterTheOtherIsAsOnOneMachine(seeds);
      aRepeatedCommandIsCarriedOutOnceAndAnsweredAsBefore(seeds);
      replicasAgreeWhoeverLeads(seeds);
      itsOwnTestsHold(seeds);
    }
  }

  @Test
  void oneAfterTheOtherIsAsOnOneMachine() {
    oneAfterTheOtherIsAsOnOneMachine(SEEDS.quick());
  }

  private void oneAfterTheOtherIsAsOnOneMachine(Seeds seeds) {
    for (StepFunctionCache functions : PaxosPlacements.compiled("kv")) {
      for (long seed : seeds) {
        RetryingClient store = PaxosCluster.contested(functions, seed).session(1);
        assertEquals("absent(1)", store.call(1, "get", "k"));
        assertEquals("stored(2)", store.call(2, "put", "k", "a"));
        assertEquals("found(3, \"a\")", store.call(3, "get", "k"));
        assertEquals("unchanged(4)", store.call(4, "compare", "k", "b", "c"));
        assertEquals("swapped(5)", store.call(5, "compare", "k", "a", "c"));
        assertEquals("found(6, \"c\")", store.call(6, "get", "k"));
        assertEquals("deleted(7)", store.call(7, "delete", "k"));
        assertEquals("absent(8)", store.call(8, "get", "k"));
        assertEquals("unchanged(9)", store.call(9, "compare", "k", "c", "d"));
      }
    }
  }

  @Test
  void conditionalRequestsReportTheCurrentValue() {
    RetryingClient store = PaxosCluster.contested("kv", 0).session(1);
    assertEquals("was_absent(1)", store.call(1, "delete_if", "k", ""));
    assertEquals("was_absent(2)", store.call(2, "compare_exchange", "k", "", "a"));
    assertEquals("was_created(3)", store.call(3, "create", "k", ""));
    assertEquals("was_present(4, \"\")", store.call(4, "create", "k", "b"));
    assertEquals("was_different(5, \"\")", store.call(5, "compare_exchange", "k", "b", "c"));
    assertEquals("was_swapped(6)", store.call(6, "compare_exchange", "k", "", "c"));
    assertEquals("was_different(7, \"c\")", store.call(7, "delete_if", "k", ""));
    assertEquals("found(8, \"c\")", store.call(8, "get", "k"));
    assertEquals("was_deleted(9)", store.call(9, "delete_if", "k", "c"));
    assertEquals("absent(10)", store.call(10, "get", "k"));
    assertEquals("was_created(11)", store.call(11, "create", "k", "c"));

    assertEquals("was_deleted(9)", store.call(9, "delete_if", "k", "c"), "a retry");
    assertEquals("found(12, \"c\")", store.call(12, "get", "k"));
  }

  /** A tombstone has the empty value. It is retained here because a replica is down. */
  @Test
  void conditionalRequestsTreatATombstoneAsAbsent() {
    PaxosCluster store = new PaxosCluster(LibraryVariant.asWritten("kv"), 0);
    store.network().crash(replica(1));
    assertEquals("deleted(1)", store.client(2).call(1, "delete", "never stored"));
    assertEquals("stored(2)", store.client(2).call(2, "put", "k", "v"));
    assertEquals("deleted(1)", store.client(1).call(1, "delete", "k"));
    assertEquals("was_absent(2)", store.client(1).call(2, "delete_if", "k", ""));
    assertEquals("was_absent(3)", store.client(1).call(3, "compare_exchange", "k", "", "a"));
    assertEquals(1, store.rows(replica(0), "data").size());
    assertEquals("was_created(4)", store.client(1).call(4, "create", "k", "a"));
  }

  @Test
  void aRepeatedCommandIsCarriedOutOnceAndAnsweredAsBefore() {
    aRepeatedCommandIsCarriedOutOnceAndAnsweredAsBefore(SEEDS.quick());
  }

  private void aRepeatedCommandIsCarriedOutOnceAndAnsweredAsBefore(Seeds seeds) {
    for (StepFunctionCache functions : PaxosPlacements.compiled("kv")) {
      for (long seed : seeds) {
        RetryingClient store = PaxosCluster.contested(functions, seed).session(1);
        assertEquals("stored(1)", store.call(1, "put", "k", "a"));
        assertEquals("swapped(2)", store.call(2, "compare", "k", "a", "b"));
        assertEquals("swapped(2)", store.call(2, "compare", "k", "a", "b"));
        assertEquals("stored(3)", store.call(3, "put", "k", "a"));
        assertEquals("swapped(2)", store.call(2, "compare", "k", "a", "b"));
        assertEquals("found(4, \"a\")", store.call(4, "get", "k"));
      }
    }
  }

  /** Everything at once, while proposers quarrel: replicas agree, and each answers alike. */
  @Test
  void replicasAgreeWhoeverLeads() {
    replicasAgreeWhoeverLeads(SEEDS.quick());
  }

  private void replicasAgreeWhoeverLeads(Seeds seeds) {
    for (StepFunctionCache functions : PaxosPlacements.compiled("kv")) {
      Set<String> winners = new TreeSet<>();
      for (long seed : seeds) {
        PaxosCluster store = PaxosCluster.contested(functions, seed);
        for (int client = 1; client <= 3; client++) {
          store.session(client).submit(1, "put", "k", "v" + client);
          store.session(client).submit(2, "compare", "k", "v1", "w" + client);
          store.session(client).submit(3, "put", "own" + client, "x");
        }
        store.deliver();
        assertEquals(9, store.answers().size(), "seed " + seed);
        String data = data(store, 0);
        assertEquals(data, data(store, 1), "seed " + seed);
        winners.add(data);
      }
      if (seeds.isFixed()) {
        assertTrue(winners.size() > 1, "one outcome only: " + winners);
      }
    }
  }

  private static String data(PaxosCluster store, int replica) {
    List<String> present = new ArrayList<>();
    for (Row row : store.retained(replica(replica), "data")) {
      if (row.get(3).equals(Value.of(true))) {
        present.add(row.get(0) + "=" + row.get(2));
      }
    }
    return present.toString();
  }

  /** Scripted tests take longer, so only the slow group runs them, with a third of the seeds. */
  private void itsOwnTestsHold(Seeds seeds) {
    long first = seeds.values().getFirst() + 1;
    int count = Math.max(1, seeds.count() / 3);
    for (Placement placement : PaxosPlacements.durable("kv")) {
      for (ScriptedTest test : Checker.tests(placement.program())) {
        TestResult result = TestRunner.run(placement, test, first, count, seed -> {});
        // A failure without a seed is about the coverage of all runs together.
        Optional<TestResult.Failure> failure =
            result.failure().filter(found -> seeds.isFixed() || found.seed().isPresent());
        assertEquals(Optional.empty(), failure, test.name());
      }
    }
  }
}
