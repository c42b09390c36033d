package dev.dedalus.admin.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.placement.ShardRange;
import dev.dedalus.plan.PaxosResize;
import dev.dedalus.plan.PaxosSchema;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Replica 0 remains and replica 1 is removed. Shard 0 is idle, and the tests vary shard 1. */
class ResizeGuardTest {
  private static final CopyReport UNCHANGED = new CopyReport(Optional.empty(), List.of());
  private static final CopyReport UNREADY = new CopyReport(Optional.of("is behind"), List.of());

  private static ResizeGuard guard(boolean shrinks) {
    SortedMap<String, ShardHost> nodes = new TreeMap<>();
    List<NodeValue> old =
        List.of(
            new NodeValue("acceptor", 0), new NodeValue("replica", 0), new NodeValue("replica", 1));
    old.forEach(node ->
        nodes.put(node.component() + node.ordinal(), new ShardHost(node, new ShardRange(0, 2, 2))));
    return new ResizeGuard(
        new PaxosResize(new PaxosSchema("p::"), shrinks), nodes, shrinks ? old.subList(0, 2) : old);
  }

  private static CopyReport at(long position, long lastLogged) {
    return new CopyReport(
        Optional.empty(),
        List.of(
            new CopyReport.Maximum(0, "p::at", 1),
            new CopyReport.Maximum(1, "p::at", position),
            new CopyReport.Maximum(1, "p::log", lastLogged)));
  }

  private static Optional<String> cut(ResizeGuard guard, CopyReport remaining, CopyReport removed) {
    guard.add(Map.of("replica0", remaining, "replica1", removed));
    return guard.obstacle();
  }

  @Test
  void aShrinkWaitsUntilTheRemainingReplicaHasExecutedAllThatAnyReplicaHas() {
    ResizeGuard guard = guard(true);
    assertEquals(Set.of("replica0", "replica1"), guard.sources().keySet());
    assertEquals(Set.of("replica0"), guard.remainingSources().keySet());

    assertEquals(
        Optional.of("shard 1 of replica[0] is at slot 5, and another replica has reached slot 9"),
        cut(guard, at(5, 4), at(9, 8)));
    assertEquals(
        Optional.of("shard 1 of replica[0] is at slot 8, and another replica has reached slot 9"),
        cut(guard, at(8, 7), UNCHANGED));
    assertEquals(Optional.empty(), cut(guard, at(9, 8), UNCHANGED));
    assertEquals(Optional.empty(), cut(guard, UNCHANGED, at(9, 12)));
  }

  /** Empty acceptors could decide another command for that slot. */
  @Test
  void aDecidedSlotBeyondThePositionBlocksAShrink() {
    ResizeGuard guard = guard(true);
    Optional<String> expected =
        Optional.of("shard 1 of replica[0] has not executed the decided slot 9");
    assertEquals(expected, cut(guard, at(9, 9), at(9, 8)));
    assertEquals(expected, cut(guard, UNCHANGED, UNCHANGED));
  }

  /** A removed replica that is not ready may have acknowledged more than its position shows. */
  @Test
  void everyCopiedNodeMustBeReady() {
    assertEquals(Optional.of("replica1 is behind"), cut(guard(true), at(9, 8), UNREADY));

    ResizeGuard growth = guard(false);
    growth.add(Map.of("acceptor0", UNREADY, "replica0", UNCHANGED, "replica1", UNCHANGED));
    assertEquals(Optional.of("acceptor0 is behind"), growth.obstacle());
    growth.add(Map.of("acceptor0", UNCHANGED, "replica0", UNCHANGED, "replica1", UNCHANGED));
    assertEquals(Optional.empty(), growth.obstacle());
  }

  @Test
  void replicasThatReportNoPositionBlockAShrink() {
    assertEquals(
        Optional.of("shard 0 of replica[0] is at slot 0, and another replica has reached slot 1"),
        cut(guard(true), UNCHANGED, UNCHANGED));
  }

  @Test
  void aReplicaKeepsUpIfItHasReachedThePreviousCut() {
    ResizeGuard guard = guard(true);
    var _ = cut(guard, at(5, 4), at(100, 99));
    var _ = cut(guard, at(99, 98), at(200, 199));
    assertEquals(
        Optional.of(
            "shard 1 of replica[0] is at slot 99, and another replica has reached slot 100"),
        guard.lag());
    var _ = cut(guard, at(200, 199), at(300, 299));
    assertEquals(Optional.empty(), guard.lag());
  }
}
