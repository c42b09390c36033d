package dev.dedalus.evaluate;

import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.LinkLevels;
import dev.dedalus.placement.Placement;
import java.util.Set;

/**
 * The channels of a part that go through gates.
 *
 * @param handedOver sent through a gate
 * @param taken read from a gate
 */
public record GateChannels(Set<String> handedOver, Set<String> taken, LinkLevels levels) {
  /** No gate. */
  static final GateChannels NONE = new GateChannels(Set.of(), Set.of(), LinkLevels.NONE);

  public GateChannels {
    handedOver = Set.copyOf(handedOver);
    taken = Set.copyOf(taken);
  }

  static GateChannels of(Placement placement, String part) {
    Gate gate = placement.gateAt(part).orElse(null);
    if (gate == null) {
      return NONE;
    }
    LinkLevels levels = LinkLevels.of(placement, gate).orElseThrow();
    return gate.from().equals(part)
        ? new GateChannels(gate.channels(), gate.links().up(), levels)
        : new GateChannels(gate.links().up(), gate.channels(), levels);
  }

  /** Returns the lowest level of a tick at which a store can be complete, whatever it reads. */
  public int levelOf(Catalog.Shape store) {
    return taken.contains(store.relation()) ? levels.of(store.relation()) : 0;
  }
}
