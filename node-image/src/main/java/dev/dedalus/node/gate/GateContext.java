package dev.dedalus.node.gate;

import dev.dedalus.engine.io.StoredGateRows;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.timer.Clock;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.PreparedFile;
import java.util.List;
import java.util.Optional;

/**
 * What the end of a gate needs of its node during one incarnation.
 *
 * @param stored the gate's rows in the WAL
 * @param changes the changes that no write has taken yet; empty without a WAL
 * @param prepared present together with the changes
 * @param bytesMax the limit on what an end holds until the other end has acknowledged it
 */
public record GateContext(
    Placement placement,
    PhysicalNode node,
    MessageSender sender,
    StoredGateRows stored,
    Optional<ChangeBuffer> changes,
    Optional<PreparedFile> prepared,
    Clock clock,
    long bytesMax,
    GateMetrics metrics) {
  /** The names of the nodes at the other end, by partition. */
  List<String> across(Gate gate) {
    return placement.across(gate, node).stream().map(PhysicalNode::name).toList();
  }
}
