package dev.dedalus.library;

import static dev.dedalus.library.RaftCluster.server;
import static dev.dedalus.library.Services.HOUR_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.RetryingClient;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replicated service under lost disks, wrong clocks and commands that fail. */
@Tag("slow-simulation")
class ReplicatedFaultsTest {

  private static final long YEAR_MILLIS = 365 * 24 * HOUR_MILLIS;

  private static RaftCluster rows(int f) {
    return Services.start(Services.text("rows"), f);
  }

  /**
   * Returns the service with a view that fails the step of `explode`, which cannot be abandoned.
   */
  private static String failingView() {
    return LibraryVariant.replace(
        Services.text("rows"),
        Map.of(
            ":+ explode(_, id), n in id..2000000.",
            ":+ explode(_, _), n = 0.\n  wide(i) :- last(n), n == 0, i in n..2000000."));
  }

  private static List<NodeValue> followers(RaftCluster group) {
    NodeValue leader = server(group.leader());
    return group.nodes("server").stream().filter(node -> !node.equals(leader)).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void blankServersReceiveTheRowsOfOneCommandInManyChunks(int f) {
    RaftCluster group = rows(f);
    group.call("fill", 50, "x", HOUR_MILLIS);
    group.call("stamp");
    followers(group).subList(0, f).forEach(group::replaceDisk);
    group.assertAgreement();
    assertTrue(group.sent("raft::chunk").size() > 12 * f);
    group.nodes("server").forEach(node -> assertEquals(50, group.retained(node, "data").size()));
  }

  @Test
  void aBlankServerJoinsWhileAnotherIsDown() {
    RaftCluster group = rows(2);
    group.call("fill", 3, "x", HOUR_MILLIS);
    List<NodeValue> followers = followers(group);
    group.network().crash(followers.get(0));
    group.replaceDisk(followers.get(1));
    group.await(() -> group.network().isReady(followers.get(1)), "the blank server is ready");
    group.network().crash(server(group.leader()));
    assertEquals("counted(1, 3)", group.call("census"));
  }

  @Test
  void aSnapshotFollowsWritesDeletionsAndExpiryDuringItsTransfer() {
    for (long seed = 1; seed <= 10; seed++) {
      RaftCluster group = Services.start(Services.text("rows"), 1, seed);
      group.call("fill", 40, "old", HOUR_MILLIS);
      int leader = group.leader();
      NodeValue blank = followers(group).getFirst();
      group.replaceDisk(blank);
      int[] events = {0};
      long every = 3 + seed;
      group.rounds(
          6,
          () -> {
            if (!group.retained(blank, "data").isEmpty() && ++events[0] % every == 0) {
              switch ((int) (events[0] / every)) {
                case 1 -> group.submitOnce(leader, "drop", 12);
                case 2 -> group.submitOnce(leader, "fill", 7, "brief", 10);
                case 4 -> group.clocks().advance(10);
                case 5 -> group.submitOnce(leader, "fill", 2, "new", HOUR_MILLIS);
                default -> {}
              }
            }
          });
      group.assertAgreement();
      assertEquals("found(1, \"new\")", group.call("value", 2));
    }
  }

  @Test
  void aFetchedRowDisappearsIfItsSuccessorExpiresDuringTheTransfer() {
    RaftCluster group = rows(1);
    group.call("fill", 40, "old", HOUR_MILLIS);
    NodeValue blank = followers(group).getFirst();
    group.replaceDisk(blank);
    while (group.retained(blank, "data").isEmpty()) {
      if (group.network().run(1, () -> {})) {
        group.network().armAll();
      }
    }
    int leader = group.leader();
    group.network().freeze(blank, true);
    group.submitOnce(leader, "fill", 7, "brief", 10);
    group.deliver();
    group.clocks().advance(10);
    group.submitOnce(leader, "census");
    group.deliver();
    group.network().freeze(blank, false);
    group.assertAgreement();
    assertEquals(33, group.retained(blank, "data").size());
  }

  @Test
  void aDeletedInitRowDoesNotReturnOnABlankServer() {
    RaftCluster group = Services.start(Services.text("bank"), 1);
    assertEquals("closed(1)", group.call("close", "spare"));
    NodeValue blank = followers(group).getFirst();
    group.replaceDisk(blank);
    group.assertAgreement();
    assertEquals(1, group.retained(blank, "accounts").size());
  }

  @Test
  void rowsExpireInPiecesAndNoRequestSeesAPartOfThem() {
    RaftCluster group = rows(1);
    group.call("fill", 21, "x", 1000);
    int leader = group.leader();
    group.clocks().advance(1000);
    RetryingClient reader = group.client(1).via(server(leader));
    int[] reads = {0};
    reader.submit(++reads[0], "census");
    group.deliver(() -> {
      if (reads[0] < 40) {
        reader.submit(++reads[0], "census");
      }
    });
    assertEquals(
        IntStream.rangeClosed(1, 40).mapToObj(id -> "counted(" + id + ", 0)").sorted().toList(),
        reader.replies().stream().sorted().toList());
    assertTrue(group.sent("raft::proceed").size() >= 10);
    group.assertAgreement();
  }

  @Test
  void anIdleLeaderAppendsOnlyWhenARowIsDue() {
    RaftCluster group = rows(1);
    group.call("fill", 1, "x", 1000);
    NodeValue leader = server(group.leader());
    long tail = group.number(leader, "raft::tail");
    group.clocks().advance(999);
    group.network().armTimers(3);
    group.deliver();
    assertEquals(tail, group.number(leader, "raft::tail"));
    group.clocks().advance(1);
    group.assertAgreement();
    assertEquals(0, group.retained(leader, "data").size());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aLeaderWhoseClockIsAYearAheadExpiresNothingEarly(int f) {
    RaftCluster group = rows(f);
    group.call("fill", 1, "x", 1000);
    group.clocks().offset(server(group.leader()), YEAR_MILLIS);
    group.clocks().advance(999);
    assertEquals("counted(1, 1)", group.call("census"));
    group.network().crash(followers(group).getFirst());
    group.rounds(3);
    assertEquals("clock(1, " + group.clocks().wallMillis() + ")", group.call("time"));
    assertEquals("counted(1, 1)", group.call("census"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theReportOfAClockThatHasBeenCorrectedExpiresNothing(boolean arrivesLate) {
    RaftCluster group = rows(1);
    group.call("fill", 1, "x", HOUR_MILLIS);
    NodeValue leader = server(group.leader());
    NodeValue wrong = followers(group).getFirst();
    group.clocks().offset(wrong, YEAR_MILLIS);
    group.network().freeze(wrong, true);
    group.rounds(1);
    group.network().freeze(leader, arrivesLate);
    group.network().freeze(wrong, false);
    group.deliver();
    group.network().freeze(wrong, true);
    group.clocks().offset(wrong, 0);
    group.clocks().advance(5001);
    group.clocks().offset(leader, YEAR_MILLIS);
    group.network().freeze(leader, false);
    group.deliver();
    assertEquals("counted(1, 1)", group.call("census"));
    assertEquals("clock(1, " + group.clocks().wallMillis() + ")", group.call("time"));
  }

  @Test
  void aLeaderWhoseClockIsAnHourBehindServesNothingExpired() {
    RaftCluster group = rows(1);
    group.rounds(1);
    group.clocks().offset(server(group.leader()), -HOUR_MILLIS);
    group.call("fill", 1, "x", 1000);
    assertEquals("counted(1, 1)", group.call("census"));
    group.clocks().advance(1000);
    assertEquals("counted(1, 0)", group.call("census"));
  }

  @Test
  void theTimeNeverFallsAndTheRevisionRises() {
    RaftCluster group = rows(1);
    long start = group.clocks().wallMillis();
    assertEquals("stamped(1, %d, %d)".formatted(start, start * 1000), group.call("stamp"));
    group.nodes("server").forEach(node -> group.clocks().offset(node, -HOUR_MILLIS));
    group.restart(server(group.leader()));
    String later = group.call("stamp");
    assertTrue(later.startsWith("stamped(1, " + start + ", "), later);
    assertTrue(group.number(server(group.leader()), "last") > start * 1000);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aCommandThatFailsIsSkippedAndItsNeighborsAreNot(int f) {
    RaftCluster group = Services.start(failingView(), f);
    group.recoverFromFailedSteps("server");
    int leader = group.leader();
    group.client(1).via(server(leader)).submit(1, "fill", 2, "x", HOUR_MILLIS);
    group.client(2).via(server(leader)).submit(1, "explode");
    group.client(3).via(server(leader)).submit(1, "drop", 2);

    assertTrue(group.client(2).call(1, "explode").contains("was skipped"));
    assertEquals(2, group.failedSteps());
    assertEquals("done(1)", group.client(1).call(1, "fill", 2, "x", HOUR_MILLIS));
    assertEquals("done(1)", group.client(3).call(1, "drop", 2));
    assertEquals("found(1, \"x\")", group.call("value", 2));
    if (f > 0) {
      group.replaceDisk(followers(group).getFirst());
    }
    group.assertAgreement();
    assertEquals(2, group.failedSteps());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aReadWithoutABudgetIsRejectedAfterTheSecondFailure(int f) {
    String text =
        Services.text("rows")
            .replace(
                "value(c, id, k), data(k, v, _).", "value(c, id, n), k in 1..n, data(k, v, _).");
    RaftCluster group =
        new RaftCluster(
            RaftVariant.placement(
                text, Map.of("f", f), Map.of("self::budget(100, false)", "self::budget(0, false)")),
            1);
    group.recoverFromFailedSteps("server");
    group.call("fill", 1, "x", HOUR_MILLIS);
    // Keyed timers do not fire, because the simulator would end the servers' caution at once.
    RetryingClient reader = group.client(1).withLazyTimers();
    assertTrue(reader.call(1, "value", 2_000_000).contains("made a server's step fail"));
    assertEquals(2, group.failedSteps());
    assertEquals("found(2, \"x\")", reader.call(2, "value", 1));
  }

  @Test
  void aSkipDoesNotWaitForAFollowerWhichLaterSkipsTheCommandToo() {
    // The log is retained, and takes several appends to reach the skip entry.
    RaftCluster group =
        new RaftCluster(
            RaftVariant.placement(
                failingView(),
                Map.of("f", 1),
                RaftVariant.LASTING_REPLIES,
                Map.of("const batch_entries = 4096;", "const batch_entries = 1;")),
            1);
    group.recoverFromFailedSteps("server");
    NodeValue down = followers(group).getFirst();
    group.network().crash(down);
    int chunks = group.sent("raft::chunk").size();
    for (int id = 1; id <= 2; id++) {
      assertTrue(
          group.client(id).via(server(group.leader())).call(1, "explode").contains("was skipped"));
    }
    int failures = group.failedSteps();
    group.network().start(down);
    group.assertAgreement();
    assertEquals(
        List.of(failures, chunks), List.of(group.failedSteps(), group.sent("raft::chunk").size()));
  }

  @Test
  void aSkipWaitsForAFormerLeaderThatMayHaveExecutedTheCommand() {
    RaftCluster group = Services.start(failingView(), 1);
    group.recoverFromFailedSteps("server");
    NodeValue former = server(group.leader());
    List<NodeValue> others = followers(group);
    group.client(1).via(former).submit(1, "explode");
    group.deliver();
    group.network().crash(former);
    RetryingClient client = group.client(1).via(others.getFirst());
    assertFalse(client.attempt(40, 1, "explode").isPresent());
    group.network().start(former);
    assertTrue(client.call(1, "explode").contains("was skipped"));
    group.assertAgreement();
  }

  @Test
  void aCommandThatAFormerLeaderHasExecutedIsNeverSkipped() {
    RaftCluster group = rows(1);
    NodeValue former = server(group.leader());
    List<NodeValue> others = followers(group);
    RetryingClient client = group.client(1).via(former);
    client.submit(1, "stamp");
    group.deliver();
    String reply = client.replies().getFirst();
    group.network().crash(former);
    // The next leaders fail on the command until one of them has refused it.
    group.failSteps(
        "server",
        (_, message) ->
            message.relation().equals("stamped") && group.sent("raft::refusal").isEmpty());
    group.rounds(40);
    assertTrue(others.stream().allMatch(node -> group.retained(node, "last").isEmpty()));
    group.network().start(former);
    group.rounds(30);
    group.assertAgreement();
    assertEquals(reply, client.call(1, "stamp"));
  }

  @Test
  void aFollowerThatAloneFailsOnACommandInstallsASnapshot() {
    RaftCluster group = rows(1);
    NodeValue weak = followers(group).getFirst();
    long[] before = {0};
    group.failSteps(
        "server",
        (node, message) ->
            node.equals(weak)
                && !message.relation().equals("raft::suspect")
                && group.sent("raft::chunk").size() == before[0]
                && !group.retained(weak, "last").isEmpty());
    before[0] = group.sent("raft::chunk").size();
    assertTrue(group.call("stamp").startsWith("stamped"));
    group.rounds(12);
    group.assertAgreement();
    assertTrue(group.failedSteps() >= 2 && group.sent("raft::chunk").size() > before[0]);
  }
}
