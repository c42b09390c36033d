package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.RetryingClient;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An idle leader sends an entry before its own log has it. */
class RaftLoneWriteTest {
  private static final Placement RAFT = RaftVariant.withLastingReplies(false);

  /** Counts the leader's copy, and replies, in a step that does not write the entry. */
  private static final Map<String, String> COUNTS_UNWRITTEN_COPY =
      Map.of(
          "has_other_work()               :- append_response(_, _, _, _, _).",
"""
has_other_work() :- append_response(_, _, _, _, _), !unwritten(_, _, _).
result(c, id, 1, no_answer) :- replica_count(m, _), unwritten(m, _, (c, id, _, _)).
""");

  private final List<NodeValue> servers = new ArrayList<>();

  /** Starts an idle group, and lists its servers, beginning with the leader. */
  private RaftCluster start(Placement placement) {
    RaftCluster group = new RaftCluster(placement, 1);
    group.assertAgreement();
    int leader = group.leader();
    servers.clear();
    IntStream.range(0, 3).forEach(i -> servers.add(RaftCluster.server((leader + i) % 3)));
    return group;
  }

  private RetryingClient put(RaftCluster group, String value) {
    return group.submitOnce(servers.getFirst().ordinal(), "put", "a", value);
  }

  private void freezeFollowers(RaftCluster group, boolean begins) {
    servers.subList(1, 3).forEach(follower -> group.network().freeze(follower, begins));
  }

  private List<Set<Row>> durableRows(RaftCluster group) {
    return KeptRelations.of(RAFT, RAFT.part("server")).stream()
        .<Set<Row>>map(name -> Set.copyOf(group.retained(servers.getFirst(), name)))
        .toList();
  }

  @Test
  void theAppendsWaitForNoFsync() {
    RaftCluster group = start(RAFT);
    freezeFollowers(group, true);
    List<Set<Row>> before = durableRows(group);
    int appends = group.sent("raft::append_entries").size();

    RetryingClient client = put(group, "x");
    group.deliver();
    assertEquals(before, durableRows(group));
    assertEquals(appends + 2, group.sent("raft::append_entries").size());

    freezeFollowers(group, false);
    group.deliver();
    assertEquals(List.of("stored(1)"), client.replies());
    group.assertAgreement();
  }

  @Test
  void aLaterCommandGetsTheNextIndex() {
    RaftCluster group = start(RAFT);
    freezeFollowers(group, true);
    long tail = group.number(servers.getFirst(), "raft::tail");
    for (String value : List.of("x", "y")) {
      put(group, value);
      group.deliver();
    }

    assertEquals(tail + 2, group.number(servers.getFirst(), "raft::tail"));
    freezeFollowers(group, false);
    group.deliver();
    assertEquals("found(1, \"y\")", group.call("get", "a"));
    group.assertAgreement();
  }

  /** The lost disk may have acknowledged the unwritten entry. */
  @Test
  void onlyALaterEntryAdmitsAnEmptyServer() {
    RaftCluster group = start(RAFT);
    NodeValue leader = servers.getFirst();
    freezeFollowers(group, true);
    put(group, "x");
    group.deliver();
    long unwritten = group.number(leader, "raft::unwritten");

    group.fire(leader, new Fact("raft::survey", Row.of(servers.getLast(), Value.of(7))));

    assertEquals(
        Value.of(unwritten + 1), group.retained(leader, "raft::join_request").first().get(3));
  }

  @Test
  @Tag("tier-2")
  void aPowerFailureAtAnyMomentLosesNoAcknowledgedWrite() {
    assertFalse(losesAWrite(RAFT));
    assertTrue(
        losesAWrite(RaftVariant.placement(RaftVariant.LASTING_REPLIES, COUNTS_UNWRITTEN_COPY)));
  }

  /** Only one follower gets the entry, and it is the last server to return. */
  private boolean losesAWrite(Placement placement) {
    boolean isAcknowledged = false;
    for (int events = 1; !isAcknowledged; events++) {
      RaftCluster group = start(placement);
      group.network().crash(servers.get(2));
      RetryingClient client = put(group, "x");
      boolean isQuiet = group.run(events, () -> {});
      isAcknowledged = !client.replies().isEmpty();
      assertTrue(isAcknowledged || !isQuiet, "the write needs no timer");

      group.network().crash(servers.get(1));
      group.restart(servers.get(0));
      group.network().start(servers.get(2));
      String read = group.call("get", "a");
      if (isAcknowledged && read.startsWith("absent")) {
        return true;
      }
      group.network().start(servers.get(1));
      group.assertAgreement();
      assertEquals(read, group.call("get", "a"));
    }
    return false;
  }
}
