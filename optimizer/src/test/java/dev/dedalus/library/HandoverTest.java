package dev.dedalus.library;

import static dev.dedalus.library.PaxosCluster.proposer;
import static dev.dedalus.library.RaftCluster.server;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.faults.RetryingClient;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.Relation;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the library does when {@code self::stopping} arrives. No client retries. */
class HandoverTest {
  private static final TestSeeds SEEDS = TestSeeds.of("library", 0, 8).withQuickCount(1);

  private int clients;

  private static RaftCluster raft(int f, long seed) {
    String text = ProgramLibrary.text("raft").orElseThrow();
    return new RaftCluster(
        RaftVariant.placement(text, Map.of("f", f), RaftVariant.LASTING_REPLIES), seed);
  }

  private static PaxosCluster kv(int f, Shard shard, long seed) {
    Placement placement = LibraryVariant.of("kv", Map.of("f", f), Map.of());
    return new PaxosCluster(placement, shard, SimulationSettings.of(seed).withManualTimers());
  }

  @Test
  void aLeaderHandsOverBeforeAnyTimerFires() {
    for (long seed : SEEDS.quick()) {
      raftHandsOver(1, seed);
      kvHandsOver(1, Shard.WHOLE, seed);
    }
  }

  @Test
  @Tag("slow-simulation")
  void largerGroupsAndOtherSchedules() {
    for (Seeds seeds : SEEDS.slow()) {
      for (long seed : seeds) {
        raftHandsOver(1 + (int) (seed & 1), seed);
        kvHandsOver(1 + (int) (seed & 1), (seed & 2) == 0 ? Shard.WHOLE : new Shard(1, 2), seed);
      }
    }
  }

  private void raftHandsOver(int f, long seed) {
    RaftCluster group = raft(f, seed);
    NodeValue leader = server(group.leader());
    long term = group.number(leader, "raft::term");
    int polls = group.sent("raft::pre_vote").size();

    stopUnderLoad(group, leader);

    assertEquals(term + 1, group.number(server(group.leader()), "raft::term"));
    assertEquals(polls, group.sent("raft::pre_vote").size());
  }

  private void kvHandsOver(int f, Shard shard, long seed) {
    PaxosCluster group = kv(f, shard, seed);
    NodeValue leader = (NodeValue) group.ballot().elements().getLast();

    stopUnderLoad(group, leader);

    assertNotEquals(leader, group.ballot().elements().getLast());
  }

  /** All instances get requests before and during the handover. All must be answered. */
  private void stopUnderLoad(FaultyCluster group, NodeValue leader) {
    List<RetryingClient> senders = new ArrayList<>();
    for (int wave = 0; wave < 5; wave++) {
      if (wave == 1) {
        group.network().fire(leader, Relation.stopping());
      }
      for (NodeValue node : group.nodes(leader.component())) {
        senders.add(group.client(++clients).via(node));
        senders.getLast().submit(2, "put", "k", "v");
        senders.add(group.client(++clients).via(node));
        senders.getLast().submit(2, "get", "k");
      }
      var _ = group.run(12, () -> {});
    }
    group.deliver();
    if (leader.component().equals("proposer")) {
      // A command that has been forwarded once waits for the heartbeat timer before a second hop.
      group.nodes("proposer").forEach(node -> group.fire(node, new Fact("paxos::beat", Row.EMPTY)));
    }
    assertFalse(isBusy(group, leader));
    senders.forEach(sender -> assertFalse(sender.replies().isEmpty(), sender.target().toString()));

    group.network().crash(leader);
    RetryingClient later = group.client(++clients);
    later.submit(1, "put", "k", "w");
    group.deliver();
    assertEquals("stored(1)", later.replies().getFirst());
  }

  private static boolean isBusy(FaultyCluster group, NodeValue node) {
    return !group.rows(node, Relation.BUSY).isEmpty();
  }

  @Test
  @Tag("slow-simulation")
  void aLeaderWaitsOnlyWhileAnotherNodeCanTakeOver() {
    RaftCluster raft = raft(1, 1);
    assertEquals(0, raft.leader());
    assertWaitsUntilTheOthersStop(raft, server(0), server(1));
    PaxosCluster kv = kv(1, Shard.WHOLE, 1);
    assertTrue(kv.leads(0));
    assertWaitsUntilTheOthersStop(kv, proposer(0), proposer(1));
  }

  private static void assertWaitsUntilTheOthersStop(
      FaultyCluster group, NodeValue leader, NodeValue follower) {
    group.nodes(leader.component()).forEach(node -> group.network().lose(leader, node));
    group.fire(leader, Relation.stopping());
    assertTrue(isBusy(group, leader));

    group.fire(follower, Relation.stopping());
    assertFalse(isBusy(group, follower) || isBusy(group, leader));
  }

  @Test
  @Tag("slow-simulation")
  void aStoppingServerRefusesLeadershipAndTheLeaderAppointsAnother() {
    RaftCluster group = raft(2, 1);
    assertEquals(0, group.leader());
    group.network().lose(server(1), server(0));
    group.fire(server(1), Relation.stopping());
    group.network().heal(server(1), server(0));
    List<NodeValue> others = List.of(server(2), server(3), server(4));
    group.cut(server(0), others, true);

    group.fire(server(0), Relation.stopping());
    assertEquals(List.of(Row.of(server(1))), group.rows(server(0), "raft::transferee"));
    assertEquals(List.of(0), group.leaders(group.network()));

    group.cut(server(0), others, false);
    group.network().lose(server(1), server(0));
    group.fire(server(0), new Fact("raft::transferee_timeout", Row.of(server(1))));
    group.fire(server(0), new Fact("raft::fast_timer", Row.EMPTY));
    assertTrue(group.leaders(group.network()).getFirst() > 1);
    assertFalse(isBusy(group, server(0)));
  }

  /** A rolling update can be faster than the expiry of a departure. */
  @Test
  @Tag("slow-simulation")
  void eachLeaderOfARollingUpdateHandsOver() {
    RaftCluster group = raft(1, 1);
    for (int round = 0; round < 4; round++) {
      NodeValue leader = server(group.leader());
      stopUnderLoad(group, leader);
      group.network().start(leader);
      group.deliver();
      group.fire(server(group.leader()), new Fact("raft::fast_timer", Row.EMPTY));
    }
  }
}
