package dev.dedalus.node;

import dev.dedalus.node.GateMutation.Mutant;
import dev.dedalus.transport.WireMessage;

/** The clock and the network of some {@link GateProcess}es. */
abstract class GateWorld {
  final Mutant mutant;
  int replays;
  int overlaps;

  GateWorld(Mutant mutant) {
    this.mutant = mutant;
  }

  abstract long nanos();

  /** Takes a message that has left a process. */
  abstract void send(GateProcess from, String to, WireMessage message);
}
