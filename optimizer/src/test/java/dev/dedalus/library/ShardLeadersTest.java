package dev.dedalus.library;

import static dev.dedalus.library.PaxosCluster.acceptor;
import static dev.dedalus.library.PaxosCluster.proposer;
import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.RetryingClient;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The election of a shard's leader. A round is one period of the election timer. */
class ShardLeadersTest {
  private static final TestSeeds SEEDS = TestSeeds.of("library", 0, 6).withQuickCount(1);
  private static final Placement KV = LibraryVariant.asWritten("kv");

  /** This shard prefers proposer 1. */
  private static final Shard SHARD = new Shard(3, 4);

  private static final NodeValue PREFERRED = proposer(1);
  private static final int PROBATION = 8;

  private int clients;

  @Test
  void thePreferredProposerLeadsFirstAndTakesItsShardBack() {
    for (long seed : SEEDS.quick()) {
      leadsFirst(KV, new Shard(2, 4), 0, seed);
      takesBackAfterARestart(seed);
    }
  }

  /** The wait for heartbeats after a start must not add to the first election timeout. */
  @Test
  void aProposerThatStartedUnderALeaderTakesOverInTime() {
    PaxosCluster group = new PaxosCluster(KV, SHARD, 0);
    group.network().crash(proposer(0));
    group.network().start(proposer(0));
    group.deliver();
    group.fire(PREFERRED, new Fact("paxos::beat", Row.EMPTY));

    failOver(group);
  }

  @Test
  @Tag("slow-simulation")
  void allSeeds() {
    Placement larger = LibraryVariant.of("kv", Map.of("f", 2), Map.of());
    for (Seeds seeds : SEEDS.slow()) {
      for (long seed : seeds) {
        leadsFirst(KV, SHARD, 1, seed);
        leadsFirst(larger, new Shard(5, 8), 2, seed);
        takesBackAfterARestart(seed);
        takesBackAfterBeingCutOff(seed);
      }
    }
  }

  private static void leadsFirst(Placement placement, Shard shard, int preferred, long seed) {
    PaxosCluster group = new PaxosCluster(placement, shard, seed);
    assertTrue(group.leads(preferred), "seed " + seed);
    for (NodeValue other : placement.program().component("proposer").nodes()) {
      assertEquals(other.ordinal() != preferred, group.rows(other, "paxos::own").isEmpty());
    }
  }

  private void takesBackAfterARestart(long seed) {
    PaxosCluster group = afterFailover(KV, seed);
    assertTakesBackWithoutLosingCommands(group);
  }

  private void takesBackAfterBeingCutOff(long seed) {
    PaxosCluster group = new PaxosCluster(KV, SHARD, seed);
    group.isolate(PREFERRED, true);
    group.await(() -> group.leads(0), "the other proposer takes over");
    group.isolate(PREFERRED, false);
    group.rounds(1);
    assertTakesBackWithoutLosingCommands(group);
  }

  /** Commands arrive at both proposers at random moments, and are never retried. */
  private void assertTakesBackWithoutLosingCommands(PaxosCluster group) {
    long before = number(group);
    List<RetryingClient> senders = new ArrayList<>();
    for (int round = 0; round < PROBATION + 4; round++) {
      assertTrue(round > PROBATION - 2 || group.leads(0), "the probation is not over");
      int[] events = {0};
      boolean isBusy = round >= PROBATION - 2;
      group.rounds(
          1,
          () -> {
            if (isBusy && events[0]++ % 8 == 0 && events[0] < 40) {
              senders.add(put(group, proposer(senders.size() % 2)));
            }
          });
    }
    assertTrue(group.leads(1));
    group.rounds(2);
    senders.forEach(ShardLeadersTest::assertAnswered);
    group.rounds(6);
    assertEquals(before + 1, number(group), "one election, and no duel");
  }

  @Test
  @Tag("slow-simulation")
  void aProposerThatCouldNotServeLeavesTheLeaderAlone() {
    for (List<NodeValue> peers :
        List.of(List.of(acceptor(0), acceptor(1)), List.of(replica(0), replica(1), replica(2)))) {
      PaxosCluster group = afterFailover(KV, 0);
      group.cut(PREFERRED, peers, true);
      assertUndisturbed(group, 2 * PROBATION);
    }
  }

  /** The second acceptor stays empty, because the leader cannot reach it. */
  @Test
  @Tag("slow-simulation")
  void anEmptyAcceptorDoesNotCountTowardsTheQuorum() {
    PaxosCluster group = afterFailover(KV, 0);
    group.cut(PREFERRED, List.of(acceptor(0)), true);
    group.cut(proposer(0), List.of(acceptor(1)), true);
    group.replaceDisk(acceptor(1));
    assertUndisturbed(group, 2 * PROBATION);
  }

  @Test
  @Tag("slow-simulation")
  void proposersThatCannotReachEachOtherDoNotDuel() {
    PaxosCluster group = afterFailover(KV, 0);
    group.cut(PREFERRED, List.of(proposer(0)), true);
    assertUndisturbed(group, 2 * PROBATION);
  }

  @Test
  @Tag("slow-simulation")
  void aFlappingProposerLeavesTheLeaderAlone() {
    PaxosCluster group = afterFailover(KV, 0);
    Value ballot = group.ballot();
    for (int flap = 0; flap < 3; flap++) {
      group.rounds(PROBATION - 2);
      group.isolate(PREFERRED, true);
      group.rounds(7);
      group.isolate(PREFERRED, false);
    }
    assertEquals(ballot, group.ballot());
  }

  @Test
  @Tag("slow-simulation")
  void theProbationDoublesUpToItsLimitAndIsResetAfterACalmTime() {
    Map<String, String> limits =
        Map.of(
            "const probation_max = 256;", "const probation_max = 16;",
            "const calm = 2400;", "const calm = 40;");
    PaxosCluster group = new PaxosCluster(LibraryVariant.of("kv", Map.of(), limits), SHARD, 0);
    List<Integer> probations = new ArrayList<>();
    for (int calm : List.of(0, 0, 0, 40)) {
      group.rounds(calm);
      failOver(group);
      int rounds = 0;
      for (; !group.leads(1) && rounds < 100; rounds++) {
        group.rounds(1);
      }
      probations.add(rounds / PROBATION * PROBATION);
    }
    assertEquals(List.of(8, 16, 16, 8), probations);
  }

  @Test
  @Tag("slow-simulation")
  void anotherProposerLeadsIfThePreferredOneNeverStarts() {
    PaxosCluster group = new PaxosCluster(KV, 0);
    group.split(SHARD);
    group.network().crash(PREFERRED);
    group.rounds(8);
    assertTrue(group.leads(0));
  }

  /** Proposers forget their ballots in a migration, and learn them from the acceptors. */
  @Test
  @Tag("slow-simulation")
  void aChildElectsItsPreferredProposerAtOnceHoweverHighTheBallotsAre() {
    PaxosCluster group = new PaxosCluster(KV, 0);
    while (number(group) < 6 || !group.leads(0)) {
      int leader = group.leads(0) ? 0 : 1;
      group.network().freeze(proposer(leader), true);
      group.await(() -> group.leads(1 - leader), "the other proposer takes over");
      group.network().freeze(proposer(leader), false);
      group.rounds(2);
    }
    long before = number(group);
    group.split(SHARD);
    group.rounds(8);
    assertTrue(group.leads(1));
    assertEquals(before + 1, number(group));
  }

  @Test
  void nothingIsPolledAgainWithOneShardOrUnderThePreferredLeader() {
    PaxosCluster unsharded = new PaxosCluster(KV, 0);
    int atStart = unsharded.sent("paxos::poll").size();
    unsharded.rounds(6);
    assertEquals(atStart, unsharded.sent("paxos::poll").size());

    PaxosCluster shard = new PaxosCluster(KV, SHARD, 0);
    shard.network().resetCounts();
    shard.rounds(6);
    var follower =
        Objects.requireNonNull(shard.network().cardinalities().nodes().get("proposer-0-0"));
    assertEquals(Map.of(), follower.sent());
  }

  /** Returns a shard that proposer 0 leads, and whose preferred proposer has just restarted. */
  private static PaxosCluster afterFailover(Placement placement, long seed) {
    PaxosCluster group = new PaxosCluster(placement, SHARD, seed);
    assertTrue(group.leads(1), "seed " + seed);
    failOver(group);
    return group;
  }

  private static void failOver(PaxosCluster group) {
    group.network().crash(PREFERRED);
    group.rounds(7);
    assertTrue(group.leads(0), "the other proposer takes over");
    group.network().start(PREFERRED);
    group.deliver();
  }

  private void assertUndisturbed(PaxosCluster group, int rounds) {
    Value ballot = group.ballot();
    for (int round = 0; round < rounds; round++) {
      RetryingClient sender = put(group, proposer(0));
      group.rounds(1);
      assertAnswered(sender);
    }
    assertEquals(ballot, group.ballot());
  }

  private RetryingClient put(PaxosCluster group, NodeValue proposer) {
    RetryingClient client = group.client(++clients).via(proposer);
    client.submit(1, "put", "k", "v");
    return client;
  }

  private static void assertAnswered(RetryingClient client) {
    assertFalse(client.replies().isEmpty(), client.address() + " has no reply");
  }

  private static long number(PaxosCluster group) {
    return ((Value.IntValue) group.ballot().elements().getFirst()).value();
  }
}
