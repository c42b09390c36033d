package dev.dedalus.library;

import static dev.dedalus.library.RaftCluster.server;
import static dev.dedalus.library.Services.HOUR_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.RequestBudget;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.faults.RetryingClient;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A request that is too heavy fails alone. A failed step would end these tests with an exception.
 */
@Tag("tier-2")
class HeavyRequestsTest {
  /** Enough for a few rows, but not for 100. */
  private static final RequestBudget TIGHT = new RequestBudget(1_000, 0, 0);

  /** In this variant, `value(n)` enumerates a range. */
  private static final String ROWS =
      Services.text("rows")
          .replace("value(c, id, k), data(k, v, _).", "value(c, id, n), k in 1..n, data(k, v, _).");

  private static List<NodeValue> followers(RaftCluster group) {
    NodeValue leader = server(group.leader());
    return group.nodes("server").stream().filter(node -> !node.equals(leader)).toList();
  }

  private static void tighten(RaftCluster group, List<NodeValue> nodes) {
    nodes.forEach(node -> group.network().setBudget(node, TIGHT));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void theLeaderSkipsACommandWithoutATimerOrAnElection(int f) {
    RaftCluster group = Services.start(ROWS, f);
    int leader = group.leader();
    tighten(group, group.nodes("server"));
    followers(group).stream().limit(1).forEach(group.network()::crash);
    RetryingClient before = group.submitOnce(leader, "fill", 1, "x", HOUR_MILLIS);
    RetryingClient heavy = group.submitOnce(leader, "fill", 1_000, "y", HOUR_MILLIS);
    RetryingClient after = group.submitOnce(leader, "fill", 2, "x", HOUR_MILLIS);
    group.deliver();
    String failed =
        "client::reject(1, \"failed\", \"the request exceeded its budget of 1,000 units of work in rule 2 of"
            + " `server` (for `data`); it had no effect. The log of the leading server has the details\")";
    assertEquals(
        List.of(List.of("done(1)"), List.of(failed), List.of("done(1)")),
        List.of(before.replies(), heavy.replies(), after.replies()));
    followers(group).stream().limit(1).forEach(group.network()::start);
    group.assertAgreement();
    group.restart(server(leader));
    group.nodes("server").forEach(node -> group.network().setBudget(node, RequestBudget.STANDARD));
    assertEquals(failed, heavy.call(1, "fill", 1_000, "y", HOUR_MILLIS));
    assertEquals("counted(1, 2)", group.call("census"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"store", "queue"})
  void theBudgetCoversEveryRuleOfARequestUpToItsWrittenRows(String service) {
    Placement placement = LibraryVariant.asWritten(service);
    Set<String> expected =
        placement.program().component("server").relations().keySet().stream()
            .filter(name -> name.matches("raft::(command|read|write|delete|reply|answer|kept)::.*"))
            .collect(Collectors.toCollection(TreeSet::new));
    assertTrue(expected.size() > 20);
    expected.removeAll(
        StepRules.of(placement, placement.nodes().getFirst(), StepSettings.STANDARD)
            .containment()
            .relations());
    assertEquals(Set.of(), expected);
  }

  @Test
  void followersWithLessBudgetExecuteWhatTheirLeaderHasExecuted() {
    RaftCluster group = Services.start(ROWS, 1);
    tighten(group, followers(group));
    assertEquals("done(1)", group.call("fill", 100, "x", HOUR_MILLIS));
    group.assertAgreement();
    assertEquals(List.of(), group.sent("raft::inquiry"));
  }

  @Test
  void aNewLeaderDoublesTheBudgetOfAnAcknowledgedCommand() {
    RaftCluster group = Services.start(ROWS, 1);
    int former = group.leader();
    tighten(group, followers(group));
    RetryingClient client = group.submitOnce(former, "fill", 100, "x", HOUR_MILLIS);
    group.deliver();
    assertEquals(List.of("done(1)"), client.replies());
    group.replaceDisk(server(former));
    group.assertAgreement();
    assertTrue(group.sent("raft::inquiry").size() > 3);
    assertEquals("counted(1, 100)", group.call("census"));
  }

  /** The leader stops after each possible number of events between the request and its reply. */
  @Test
  void aCrashAtAnyPointOfASkipLeavesOneOutcome() {
    boolean finished = false;
    for (int events = 0; !finished; events++) {
      RaftCluster group = Services.start(ROWS, 1);
      NodeValue leader = server(group.leader());
      tighten(group, List.of(leader));
      RetryingClient client = group.submitOnce(leader.ordinal(), "fill", 100, "x", HOUR_MILLIS);
      finished = group.run(events, () -> {});
      group.network().crash(leader);
      var _ = group.leader();
      group.network().start(leader);
      boolean isDone = client.call(1, "fill", 100, "x", HOUR_MILLIS).equals("done(1)");
      group.assertAgreement();
      assertEquals(1, client.replies().stream().distinct().count(), client.replies()::toString);
      assertEquals(isDone ? 100 : 0, group.retained(leader, "data").size());
    }
  }

  @Test
  void anInheritedCommandThatAlwaysFailsWaitsForItsLeader() {
    RaftCluster group = Services.start(ROWS, 1);
    NodeValue former = server(group.leader());
    RetryingClient client =
        group.submitOnce(former.ordinal(), "explode").via(followers(group).getFirst());
    while (group.sent("raft::inquiry").isEmpty()) {
      assertFalse(group.run(1, () -> {}));
    }
    group.network().crash(former);
    assertEquals(Optional.empty(), client.attempt(20, 1, "explode"));
    group.network().start(former);
    assertTrue(client.call(1, "explode").contains("it had no effect"));
    group.assertAgreement();
  }

  @Test
  void ofManyReadsOnlyTheHeavyOnesFail() {
    RaftCluster group = Services.start(ROWS, 1);
    group.call("fill", 1, "x", HOUR_MILLIS);
    int leader = group.leader();
    tighten(group, group.nodes("server"));
    List<RetryingClient> readers =
        IntStream.range(0, 30)
            .mapToObj(i -> group.submitOnce(leader, "value", i % 10 == 7 ? 5_000 : 100))
            .toList();
    group.deliver();
    for (int i = 0; i < readers.size(); i++) {
      List<String> replies = readers.get(i).replies();
      assertEquals(1, replies.size());
      assertTrue(
          replies
              .getFirst()
              .contains(i % 10 == 7 ? "in rule 8 of `server` (for `found`)" : "found(1, \"x\")"),
          replies::toString);
    }
    assertEquals(Set.of(), group.retained(server(leader), "raft::read_limit"));
  }

  @Test
  void aResentReadFailsWithoutAnotherAttempt() {
    RaftCluster group = Services.start(ROWS, 1);
    group.call("fill", 1, "x", HOUR_MILLIS);
    int leader = group.leader();
    tighten(group, List.of(server(leader)));
    RetryingClient reader = group.submitOnce(leader, "value", 5_000);
    group.deliver();
    group.network().setBudget(server(leader), RequestBudget.STANDARD);
    assertTrue(reader.call(1, "value", 5_000).contains("exceeded its budget"));
    assertEquals("found(1, \"x\")", reader.call(1, "value", 4_999));
    group.rounds(1);
    assertEquals("found(1, \"x\")", reader.call(1, "value", 5_000));
  }

  @Test
  void followersWaitForALeaderOnlyWhileItReportsALongStep() {
    RaftCluster group = Services.start(ROWS, 1);
    NodeValue leader = server(group.leader());
    List<NodeValue> followers = followers(group);
    long term = group.number(leader, "raft::term");
    group.network().freeze(leader, true);
    for (int round = 0; round < 20; round++) {
      followers.forEach(node -> group.fire(node, new Fact(Relation.WORKING, Row.of(leader))));
      group.rounds(1);
    }
    assertEquals(term, group.number(followers.getFirst(), "raft::term"));
    group.rounds(20);
    assertTrue(group.number(followers.getFirst(), "raft::term") > term);
  }

  /**
   * Only the compiled engine measures its room, so this variant reports every abandoned command as
   * that.
   */
  @Test
  void aCommandWithoutRoomGetsNoReplyAndItsRetryExecutes() {
    Map<String, String> busy =
        Map.of(":- failure(cause, d), executes(", ":- failure(_, d), cause = \"busy\", executes(");
    RaftCluster group =
        new RaftCluster(
            RaftVariant.placement(ROWS, Map.of(), RaftVariant.LASTING_REPLIES, busy), 1);
    int leader = group.leader();
    tighten(group, List.of(server(leader)));
    RetryingClient client = group.submitOnce(leader, "fill", 100, "x", HOUR_MILLIS);
    group.deliver();
    assertEquals("done(1)", group.call("drop", 0));
    assertEquals(List.of(), client.replies());
    group.network().setBudget(server(leader), RequestBudget.STANDARD);
    assertEquals("done(1)", client.call(1, "fill", 100, "x", HOUR_MILLIS));
    group.assertAgreement();
  }

  /**
   * The leader has expired rows for a command whose skip cannot commit before the snapshot is
   * installed.
   */
  @Test
  void aSnapshotThatLacksExpiredRowsMarksItsReceiver() {
    RaftCluster group = Services.start(ROWS, 1);
    NodeValue leader = server(group.leader());
    List<NodeValue> followers = followers(group);
    group.network().crash(followers.getFirst());
    IntStream.range(0, 30).forEach(_ -> group.call("fill", 2, "x", 1_000));
    group.rounds(2);
    tighten(group, List.of(leader));
    group.clocks().advance(1_000);
    group.submitOnce(leader.ordinal(), "fill", 1_000, "y", HOUR_MILLIS);
    while (group.retained(leader, "raft::abandoned_entry").isEmpty()) {
      assertFalse(group.run(1, () -> {}));
    }
    group.network().crash(followers.getLast());
    long position = group.number(leader, "raft::last_applied");
    group.network().start(followers.getFirst());
    Set<Integer> marks = new HashSet<>();
    group.rounds(
        8,
        () -> {
          if (group.number(followers.getFirst(), "raft::last_applied") == position) {
            marks.add(group.retained(followers.getFirst(), "raft::expiring").size());
          }
        });
    assertEquals(Set.of(1), marks);
  }
}
