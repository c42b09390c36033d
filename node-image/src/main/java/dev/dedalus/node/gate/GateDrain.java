package dev.dedalus.node.gate;

import dev.dedalus.placement.Gate;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Orders the pauses of the nodes at a gate for a copy, so that no copy has a step whose batch
 * another copy lacks (docs/internals/gates.md#backups-and-migrations). An upstream node pauses when
 * all its batches are acknowledged, and announces that. A downstream node applies batches until all
 * upstream nodes have done so.
 */
public final class GateDrain {
  private final GateContext context;
  private final Gate gate;
  private final GateEnd end;
  private final Set<String> pausedUpstream = new HashSet<>();
  private boolean isPaused;

  private GateDrain(GateContext context, Gate gate, GateEnd end) {
    this.context = context;
    this.gate = gate;
    this.end = end;
  }

  /** Creates the drain of a node, if it is at a gate that copies drain. */
  public static Optional<GateDrain> of(GateContext context, GateEnd end) {
    return context
        .placement()
        .drainedGateAt(context.node().part())
        .map(gate -> new GateDrain(context, gate, end));
  }

  /** Handles a message that has come through the gate, unless it is for the gate's end. */
  public boolean tryReceive(String from, Fact fact) {
    if (!fact.relation().endsWith(Gate.PAUSED)) {
      return false;
    }
    if (fact.row().get(0).equals(Value.of(true))) {
      pausedUpstream.add(from);
    } else {
      pausedUpstream.remove(from);
    }
    return true;
  }

  /**
   * Advances a pause, at the end of a pass in which the node has taken no arrivals.
   *
   * @return whether the node may pause once the changes of this pass are durable
   */
  public boolean tryPause() {
    if (!isPaused && isUpstream() && end.tryDrain()) {
      isPaused = true;
      announce();
    } else if (!isPaused && !isUpstream() && pausedUpstream.containsAll(context.across(gate))) {
      isPaused = true;
      // The next pause can be requested here before the upstream resumption has arrived.
      pausedUpstream.clear();
    }
    return isPaused;
  }

  /** Ends or cancels a pause. */
  public void resume() {
    boolean hasAnnounced = isPaused && isUpstream();
    isPaused = false;
    if (hasAnnounced) {
      announce();
    }
  }

  private boolean isUpstream() {
    return gate.from().equals(context.node().part());
  }

  private void announce() {
    for (String downstream : context.across(gate)) {
      context.sender().toPeer(downstream, gate.paused().name(), Row.of(Value.of(isPaused)));
    }
  }
}
