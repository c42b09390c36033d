package dev.dedalus.library;

import static dev.dedalus.library.RaftCluster.server;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.faults.RetryingClient;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What clients wait for in a live migration: the agreement of the old replicas, and the first
 * election of the new nodes. No timer fires in {@code deliver}, and no client retries.
 */
class CutoverWaitsTest {
  private static final TestSeeds SEEDS = TestSeeds.of("library", 0, 8).withQuickCount(1);
  private static final Placement RAFT = RaftVariant.withLastingReplies(false);
  private static final Shard CHILD = new Shard(3, 4);

  private int clients;

  @Test
  void raftAnswersBeforeAnyTimerFires() {
    for (long seed : SEEDS.quick()) {
      raftAnswers(RAFT, new Shard(1, 4), seed);
    }
  }

  /** With seed 1, a follower refuses an append after the leader has compacted. */
  @Test
  void storeAnswersBeforeAnyTimerFires() {
    for (long seed = 0; seed < 4; seed++) {
      storeAnswers(seed);
    }
  }

  @Test
  void kvAnswersBeforeAnyTimerFires() {
    for (long seed : SEEDS.quick()) {
      kvAnswers(LibraryVariant.asWritten("kv"), Shard.WHOLE, seed);
    }
  }

  @Test
  @Tag("slow-simulation")
  void otherPlansAndSchedules() {
    for (Seeds seeds : SEEDS.slow()) {
      for (long seed : seeds) {
        raftAnswers(RAFT, Shard.WHOLE, seed);
        storeAnswers(seed);
        laggingPreferredServer(1 + (int) (seed & 1), seed);
        kvAnswers(LibraryVariant.asWritten("kv"), CHILD, seed);
        kvAnswers(PaxosPlacements.durable("kv").getLast(), Shard.WHOLE, seed);
      }
    }
  }

  private void raftAnswers(Placement placement, Shard child, long seed) {
    RaftCluster group = new RaftCluster(placement, seed);
    group.call("put", "a", "x");
    group.split(child);
    assertAnswersAtOnce(group, "server", List.of("get", "a"), List.of("put", "b", "y"));
    assertEquals(List.of(child.index() % 3), group.leaders(group.network()));
    assertTrue(group.network().isReady());
  }

  /** The leader also needs the clocks of a majority. */
  private void storeAnswers(long seed) {
    RaftCluster group = Services.start(ProgramLibrary.text("store").orElseThrow(), 1, seed);
    group.call("put", "b", "k", "x", 1000);
    group.split(CHILD);
    assertAnswersAtOnce(
        group, "server", List.of("get", "b", "k"), List.of("put", "b", "l", "y", 1000));
  }

  private void laggingPreferredServer(int f, long seed) {
    String text = ProgramLibrary.text("raft").orElseThrow();
    RaftCluster group = new RaftCluster(RaftVariant.placement(text, Map.of("f", f)), seed);
    assertEquals(0, group.leader());
    group.isolate(server(1), true);
    group.call("put", "a", "x");
    group.isolate(server(1), false);
    group.split(new Shard(1, 2));
    assertAnswersAtOnce(group, "server", List.of("get", "a"), List.of("put", "b", "y"));
  }

  private void kvAnswers(Placement placement, Shard child, long seed) {
    PaxosCluster group = paxos(placement, seed);
    group.client(++clients).call(1, "put", "a", "x");
    group.split(child);
    assertAnswersAtOnce(group, "proposer", List.of("get", "a"), List.of("put", "b", "y"));
  }

  private static PaxosCluster paxos(Placement placement, long seed) {
    return new PaxosCluster(placement, Shard.WHOLE, SimulationSettings.of(seed).withManualTimers());
  }

  /** Every instance gets the requests at the start, and again at several points of the election. */
  private void assertAnswersAtOnce(FaultyCluster group, String component, List<?>... requests) {
    List<RetryingClient> senders = new ArrayList<>();
    for (int wave = 0; wave < 5; wave++) {
      for (NodeValue node : group.nodes(component)) {
        for (List<?> request : requests) {
          RetryingClient client = group.client(++clients).via(node);
          client.submit(
              2, (String) request.getFirst(), request.subList(1, request.size()).toArray());
          senders.add(client);
        }
      }
      var _ = group.run(10, () -> {});
    }
    group.deliver();
    senders.forEach(sender -> assertFalse(sender.replies().isEmpty(), sender.target().toString()));
  }

  @Test
  @Tag("slow-simulation")
  void aNodeThatRestartsAloneLeavesTheLeaderAlone() {
    RaftCluster raft = new RaftCluster(RAFT, 1);
    raft.network().crash(server(0));
    int leader = raft.leader();
    long term = raft.number(server(leader), "raft::term");
    raft.network().start(server(0));
    raft.rounds(2);
    raft.restart(server(0));
    raft.rounds(2);
    raft.restart(server(3 - leader));
    raft.deliver();
    raft.rounds(2);
    assertEquals(term, raft.number(server(0), "raft::term"));

    PaxosCluster kv = paxos(LibraryVariant.asWritten("kv"), 1);
    kv.network().crash(PaxosCluster.proposer(0));
    kv.await(() -> kv.leads(1), "the other proposer leads");
    Value ballot = kv.ballot();
    kv.network().start(PaxosCluster.proposer(0));
    kv.deliver();
    kv.rounds(3);
    assertEquals(ballot, kv.ballot());
  }

  @Test
  void followersApplyTheLastWriteAfterALullAndNotBefore() {
    RaftCluster group = new RaftCluster(RAFT, 1);
    int before = group.sent("raft::append_entries").size();
    for (int i = 0; i < 3; i++) {
      group.call("put", "a", "x" + i);
    }
    assertEquals(before + 2 * 3, group.sent("raft::append_entries").size());
    assertEquals(2, positions(group));

    NodeValue leader = server(group.leader());
    group.fire(
        leader,
        new Fact("raft::commit_delay", group.rows(leader, "raft::unsent_commit").getFirst()));

    assertEquals(before + 2 * 4, group.sent("raft::append_entries").size());
    assertEquals(1, positions(group));
    assertEquals(List.of(), group.rows(leader, "raft::unsent_commit"));
  }

  /** A server that is not hurried wakes up only for its heartbeats. */
  @Test
  void raftHurriesOnlyWhileItHasWork() {
    RaftCluster group = new RaftCluster(RAFT, 0);
    NodeValue leader = server(group.leader());
    NodeValue follower = server((group.leader() + 1) % 3);
    group.isolate(follower, true);
    group.call("put", "a", "x");
    group.rounds(9);
    Fact hurry = new Fact("raft::fast_timer", Row.EMPTY);
    group.fire(leader, hurry);
    assertEquals(List.of(Row.EMPTY), group.rows(leader, "raft::needs_fast_timer"));
    assertEquals(List.of(Row.EMPTY), group.rows(follower, "raft::needs_fast_timer"));

    group.isolate(follower, false);
    group.rounds(4);

    for (NodeValue node : group.nodes("server")) {
      group.fire(node, hurry);
      assertEquals(List.of(), group.rows(node, "raft::needs_fast_timer"), node.toString());
    }
  }

  /** Otherwise the followers would stay one stamp behind for as long as rows expire. */
  @Test
  @Tag("slow-simulation")
  void followersApplyAnIdleStampAtOnce() {
    // In some schedules, the announcement overtakes the entry. A real connection keeps the order.
    assertTrue(
        LongStream.rangeClosed(1, 12).anyMatch(seed -> positions(stampedWhenIdle(seed)) == 1));
  }

  private static RaftCluster stampedWhenIdle(long seed) {
    RaftCluster group = Services.start(ProgramLibrary.text("store").orElseThrow(), 1, seed);
    group.call("put", "b", "k", "x", 1);
    group.clocks().advance(Services.HOUR_MILLIS);
    NodeValue leader = server(group.leader());
    long before = group.number(leader, "raft::last_applied");

    group.fire(leader, new Fact("raft::fast_timer", Row.EMPTY));

    assertEquals(
        List.of(Value.of(before + 1), Value.of(before + 1)),
        group.rows(leader, "raft::sent_commit").stream().map(row -> row.get(1)).toList());
    return group;
  }

  private static long positions(RaftCluster group) {
    return group.nodes("server").stream()
        .map(node -> group.number(node, "raft::last_applied"))
        .distinct()
        .count();
  }
}
