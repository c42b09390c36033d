package dev.dedalus.library;

import static dev.dedalus.library.ReplicaGroup.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Map;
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
    ReplicaGroup parent = new ReplicaGroup(LibraryVariant.small("kv", 1), seed);
    KEYS.forEach(key -> parent.call(1, ++id, "put", key, key));
    parent.rounds(3);
    parent.network().wipe(replica(1));
    parent.network().start(replica(1));
    parent.rounds(
        8,
        () -> {
          if (parent.sent("paxos::fetch") > fetches) {
            parent.network().freeze(replica(1), true);
          }
        });
    assertFalse(parent.rows(1, "paxos::pulling").isEmpty());
    List<String> own = KEYS.stream().filter(key -> CHILD.owns(Value.of(key))).toList();
    parent.call(1, ++id, "delete", own.getFirst());

    ReplicaGroup child = parent.split(CHILD, seed);
    child.awaitReady();
    child.network().crash(replica(0));

    for (String key : own) {
      String expected = key.equals(own.getFirst()) ? "absent(%d)" : "found(%d, \"%s\")";
      assertEquals(expected.formatted(++id, key), child.call(1, id, "get", key));
    }
  }

  /** The child never sees another request of the session, and so never its new low. */
  @Test
  void aChildForgetsTheSessionsThatItInherited() {
    ReplicaGroup parent = new ReplicaGroup(SimulatedService.asWritten("kv"), 0);
    parent.call(1, 1, "put", "k", "v");

    ReplicaGroup child = parent.split(CHILD, 0);

    for (String table : List.of("paxos::answered", "paxos::outcome", "paxos::session")) {
      assertEquals(1, child.rows(0, table).size(), table);
    }
    child.await(
        () ->
            child.rows(0, "paxos::answered").isEmpty()
                && child.rows(0, "paxos::outcome").isEmpty()
                && child.rows(0, "paxos::session").isEmpty(),
        "the session expires");
  }

  @Test
  void aShardForgetsTheAnswersBelowTheLowThatItHasSeen() {
    ReplicaGroup shard = new ReplicaGroup(SimulatedService.asWritten("kv"), CHILD, 0);
    for (int request : List.of(1, 4, 9)) {
      shard.submit(1, request, "put", "k", "v");
      assertTrue(shard.network().run());
    }
    assertEquals(3, shard.rows(0, "paxos::answered").size());

    shard.rounds(2);

    assertEquals(
        List.of(Value.of(9)),
        shard.rows(0, "paxos::answered").stream().map(row -> row.get(1)).toList());
  }

  /** The unsharded bound is 64 commands. The log also holds the commands of the last rounds. */
  @ParameterizedTest
  @CsvSource({"4, 16", "16, 4", "64, 4"})
  void shardsShareTheRetainedLog(int shards, int bound) {
    String kv = ProgramLibrary.text("kv").orElseThrow();
    Placement placement = LibraryVariant.small(kv, Map.of("retention", 16));
    ReplicaGroup shard = new ReplicaGroup(placement, new Shard(0, shards), 0);
    shard.network().crash(replica(1));
    int largest = 0;
    for (int i = 0; i < 16; i++) {
      shard.call(1, ++id, "put", "k", "v");
      largest = Math.max(largest, shard.rows(0, "paxos::log").size());
    }
    shard.rounds(3);

    assertTrue(largest >= bound && largest <= bound + 8, "retained " + largest);
    assertEquals(1, shard.rows(0, "paxos::abandoned").size());
  }

  /**
   * A failing command of shard 0 restarts the process in the first rounds after each start. A step
   * of this shard that runs at that time is lost with it.
   */
  @Test
  void aCommandIsNotRefusedBecauseAnotherShardFails() {
    ReplicaGroup shard = new ReplicaGroup(SimulatedService.asWritten("kv"), new Shard(7, 8), 0);
    int[] roundsSinceFailure = new int[2];
    shard.failSteps((replica, send) -> {
      boolean fails = send.relation().equals("stored") && roundsSinceFailure[replica] < 4;
      if (fails) {
        roundsSinceFailure[replica] = 0;
      }
      return fails;
    });
    shard.submit(1, 1, "put", "k", "v");

    for (int round = 0; round < 40 && shard.network().replies().isEmpty(); round++) {
      shard.rounds(1);
      roundsSinceFailure[0]++;
      roundsSinceFailure[1]++;
    }

    assertTrue(shard.failures() >= 6);
    assertEquals("stored", shard.network().replies().getFirst().relation());
  }

  /** Both children find the command in their logs, and it fails only in one of them. */
  @Test
  void eachChildDecidesAloneWhetherToSkipACommand() {
    ReplicaGroup parent = new ReplicaGroup(SimulatedService.asWritten("kv"), 0);
    parent.network().freeze(replica(0), true);
    parent.network().freeze(replica(1), true);
    parent.submit(1, 1, "put", "k", "v");
    parent.rounds(1);

    ReplicaGroup failing = parent.split(CHILD, 0);
    failing.failSteps((_, send) -> send.relation().equals("stored"));
    ReplicaGroup sibling = parent.split(new Shard(0, 2), 0);

    assertTrue(failing.call(1, 1, "put", "k", "v").startsWith("client::reject(1, \"failed\""));
    assertEquals("stored(1)", sibling.call(1, 1, "put", "k", "v"));
    assertEquals("absent(1)", failing.call(2, 1, "get", "k"));
  }
}
