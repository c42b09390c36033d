package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.faults.RetryingClient;
import dev.dedalus.faults.ScriptedWorkload;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.Step;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two-phase commit while nodes crash and messages are lost, as written and partitioned. */
class AtomicCommitTest {
  private static final TestSeeds SEEDS = TestSeeds.of("library", 0, 25).withQuickCount(8);
  private static final int FAULTS = 12;
  private static final int CLIENTS = 3;
  private static final int TRANSFERS = 3;

  /** What may be forgotten need not be at once. */
  private static final int ANSWERS_MAX = 30;

  private static final List<String> ACCOUNTS = List.of("a", "b", "c", "d");

  private static final List<Long> EXTREME_AMOUNTS =
      List.of(Long.MIN_VALUE, Long.MIN_VALUE + 1, -1L, 0L, 1L, 2L, Long.MAX_VALUE);

  /** Each transfer has an amount of its own, a power of 4, so that balances say what was done. */
  private record Transfer(int client, int id, String source, String target, int amount) {}

  /**
   * What was answered has happened to both accounts or to none, once; and nothing is left of any
   * transaction but its answer.
   */
  @Test
  void allOfATransferHappensOrNothing() {
    allOfATransferHappensOrNothing(SEEDS.quick());
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds() {
    for (Seeds seeds : SEEDS.slow()) {
      allOfATransferHappensOrNothing(seeds);
    }
  }

  private void allOfATransferHappensOrNothing(Seeds seeds) {
    int done = 0;
    int refused = 0;
    for (StepFunctionCache functions : placements()) {
      for (long seed : seeds) {
        ScriptedWorkload bank = new ScriptedWorkload(functions, seed, "transfer", "deposit");
        Map<String, Integer> expected = new TreeMap<>();
        for (String account : ACCOUNTS) {
          fill(bank, account, expected);
        }
        List<Transfer> transfers = transfers(seed);
        for (Transfer each : transfers) {
          bank.submit(each.client, "transfer", each.id, 1, each.source, each.target, each.amount);
          bank.advance();
        }
        for (int time = 0; time < FAULTS; time++) {
          bank.shortFault();
        }
        bank.settle();
        for (Transfer each : transfers) {
          if (isDone(bank, each.client, each.id)) {
            expected.merge(each.source, -each.amount, Integer::sum);
            expected.merge(each.target, each.amount, Integer::sum);
            done++;
          } else {
            refused++;
          }
        }
        assertEquals(expected, balances(bank), "seed " + seed);
        assertNothingIsOpen(bank, seed);
      }
    }
    if (seeds.isFixed()) {
      assertTrue(
          done > seeds.count() / 2 && refused > seeds.count() / 2,
          done + " done, " + refused + " refused");
    }
  }

  /** However many there were, only the last answers of sessions and what they gave up are kept. */
  @Test
  void whatHasEndedIsForgotten() {
    for (StepFunctionCache functions : placements()) {
      ScriptedWorkload bank = new ScriptedWorkload(functions, 1, "transfer", "deposit");
      for (int id = 1; id <= 60; id++) {
        for (int client = 1; client <= CLIENTS; client++) {
          bank.submit(client, "deposit", id, id, ACCOUNTS.get(id % ACCOUNTS.size()), 1);
        }
        bank.shortFault();
        bank.settle();
      }
      assertNothingIsOpen(bank, 1);
      assertTrue(bank.cluster().retained("coordinator", "answered").size() < ANSWERS_MAX);
      assertTrue(bank.cluster().retained("coordinator", "digests").size() < ANSWERS_MAX);
      assertEquals(CLIENTS, bank.cluster().retained("coordinator", "lows").size());
      assertEquals(ACCOUNTS.size(), bank.cluster().retained("participant", "balances").size());
    }
  }

  /** Every reply and balance agrees with arithmetic that cannot overflow. */
  @Test
  void extremeAmountsAreExactOrRefused() {
    for (long first : List.of(0L, 1L, Long.MAX_VALUE - 1, Long.MAX_VALUE)) {
      for (long amount : EXTREME_AMOUNTS) {
        for (String target : List.of("a", "b", "c")) {
          SequentialBank bank = new SequentialBank();
          bank.deposit("a", first);
          bank.deposit("b", Long.MAX_VALUE - 1);
          bank.transfer("a", target, amount);
          bank.deposit(target, amount);
        }
      }
    }
  }

  /** One client whose requests run one at a time, beside an exact model of the balances. */
  private static final class SequentialBank {
    private static final StepFunctionCache TWOPC =
        new StepFunctionCache(LibraryVariant.withOwnLastingSessions("twopc"));

    private final FaultyCluster cluster =
        new FaultyCluster(TWOPC, SimulationSettings.of(1).withTimerFirings(0));
    private final Map<String, BigInteger> balances = new TreeMap<>();
    private int id;

    void deposit(String account, long amount) {
      String reply = call("deposit", 1, account, Value.of(amount));
      check(reply, true, Map.of(account, BigInteger.valueOf(amount)));
    }

    void transfer(String source, String target, long amount) {
      String reply = call("transfer", 1, source, target, Value.of(amount));
      boolean valid = amount > 0 && !source.equals(target);
      BigInteger moved = BigInteger.valueOf(amount);
      check(reply, valid, valid ? Map.of(source, moved.negate(), target, moved) : Map.of());
    }

    private void check(String reply, boolean valid, Map<String, BigInteger> changes) {
      Map<String, BigInteger> after = new TreeMap<>(balances);
      changes.forEach((account, change) -> after.merge(account, change, BigInteger::add));
      boolean done =
          valid && after.values().stream().allMatch(n -> n.signum() >= 0 && n.bitLength() < 64);
      assertEquals((done ? "done(" : "refused(") + id + ")", reply, balances + " + " + changes);
      if (done) {
        balances.putAll(after);
      }
      for (String account : List.of("a", "b", "c")) {
        String holds = call("balance", account);
        assertEquals(
            "holds(" + id + ", " + balances.getOrDefault(account, BigInteger.ZERO) + ")", holds);
      }
    }

    private String call(String request, Object... columns) {
      List<Value> values = new ArrayList<>(List.of(Value.of(++id)));
      values.addAll(RetryingClient.values(columns));
      cluster.submit(new ClientValue(0, 1), request, values);
      cluster.deliver();
      return RetryingClient.text(cluster.replies().getLast());
    }
  }

  /** As written, and with both components partitioned. */
  private static List<StepFunctionCache> placements() {
    Placement written = LibraryVariant.withOwnLastingSessions("twopc");
    Placement partitioned = written;
    for (String component : List.of("coordinator", "participant")) {
      partitioned =
          LibraryVariant.rewritten(
              partitioned,
              Step.partitioning("co-hash-partitioning", component, new TreeMap<>(), 2),
              1);
    }
    return List.of(new StepFunctionCache(written), new StepFunctionCache(partitioned));
  }

  /** Deposits until a deposit is done: one that waits for too long is refused. */
  private static void fill(ScriptedWorkload bank, String account, Map<String, Integer> expected) {
    int client = CLIENTS + 1 + ACCOUNTS.indexOf(account);
    int id = 0;
    do {
      id++;
      bank.submit(client, "deposit", id, 1, account, 1 << 22);
      bank.settle();
    } while (!isDone(bank, client, id));
    expected.put(account, 1 << 22);
  }

  private static List<Transfer> transfers(long seed) {
    List<Transfer> transfers = new ArrayList<>();
    for (int client = 1; client <= CLIENTS; client++) {
      for (int id = 1; id <= TRANSFERS; id++) {
        int source = Math.floorMod(seed + client + id, ACCOUNTS.size());
        int target = (source + 1 + Math.floorMod(seed + (long) client * id, 3)) % ACCOUNTS.size();
        int amount = 1 << (2 * transfers.size());
        transfers.add(new Transfer(client, id, ACCOUNTS.get(source), ACCOUNTS.get(target), amount));
      }
    }
    return transfers;
  }

  private static boolean isDone(ScriptedWorkload bank, int client, int id) {
    return bank.reply(client, id).orElseThrow().text().startsWith("done");
  }

  private static Map<String, Integer> balances(ScriptedWorkload bank) {
    Map<String, Integer> balances = new TreeMap<>();
    for (Row row : bank.cluster().retained("participant", "balances")) {
      String account = row.get(0).toString().replace("\"", "");
      assertEquals(null, balances.put(account, Integer.parseInt(row.get(1).toString())), account);
    }
    return balances;
  }

  private static void assertNothingIsOpen(ScriptedWorkload bank, long seed) {
    for (String relation : List.of("running", "yes", "unsettled")) {
      assertEquals(
          List.of(), bank.cluster().retained("coordinator", relation), relation + ", seed " + seed);
    }
    assertEquals(List.of(), bank.cluster().retained("participant", "prepared"), "seed " + seed);
  }
}
