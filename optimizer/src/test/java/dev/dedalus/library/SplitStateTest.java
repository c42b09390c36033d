package dev.dedalus.library;

import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.value.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The state of {@code lib/paxos/machine.ded} in the children of a split. */
@Tag("slow-simulation")
class SplitStateTest {
  private static final Shard CHILD = new Shard(1, 2);
  private static final List<String> KEYS = IntStream.range(0, 12).mapToObj(i -> "k" + i).toList();

  private int id;

  /** The split happens after the given number of chunks, and ends the messages in flight. */
  @ParameterizedTest
  @CsvSource({"1, 0", "2, 1", "3, 2"})
  void aTransferThatASplitInterruptsContinuesInTheChild(int fetches, long seed) {
    PaxosCluster group = new PaxosCluster(LibraryVariant.small("kv", 1), seed);
    KEYS.forEach(key -> group.client(1).call(++id, "put", key, key));
    group.rounds(3);
    group.replaceDisk(replica(1));
    group.rounds(
        8,
        () -> {
          if (group.sent("paxos::fetch").size() > fetches) {
            group.network().freeze(replica(1), true);
          }
        });
    assertFalse(group.rows(replica(1), "paxos::pulling").isEmpty());
    List<String> own = KEYS.stream().filter(key -> CHILD.owns(Value.of(key))).toList();
    group.client(1).call(++id, "delete", own.getFirst());

    group.split(CHILD);
    group.awaitReady();
    group.network().crash(replica(0));

    assertEquals(
        own.stream().skip(1).map(Value::of).collect(Collectors.toSet()),
        group.rows(replica(1), "data").stream()
            .filter(row -> CHILD.owns(row.get(0)) && row.get(3).equals(Value.of(true)))
            .map(row -> row.get(0))
            .collect(Collectors.toSet()));
    for (String key : own) {
      String expected = key.equals(own.getFirst()) ? "absent(%d)" : "found(%d, \"%s\")";
      assertEquals(expected.formatted(++id, key), group.client(1).call(id, "get", key));
    }
  }

  /** The child never sees another request of the session, and so never its new low. */
  @Test
  void aChildForgetsTheSessionsThatItInherited() {
    PaxosCluster group = new PaxosCluster(LibraryVariant.asWritten("kv"), 0);
    group.client(1).call(1, "put", "k", "v");

    group.split(CHILD);

    for (String table : List.of("paxos::answered", "paxos::outcome", "paxos::session")) {
      assertEquals(1, group.rows(replica(0), table).size(), table);
    }
    group.await(
        () ->
            group.rows(replica(0), "paxos::answered").isEmpty()
                && group.rows(replica(0), "paxos::outcome").isEmpty()
                && group.rows(replica(0), "paxos::session").isEmpty(),
        "the session expires");
  }

  @Test
  void aShardForgetsTheAnswersBelowTheLowThatItHasSeen() {
    PaxosCluster shard = new PaxosCluster(LibraryVariant.asWritten("kv"), CHILD, 0);
    for (int request : List.of(1, 4, 9)) {
      shard.client(1).submit(request, "put", "k", "v");
      shard.deliver();
    }
    assertEquals(3, shard.rows(replica(0), "paxos::answered").size());

    shard.rounds(2);

    assertEquals(
        List.of(Value.of(9)),
        shard.rows(replica(0), "paxos::answered").stream().map(row -> row.get(1)).toList());
  }

  /** The unsharded bound is 64 commands. The log also holds the commands of the last rounds. */
  @ParameterizedTest
  @CsvSource({"4, 16", "16, 4", "64, 4"})
  void shardsShareTheRetainedLog(int shards, int bound) {
    String kv = ProgramLibrary.text("kv").orElseThrow();
    Placement placement = LibraryVariant.small(kv, Map.of("retention", 16));
    PaxosCluster shard = new PaxosCluster(placement, new Shard(0, shards), 0);
    shard.network().crash(replica(1));
    int largest = 0;
    for (int i = 0; i < 16; i++) {
      shard.client(1).call(++id, "put", "k", "v");
      largest = Math.max(largest, shard.rows(replica(0), "paxos::log").size());
    }
    shard.rounds(3);

    assertTrue(largest >= bound && largest <= bound + 8, "retained " + largest);
    assertEquals(1, shard.rows(replica(0), "paxos::abandoned").size());
  }

  /**
   * A failing command of shard 0 restarts the process in the first rounds after each start. A step
   * of this shard that runs at that time is lost with it.
   */
  @Test
  void aCommandIsNotRefusedBecauseAnotherShardFails() {
    PaxosCluster shard = new PaxosCluster(LibraryVariant.asWritten("kv"), new Shard(7, 8), 0);
    int[] roundsSinceFailure = new int[3];
    shard.failSteps(
        "replica",
        (replica, send) -> {
          boolean fails =
              send.relation().equals("stored") && roundsSinceFailure[replica.ordinal()] < 4;
          if (fails) {
            roundsSinceFailure[replica.ordinal()] = 0;
          }
          return fails;
        });
    shard.client(1).submit(1, "put", "k", "v");

    for (int round = 0; round < 40 && shard.replies().isEmpty(); round++) {
      shard.rounds(1);
      Arrays.setAll(roundsSinceFailure, replica -> roundsSinceFailure[replica] + 1);
    }

    assertTrue(shard.failedSteps() >= 9);
    assertEquals("stored", shard.replies().getFirst().relation());
  }

  /** Both children find the command in their logs, and it fails only in one of them. */
  @Test
  void eachChildDecidesAloneWhetherToSkipACommand() {
    PaxosCluster group = new PaxosCluster(LibraryVariant.asWritten("kv"), 0);
    group.nodes("replica").forEach(replica -> group.network().freeze(replica, true));
    group.client(1).submit(1, "put", "k", "v");
    group.rounds(1);

    group.split(CHILD);
    group.failSteps("replica", (_, send) -> send.relation().equals("stored"));
    assertTrue(group.client(1).call(1, "put", "k", "v").startsWith("client::reject(1, \"failed\""));
    group.focus(new Shard(0, 2));
    assertEquals("stored(1)", group.client(1).call(1, "put", "k", "v"));
    group.focus(CHILD);
    assertEquals("absent(1)", group.client(2).call(1, "get", "k"));
  }
}
