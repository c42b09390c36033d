package dev.dedalus.library;

import static dev.dedalus.library.RaftGroup.server;
import static dev.dedalus.library.RaftVariant.LASTING_REPLIES;
import static dev.dedalus.library.RaftVariant.SMALL_LIMITS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.sim.SimulatedNetwork;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The requests of {@code raft}, its behavior under chosen faults, and each of its limits. */
class RaftTest {
  private static final Placement RAFT = RaftVariant.withLastingReplies(false);

  private static RaftGroup small(Map<String, String> changes, long seed) {
    return new RaftGroup(
        RaftVariant.placement(RaftVariant.text(LASTING_REPLIES, SMALL_LIMITS, changes)), seed);
  }

  @Test
  void answersEachRequestAsKvDoes() {
    RaftGroup group = new RaftGroup(RAFT, 1);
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
    assertTrue(group.rows(0, "log").size() <= 3, "entries that all servers have are deleted");
  }

  @Test
  @Tag("slow-simulation")
  void aDuplicateGetsTheOriginalReplyFromTheNextLeader() {
    RaftGroup group = new RaftGroup(RAFT, 1);
    int first = group.leader();
    group.submit((first + 1) % 3, 1, "create", 1, 1, "a", "x");
    group.deliver();
    group.network().crash(server(first));
    group.call("delete", "a");
    group.submit(group.leader(), 1, "create", 1, 1, "a", "x");
    group.deliver();
    group.submit(group.leader(), 1, "create", 1, 1, "a", "y");
    group.deliver();
    assertEquals("was_created(1)", group.replies(1).getFirst());
    assertEquals("was_created(1)", group.replies(1).reversed().get(1));
    assertTrue(group.replies(1).getLast().contains("key-reused"));
    assertEquals("absent(1)", group.call("get", "a"));
  }

  @Test
  @Tag("slow-simulation")
  void repliesBelowLowAreDeletedAndTheirDuplicatesIgnored() {
    RaftGroup group = new RaftGroup(RAFT, 1);
    for (int id : List.of(1, 2, 3, 1)) {
      group.submit(group.leader(), 1, "put", id, id, "a", "v" + id);
      group.rounds(2);
    }
    assertEquals("found(1, \"v3\")", group.call("get", "a"));
    assertEquals(1, group.rows(0, "replies").size());
  }

  @Test
  @Tag("slow-simulation")
  void repliesAndSessionsExpireAfterOneOrTwoPeriods() {
    RaftGroup group = new RaftGroup(RaftVariant.placement(RaftVariant.text()), 1);
    int leader = group.leader();
    group.submit(leader, 1, "put", 2, 2, "a", "x");
    group.deliver();
    group.rounds(10);
    assertEquals(1, group.rows(leader, "replies").size());
    group.rounds(10);
    assertEquals(0, group.rows(leader, "replies").size() + group.rows(leader, "session").size());
    assertEquals("found(1, \"x\")", group.call("get", "a"));
  }

  @Test
  @Tag("slow-simulation")
  void aDeposedLeaderAnswersNoReadFromItsOldState() {
    RaftGroup group = new RaftGroup(RAFT, 1);
    group.call("put", "a", "old");
    int old = group.leader();
    group.isolate(old, true);
    group.network().freeze(server(old), true);
    group.await(() -> RaftGroup.leaders(group.network()).size() == 2);
    int next = RaftGroup.leaders(group.network()).stream().filter(i -> i != old).findAny().get();
    group.submitOnce(next, "put", "a", "new");
    group.rounds(1);
    group.network().freeze(server(old), false);
    int reader = group.submitOnce(old, "get", "a");
    group.rounds(2);
    assertEquals(List.of(), group.replies(reader));
    group.isolate(old, false);
    group.await(() -> !group.replies(reader).isEmpty());
    assertEquals(List.of("found(1, \"new\")"), group.replies(reader));
  }

  @Test
  @Tag("slow-simulation")
  void aServerThatWasCutOffDoesNotDeposeTheLeader() {
    RaftGroup group = new RaftGroup(RAFT, 1);
    int leader = group.leader();
    long term = group.number(leader, "term");
    group.isolate((leader + 1) % 3, true);
    group.rounds(15);
    group.isolate((leader + 1) % 3, false);
    group.assertAgreement();
    assertEquals(term, group.number(leader, "term"));
  }

  @Test
  @Tag("slow-simulation")
  void aServerWithoutItsDiskDoesNotHelpToElectALeaderThatLacksAWrite() {
    RaftGroup group = new RaftGroup(RAFT, 1);
    int leader = group.leader();
    int wiped = (leader + 1) % 3;
    int behind = (leader + 2) % 3;
    group.isolate(behind, true);
    group.call("put", "a", "x");
    group.network().wipe(server(wiped));
    group.isolate(behind, false);
    // The leader's report reaches the empty server, and nothing else that it sends.
    group.network().lose(server(leader), server(behind));
    group.network().start(server(wiped));
    group.network().armTimers(1);
    assertTrue(group.network().run(() -> crashOnceJoined(group, leader, wiped)));
    assertTrue(group.network().isDown(server(leader)) && group.rows(wiped, "data").isEmpty());
    group.rounds(20);
    assertEquals(List.of(), RaftGroup.leaders(group.network()));
    group.network().start(server(leader));
    group.isolate(behind, false);
    assertEquals("found(1, \"x\")", group.call("get", "a"));
    group.assertAgreement();
  }

  private static void crashOnceJoined(RaftGroup group, int leader, int wiped) {
    if (!group.rows(wiped, "floor").isEmpty() && !group.network().isDown(server(leader))) {
      group.network().crash(server(leader));
    }
  }

  @Test
  @Tag("slow-simulation")
  void stopsWhenTwoServersHaveLostTheirDisks() {
    RaftGroup group = new RaftGroup(RAFT, 1);
    group.call("put", "a", "x");
    for (int number : List.of(0, 1)) {
      group.network().wipe(server(number));
      group.network().start(server(number));
    }
    int reader = group.submitOnce(0, "get", "a");
    group.rounds(30);
    assertEquals(List.of(), group.replies(reader));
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
      transferUnderLoad(new RaftGroup(placement, seed), seed);
    }
  }

  /** Except with the first seed, servers also restart during the transfer. */
  private static void transferUnderLoad(RaftGroup group, long seed) {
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
    assertTrue(group.rows(group.leader(), "log").size() < 8, "the log is compacted");
    group.network().start(server(absent));
    int[] changes = {0};
    for (int round = 0; round < 10; round++) {
      group.network().armAll();
      assertTrue(
          group
              .network()
              .run(() -> {
                if (!group.rows(absent, "installing").isEmpty()
                    && random.nextInt(8) == 0
                    && changes[0]++ < 30) {
                  change(group, random, random.nextInt(3));
                  if (seed > 1 && random.nextInt(10) == 0) {
                    int victim = random.nextInt(3);
                    group.network().crash(server(victim));
                    group.network().start(server(victim));
                  }
                }
              }));
    }
    group.assertAgreement();
    assertTrue(group.sent("chunk").size() > 5 && changes[0] > 0, "seed " + seed);
  }

  private static void change(RaftGroup group, SplittableRandom random, int to) {
    String key = "k" + random.nextInt(12);
    int id = 2 + group.shards().replies().size();
    if (random.nextInt(3) == 0) {
      group.submit(to, random.nextInt(3), "delete", id, id, key);
    } else {
      group.submitOnce(to, "put", key, "v" + id);
    }
  }

  @Test
  @Tag("slow-simulation")
  void aTransferRestartsWhenTheLeaderHasRecordedTooManyDeletions() {
    RaftGroup group = small(Map.of("const erased_keys = 262144;", "const erased_keys = 2;"), 1);
    int leader = group.leader();
    int wiped = (leader + 1) % 3;
    for (int i = 0; i < 12; i++) {
      group.call("put", "k" + i, "v");
    }
    group.network().wipe(server(wiped));
    group.network().start(server(wiped));
    while (group.rows(wiped, "data").isEmpty()) {
      if (group.network().run(1, () -> {})) {
        group.network().armAll();
      }
    }
    group.network().freeze(server(wiped), true);
    for (int i = 0; i < 3; i++) {
      group.call("delete", "k" + i);
    }
    assertEquals(3, group.rows(leader, "erased").size());
    group.rounds(1);
    assertEquals(0, group.rows(leader, "erased").size());
    group.network().freeze(server(wiped), false);
    group.assertAgreement();
    assertEquals(9, group.rows(wiped, "data").size());
  }

  @Test
  @Tag("slow-simulation")
  void noMessageExceedsItsLimitWithTheLargestRequests() {
    RaftGroup group = new RaftGroup(RAFT, 1);
    assertTrue(group.call("put", "a", "x".repeat(1 << 20)).contains("invalid"));
    int leader = group.leader();
    group.network().crash(server((leader + 1) % 3));
    for (int i = 0; i < 12; i++) {
      group.submitOnce(leader, "put", "k" + i, Character.toString('a' + i).repeat((1 << 20) - 100));
    }
    group.rounds(4);
    assertTrue(group.rows(leader, "log").size() <= 14 && group.number(leader, "base") > 3);
    group.network().start(server((leader + 1) % 3));
    group.assertAgreement();
    assertEquals(12, group.rows(0, "data").size());
    assertTrue(group.sent("chunk").size() >= 12);
    for (String channel : List.of("append", "chunk")) {
      for (Message message : group.sent(channel)) {
        Value whole = new Value.TupleValue(message.row().values());
        assertTrue(CanonicalBytes.of(whole).length < 3 << 20);
      }
    }
  }

  @Test
  @Tag("slow-simulation")
  void catchesUpWithMoreEntriesThanOneAppendOrChunkHolds() {
    RaftGroup group = new RaftGroup(RAFT, 1);
    int leader = group.leader();
    int absent = (leader + 1) % 3;
    group.network().crash(server(absent));
    for (int i = 0; i < 4_500; i++) {
      group.submitOnce(leader, "put", "k" + i, "v");
    }
    group.deliver();
    group.network().start(server(absent));
    group.assertAgreement();
    assertEquals(List.of(), group.sent("chunk"));
    group.network().wipe(server(absent));
    group.network().start(server(absent));
    group.assertAgreement();
    assertEquals(4_500, group.rows(absent, "data").size());
    assertTrue(group.sent("chunk").size() >= 2);
  }

  @Test
  @Tag("slow-simulation")
  void aLeaderWithoutFollowersBoundsItsLogAndItsHeldCommandsAndResigns() {
    RaftGroup group =
        small(
            Map.of(
                "const backlog_bytes = 33554432;", "const backlog_bytes = 1000;",
                "const held_commands = 4096;", "const held_commands = 3;"),
            1);
    int leader = group.leader();
    group.rounds(2);
    group.isolate(leader, true);
    long before = group.number(leader, "tail");
    for (int i = 0; i < 20; i++) {
      group.submitOnce(leader, "put", "k" + i, "v");
      group.deliver();
    }
    assertEquals(before + 4, group.number(leader, "tail"));
    assertEquals(3, group.rows(leader, "held").size());
    group.rounds(10);
    assertNotEquals(leader, group.leader());
    group.submitOnce(leader, "put", "late", "v");
    group.rounds(25);
    assertEquals(0, group.rows(leader, "held").size());
    group.isolate(leader, false);
    group.assertAgreement();
    assertEquals(0, group.rows(leader, "data").size());
  }

  @Test
  @Tag("slow-simulation")
  void aSplitDividesRepliesAndEachShardReturnsToItsPreferredLeader() {
    // A round has only one heartbeat for each period of the probation, so some periods have none.
    RaftGroup group = small(Map.of("const probation = 24;", "const probation = 4;"), 1);
    for (int i = 0; i < 20; i++) {
      group.call("put", "k" + i, "v");
    }
    group.assertAgreement();
    group.shards().split(4);
    group.awaitReady();
    List<SimulatedNetwork> shards = group.shards().networks();
    assertEquals(
        20, shards.stream().mapToInt(one -> RaftGroup.rows(one, 0, "replies").size()).sum());
    for (int g = 0; g < 4; g++) {
      assertEquals(List.of(g % 3), RaftGroup.leaders(shards.get(g)));
    }
    group.network().crash(server(0));
    assertNotEquals(0, group.leader());
    group.network().start(server(0));
    group.rounds(4);
    assertNotEquals(0, group.leader());
    group.await(() -> RaftGroup.leaders(group.network()).equals(List.of(0)));
  }
}
