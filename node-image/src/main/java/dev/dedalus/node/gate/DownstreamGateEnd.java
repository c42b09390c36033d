package dev.dedalus.node.gate;

import dev.dedalus.gate.ordered.OrderedDownstream;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.placement.Gate;
import java.util.List;

/** The downstream end of an ordered or acknowledged gate in a node. */
public final class DownstreamGateEnd extends OrderedDownstream implements GateEnd {
  /** Creates the gate end for a new incarnation. */
  public DownstreamGateEnd(
      Gate gate,
      List<String> before,
      int nodes,
      MessageSender sender,
      UnsentMessages unsent,
      long bytesMax) {
    super(gate, before, nodes, sender, unsent, bytesMax);
  }
}
