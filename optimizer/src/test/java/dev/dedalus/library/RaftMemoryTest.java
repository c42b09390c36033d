package dev.dedalus.library;

import static dev.dedalus.library.RaftCluster.server;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.value.Value.NodeValue;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The queues of {@code lib/raft} stay within their limits in bytes. */
@Tag("slow-simulation")
class RaftMemoryTest {

  /** With its overhead, an entry with this value counts as just over 1 MiB. */
  private static final String VALUE = "v".repeat((1 << 20) - 100);

  @Test
  void aLeaderAppendsAndHoldsEightMebibytesEachAndResumesWithoutATimer() {
    RaftCluster group = new RaftCluster(RaftVariant.withLastingReplies(false), 1);
    NodeValue leader = server(group.leader());
    group.nodes("server").forEach(node -> group.network().freeze(node, !node.equals(leader)));
    long tail = group.number(leader, "raft::tail");
    for (int i = 0; i < 20; i++) {
      group.submitOnce(leader.ordinal(), "put", "k" + i, VALUE);
      group.deliver();
    }
    group.network().armTimers(1);
    group.deliver();
    assertEquals(tail + 8, group.number(leader, "raft::tail"));
    assertEquals(8, group.retained(leader, "raft::held").size());
    group.nodes("server").forEach(node -> group.network().freeze(node, false));
    group.network().runInTurns(() -> {});
    assertEquals(16, group.replies().size());
  }

  @Test
  void theLogIsCompactedBetweenTwoBeats() {
    RaftCluster group = new RaftCluster(RaftVariant.withLastingReplies(false), 1);
    int leader = group.leader();
    group.network().crash(server((leader + 1) % 3));
    for (int i = 0; i < 24; i++) {
      assertEquals("stored(1)", group.call("put", "k", VALUE));
      for (NodeValue node : group.nodes("server")) {
        long held = group.retained(node, "raft::log").size();
        assertTrue(held <= 14, node + " has " + held + " entries");
      }
    }
  }

  @Test
  void aFollowerThatAppliesNothingStopsReceivingEntries() {
    String stalls = "stops_applying()                  :- apply_blocked().";
    String stuck = "apply_blocked() :- next_to_apply(_, s, _), s > 20, self(me), ordinal(me, 2).";
    RaftCluster group =
        new RaftCluster(
            RaftVariant.placement(
                Map.of(stalls, stalls + stuck, "window_bytes = 4194304", "window_bytes = 1000")),
            1);
    for (int i = 0; i < 60; i++) {
      assertEquals("stored(1)", group.call("put", "k", "v"));
    }
    assertEquals(20, group.number(server(2), "raft::last_applied"));
    assertTrue(group.number(server(2), "raft::tail") <= 30);
  }
}
