package dev.dedalus.node.gate;

import dev.dedalus.gate.ordered.OrderedUpstream;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.placement.Gate;
import java.util.List;

/** The upstream end of an ordered or acknowledged gate in a node. */
public final class UpstreamGateEnd extends OrderedUpstream implements GateEnd {
  /** Creates the gate end for a new incarnation. */
  public UpstreamGateEnd(
      Gate gate, List<String> behind, MessageSender sender, UnsentMessages unsent, long bytesMax) {
    super(gate, behind, sender, unsent, bytesMax);
  }

  @Override
  public boolean hasMore(boolean arrivalsWait) {
    return false;
  }
}
