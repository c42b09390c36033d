package dev.dedalus.library;

import static dev.dedalus.library.RaftCluster.server;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The repairs of a command that the servers refuse while the leader that appended it is down. */
@Tag("slow-simulation")
class RaftRepairTest {
  /** A group whose former leader has executed a command on which the others have failed. */
  private static final class Blocked {
    final RaftCluster group;
    final NodeValue former;
    final List<NodeValue> others;
    final long index;

    Blocked(long seed) {
      group = Services.start(Services.text("rows"), 1, seed);
      NodeValue leader = server(group.leader());
      former = leader;
      others = group.nodes("server").stream().filter(node -> !node.equals(leader)).toList();
      group.client(1).via(former).submit(1, "stamp");
      group.deliver();
      index = group.number(former, "raft::last_applied");
      group.network().crash(former);
      group.failSteps("server", (_, message) -> message.relation().equals("stamped"));
      group.await(
          () -> others.stream().allMatch(node -> group.number(node, "raft::refused") == index),
          "the command is refused");
      group.recoverFromFailedSteps("server");
      group.rounds(10);
      others.forEach(node -> assertEquals(index - 1, group.number(node, "raft::last_applied")));
    }

    void awaitProgress() {
      group.await(
          () -> others.stream().allMatch(node -> group.number(node, "raft::last_applied") > index),
          "the entry is applied");
    }
  }

  private static Fact repair(long index, boolean skips) {
    return new Fact("raft::repair", Row.of(Value.of(index), Value.of(skips)));
  }

  /** Asks repeatedly, as a process does, because the server can lose its election. */
  private static void retry(RaftCluster group, NodeValue server, long index) {
    for (int asked = 0; group.number(server, "raft::last_applied") < index; asked++) {
      assertTrue(asked < 10, "the retry has not succeeded");
      group.fire(server, repair(index, false));
      group.rounds(12);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void eitherServerCanTryTheCommandAgain(int restarted) {
    Blocked blocked = new Blocked(1);
    NavigableSet<Row> acknowledged = blocked.group.retained(blocked.former, "last");
    retry(blocked.group, blocked.others.get(restarted), blocked.index);
    blocked.awaitProgress();
    blocked.group.replaceDisk(blocked.former);
    blocked.group.assertAgreement();
    assertEquals(acknowledged, blocked.group.retained(blocked.former, "last"));
  }

  @Test
  void aServerThatHasExecutedAWaivedCommandLosesItsEffect() {
    Blocked blocked = new Blocked(1);
    blocked.group.fire(blocked.others.getFirst(), repair(blocked.index, true));
    blocked.awaitProgress();
    blocked.group.network().start(blocked.former);
    blocked.group.assertAgreement();
    assertEquals(Set.of(), blocked.group.retained(blocked.former, "last"));
  }

  /** The earlier refusal of the server that has tried again must not count towards a skip. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aCommandThatWasExecutedInARetryIsNeverSkipped(int restarted) {
    RaftCluster group = Services.start(Services.text("rows"), 1);
    NodeValue former = server(group.leader());
    List<NodeValue> others =
        group.nodes("server").stream().filter(node -> !node.equals(former)).toList();
    long index = group.number(former, "raft::tail") + 1;
    group.failSteps("server", (_, message) -> message.relation().equals("stamped"));
    group.client(1).via(former).submit(1, "stamp");
    group.deliver();
    group.network().crash(former);
    group.await(
        () -> others.stream().allMatch(node -> group.number(node, "raft::refused") == index),
        "the command is refused");
    group.rounds(10);

    // The retry succeeds, but no other server hears of that.
    NodeValue strong = others.get(restarted);
    group.failSteps(
        "server",
        (_, message) -> {
          if (message.relation().equals("stamped")) {
            group.isolate(strong, true);
          }
          return false;
        });
    retry(group, strong, index);
    group.recoverFromFailedSteps("server");
    group.network().start(former);
    group.rounds(30);
    assertEquals(index - 1, group.number(former, "raft::last_applied"));

    group.isolate(strong, false);
    group.rounds(30);
    group.assertAgreement();
    assertEquals(1, group.retained(former, "last").size());
  }
}
