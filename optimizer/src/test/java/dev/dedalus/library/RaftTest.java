package dev.dedalus.library;

import static dev.dedalus.faults.FaultyCluster.process;
import static dev.dedalus.library.RaftCluster.server;
import static dev.dedalus.library.RaftVariant.LASTING_REPLIES;
import static dev.dedalus.library.RaftVariant.SMALL_LIMITS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.evaluate.Message;
import dev.dedalus.faults.RetryingClient;
import dev.dedalus.placement.Placement;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The requests of {@code raft}, its behavior under chosen faults, and each of its limits. */
class RaftTest {
  private static final Placement RAFT = RaftVariant.withLastingReplies(false);

  private static RaftCluster small(Map<String, String> changes, long seed) {
    return new RaftCluster(RaftVariant.placement(LASTING_REPLIES, SMALL_LIMITS, changes), seed);
  }

  @Test
  void answersEachRequestAsKvDoes() {
    RaftCluster group = new RaftCluster(RAFT, 1);
    assertEquals("absent(1)", group.call("get", "a"));
    assertEquals("unchanged(1)", group.call("compare", "a", "", "x"));
    assertEquals("was_absent(1)", group.call("compare_exchange", "a", "", "x"));
    assertEquals("was_created(1)", group.call("create", "a", ""));
    assertEquals("was_present(1, \"\")", group.call("create", "a", "y"));
    assertEquals("swapped(1)", group.call("compare", "a", "", "x"));
    assertEquals("was_different(1, \"x\")", group.call("delete_if", "a", "y"));
    assertEquals("was_swapped(1)", group.call("compare_exchange", "a", "x", "z"));
    assertEquals("found(1, \"z\")", group.call("get", "a"));
    assertEquals("was_deleted(1)", group.call("delete_if", "a", "z"));
    assertEquals("stored(1)", group.call("put", "b", "x"));
    assertEquals("deleted(1)", group.call("delete", "b"));
    assertEquals("absent(1)", group.call("get", "b"));
    group.assertAgreement();
    assertTrue(
        group.retained(server(0), "raft::log").size() <= 3,
        "entries that all servers have are deleted");
  }

  @Test
  @Tag("slow-simulation")
  void aDuplicateGetsTheOriginalReplyFromTheNextLeader() {
    RaftCluster group = new RaftCluster(RAFT, 1);
    int first = group.leader();
    group.client(1).via(server((first + 1) % 3)).submit(1, "create", "a", "x");
    group.deliver();
    group.network().crash(server(first));
    group.call("delete", "a");
    group.client(1).via(server(group.leader())).submit(1, "create", "a", "x");
    group.deliver();
    group.client(1).via(server(group.leader())).submit(1, "create", "a", "y");
    group.deliver();
    assertEquals("was_created(1)", group.client(1).replies().getFirst());
    assertEquals("was_created(1)", group.client(1).replies().reversed().get(1));
    assertTrue(group.client(1).replies().getLast().contains("key-reused"));
    assertEquals("absent(1)", group.call("get", "a"));
  }

  @Test
  @Tag("slow-simulation")
  void repliesBelowLowAreDeletedAndTheirDuplicatesIgnored() {
    RaftCluster group = new RaftCluster(RAFT, 1);
    for (int id : List.of(1, 2, 3, 1)) {
      group.client(1).via(server(group.leader())).submit(id, "put", "a", "v" + id);
      group.rounds(2);
    }
    assertEquals("found(1, \"v3\")", group.call("get", "a"));
    assertEquals(1, group.retained(server(0), "raft::replies").size());
  }

  @Test
  @Tag("slow-simulation")
  void repliesAndSessionsExpireAfterOneOrTwoPeriods() {
    RaftCluster group = new RaftCluster(RaftVariant.placement(), 1);
    int leader = group.leader();
    group.client(1).via(server(leader)).submit(2, "put", "a", "x");
    group.deliver();
    group.rounds(10);
    assertEquals(1, group.retained(server(leader), "raft::replies").size());
    group.rounds(10);
    assertEquals(
        0,
        group.retained(server(leader), "raft::replies").size()
            + group.retained(server(leader), "raft::session").size());
    assertEquals("found(1, \"x\")", group.call("get", "a"));
  }

  @Test
  @Tag("slow-simulation")
  void aDeposedLeaderAnswersNoReadFromItsOldState() {
    RaftCluster group = new RaftCluster(RAFT, 1);
    group.call("put", "a", "old");
    int old = group.leader();
    group.isolate(server(old), true);
    group.network().freeze(server(old), true);
    group.await(() -> group.leaders(group.network()).size() == 2, "a second server leads");
    int next = group.leaders(group.network()).stream().filter(i -> i != old).findAny().get();
    group.submitOnce(next, "put", "a", "new");
    group.rounds(1);
    group.network().freeze(server(old), false);
    RetryingClient reader = group.submitOnce(old, "get", "a");
    group.rounds(2);
    assertEquals(List.of(), reader.replies());
    group.isolate(server(old), false);
    group.await(() -> !reader.replies().isEmpty(), "the read is answered");
    assertEquals(List.of("found(1, \"new\")"), reader.replies());
  }

  @Test
  @Tag("slow-simulation")
  void aServerThatWasCutOffDoesNotDeposeTheLeader() {
    RaftCluster group = new RaftCluster(RAFT, 1);
    int leader = group.leader();
    long term = group.number(server(leader), "raft::term");
    group.isolate(server((leader + 1) % 3), true);
    group.rounds(15);
    group.isolate(server((leader + 1) % 3), false);
    group.assertAgreement();
    assertEquals(term, group.number(server(leader), "raft::term"));
  }

  @Test
  @Tag("slow-simulation")
  void aServerWithoutItsDiskDoesNotHelpToElectALeaderThatLacksAWrite() {
    RaftCluster group = new RaftCluster(RAFT, 1);
    int leader = group.leader();
    int wiped = (leader + 1) % 3;
    int behind = (leader + 2) % 3;
    group.isolate(server(behind), true);
    group.call("put", "a", "x");
    group.replaceDisk(server(wiped));
    // Without the third server, the leader cannot commit the entry that admits the empty one.
    group.rounds(4);
    assertTrue(group.retained(server(wiped), "raft::floor").isEmpty());
    group.network().crash(server(leader));
    group.isolate(server(behind), false);
    group.rounds(20);
    assertEquals(List.of(), group.leaders(group.network()));
    group.network().start(server(leader));
    group.isolate(server(behind), false);
    assertEquals("found(1, \"x\")", group.call("get", "a"));
    group.assertAgreement();
  }

  @Test
  @Tag("slow-simulation")
  void aServerThatHasJustJoinedVotesAsIfItHadTheLog() {
    RaftCluster group = new RaftCluster(RAFT, 1);
    int leader = group.leader();
    NodeValue wiped = server((leader + 1) % 3);
    group.call("put", "a", "x");
    group.replaceDisk(wiped);
    group.rounds(
        4,
        () -> {
          if (!group.retained(wiped, "raft::floor").isEmpty()
              && !group.network().isDown(server(leader))) {
            assertTrue(group.retained(wiped, "data").isEmpty());
            group.network().crash(server(leader));
          }
        });
    assertTrue(group.network().isDown(server(leader)));
    assertEquals((leader + 2) % 3, group.leader());
    assertEquals("found(1, \"x\")", group.call("get", "a"));
  }

  @Test
  @Tag("slow-simulation")
  void stopsWhenTwoServersHaveLostTheirDisks() {
    RaftCluster group = new RaftCluster(RAFT, 1);
    group.call("put", "a", "x");
    for (int number : List.of(0, 1)) {
      group.replaceDisk(server(number));
    }
    RetryingClient reader = group.submitOnce(0, "get", "a");
    group.rounds(30);
    assertEquals(List.of(), reader.replies());
    assertFalse(group.network().isReady(server(0)) || group.network().isReady(server(1)));
  }

  @Test
  @Tag("slow-simulation")
  void aSnapshotIncludesTheChangesDuringItsTransfer() {
    transferUnderLoad(small(Map.of(), 1), 1);
  }

  @Test
  @Tag("slow-simulation")
  void snapshotsUnderManySchedules() {
    Placement placement = RaftVariant.withLastingReplies(true);
    for (long seed = 2; seed <= 20; seed++) {
      transferUnderLoad(new RaftCluster(placement, seed), seed);
    }
  }

  /** Except with the first seed, servers also restart during the transfer. */
  private static void transferUnderLoad(RaftCluster group, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int absent = (group.leader() + 1) % 3;
    for (int i = 0; i < 40; i++) {
      if (i == 15) {
        group.network().crash(server(absent));
      }
      change(group, random, group.leader());
      group.deliver();
    }
    group.rounds(14);
    assertTrue(
        group.retained(server(group.leader()), "raft::log").size() < 8, "the log is compacted");
    group.network().start(server(absent));
    int[] changes = {0};
    group.rounds(
        10,
        () -> {
          if (!group.retained(server(absent), "raft::installing").isEmpty()
              && (random.nextInt(8) == 0 || changes[0] == 0)
              && changes[0]++ < 30) {
            change(group, random, random.nextInt(3));
            if (seed > 1 && random.nextInt(10) == 0) {
              group.restart(server(random.nextInt(3)));
            }
          }
        });
    group.assertAgreement();
    int chunks = group.sent("raft::chunk").size();
    assertTrue(
        chunks > 5 && changes[0] > 0,
        "seed %d: %d chunks and %d changes".formatted(seed, chunks, changes[0]));
  }

  private static void change(RaftCluster group, SplittableRandom random, int to) {
    String key = "k" + random.nextInt(12);
    int id = 2 + group.replies().size();
    if (random.nextInt(3) == 0) {
      group.client(random.nextInt(3)).via(server(to)).submit(id, "delete", key);
    } else {
      group.submitOnce(to, "put", key, "v" + id);
    }
  }

  @Test
  @Tag("slow-simulation")
  void aTransferRestartsWhenTheLeaderHasRecordedTooManyDeletions() {
    RaftCluster group =
        small(Map.of("const erased_bytes = 4194304;", "const erased_bytes = 600;"), 1);
    int leader = group.leader();
    int wiped = (leader + 1) % 3;
    for (int i = 0; i < 12; i++) {
      group.call("put", "k" + i, "v");
    }
    group.replaceDisk(server(wiped));
    while (group.retained(server(wiped), "data").isEmpty()) {
      if (group.network().run(1, () -> {})) {
        group.network().armAll();
      }
    }
    group.network().freeze(server(wiped), true);
    for (int i = 0; i < 3; i++) {
      group.call("delete", "k" + i);
    }
    group.rounds(5);
    assertEquals(0, group.retained(server(leader), "raft::erased").size());
    group.network().freeze(server(wiped), false);
    group.assertAgreement();
    assertFalse(group.sent("raft::start_over").isEmpty());
    assertEquals(9, group.retained(server(wiped), "data").size());
  }

  @Test
  @Tag("slow-simulation")
  void noMessageExceedsItsLimitWithTheLargestRequests() {
    RaftCluster group = new RaftCluster(RAFT, 1);
    assertTrue(group.call("put", "a", "x".repeat(1 << 20)).contains("invalid"));
    int leader = group.leader();
    group.network().crash(server((leader + 1) % 3));
    for (int i = 0; i < 12; i++) {
      group.submitOnce(leader, "put", "k" + i, Character.toString('a' + i).repeat((1 << 20) - 100));
    }
    group.rounds(4);
    assertTrue(
        group.retained(server(leader), "raft::log").size() <= 14
            && group.number(server(leader), "raft::base") > 3);
    group.network().start(server((leader + 1) % 3));
    group.assertAgreement();
    assertEquals(12, group.retained(server(0), "data").size());
    assertTrue(group.sent("raft::chunk").size() >= 12);
    for (String channel : List.of("raft::append_entries", "raft::chunk")) {
      for (Message message : group.sent(channel)) {
        Value whole = new Value.TupleValue(message.row().values());
        assertTrue(CanonicalBytes.of(whole).length < 3 << 20);
      }
    }
  }

  @Test
  @Tag("slow-simulation")
  void catchesUpWithMoreEntriesThanOneAppendOrChunkHolds() {
    RaftCluster group = new RaftCluster(RAFT, 1);
    int leader = group.leader();
    int absent = (leader + 1) % 3;
    group.network().crash(server(absent));
    for (int i = 0; i < 4_500; i++) {
      group.submitOnce(leader, "put", "k" + i, "v");
    }
    group.deliver();
    group.network().start(server(absent));
    group.assertAgreement();
    assertEquals(List.of(), group.sent("raft::chunk"));
    group.replaceDisk(server(absent));
    group.assertAgreement();
    assertEquals(4_500, group.retained(server(absent), "data").size());
    assertTrue(group.sent("raft::chunk").size() >= 2);
  }

  @Test
  @Tag("slow-simulation")
  void aLeaderWithoutFollowersBoundsItsLogAndItsHeldCommandsAndResigns() {
    RaftCluster group =
        small(
            Map.of(
                "const backlog_bytes = 8388608;", "const backlog_bytes = 1000;",
                "const held_commands = 4096;", "const held_commands = 3;"),
            1);
    int leader = group.leader();
    group.rounds(2);
    group.isolate(server(leader), true);
    long before = group.number(server(leader), "raft::tail");
    for (int i = 0; i < 20; i++) {
      group.submitOnce(leader, "put", "k" + i, "v");
      group.deliver();
    }
    assertEquals(before + 4, group.number(server(leader), "raft::tail"));
    assertEquals(3, group.retained(server(leader), "raft::held").size());
    group.rounds(10);
    assertNotEquals(leader, group.leader());
    group.submitOnce(leader, "put", "late", "v");
    group.rounds(25);
    assertEquals(0, group.retained(server(leader), "raft::held").size());
    group.isolate(server(leader), false);
    group.assertAgreement();
    assertEquals(0, group.retained(server(leader), "data").size());
  }

  @Test
  @Tag("slow-simulation")
  void aSplitDividesRepliesAndEachShardReturnsToItsPreferredLeader() {
    // A round has only one heartbeat for each period of that delay, so some periods have none.
    RaftCluster group =
        small(Map.of("const rebalance_delay = 24;", "const rebalance_delay = 4;"), 1);
    for (int i = 0; i < 20; i++) {
      group.call("put", "k" + i, "v");
    }
    group.assertAgreement();
    group.shards().split(4);
    group.awaitReady();
    List<SimulatedNetwork> shards = group.shards().networks();
    assertEquals(
        20,
        shards.stream()
            .mapToInt(one -> one.state(process(server(0))).rows("raft::replies").size())
            .sum());
    for (int g = 0; g < 4; g++) {
      assertEquals(List.of(g % 3), group.leaders(shards.get(g)));
    }
    group.network().crash(server(0));
    assertNotEquals(0, group.leader());
    group.network().start(server(0));
    group.rounds(4);
    assertNotEquals(0, group.leader());
    group.await(() -> group.leaders(group.network()).equals(List.of(0)), "server 0 leads again");
  }
}
