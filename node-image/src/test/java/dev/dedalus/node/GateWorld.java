package dev.dedalus.node;

import dev.dedalus.node.GateMutation.Mutant;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.timer.Clock;
import dev.dedalus.transport.WireMessage;
import java.util.concurrent.TimeUnit;

/** The clock and the network of some {@link GateProcess}es. */
abstract class GateWorld {
  final Mutant mutant;
  int replays;
  int overlaps;

  GateWorld(Mutant mutant) {
    this.mutant = mutant;
  }

  abstract long nanos();

  /**
   * Returns the clock of a process. Those of the partitions are a second ahead, so that a result
   * shows whose clock a step has read.
   */
  final Clock clockOf(Placement placement, PhysicalNode node) {
    long lead =
        placement.gateAt(node.part()).filter(gate -> gate.to().equals(node.part())).isPresent()
            ? TimeUnit.SECONDS.toNanos(1)
            : 0;
    return () -> nanos() + lead;
  }

  /** Takes a message that has left a process. */
  abstract void send(GateProcess from, String to, WireMessage message);
}
