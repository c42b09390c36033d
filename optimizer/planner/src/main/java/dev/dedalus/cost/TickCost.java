package dev.dedalus.cost;

/**
 * The cost of ticks on a node that processes requests one at a time, as a replica does with its
 * log.
 */
record TickCost() implements CostTerm {
  @Override
  public String unit() {
    return "ticks";
  }

  @Override
  public double amount(NodeWork work) {
    return work.ticks();
  }

  @Override
  public double price(NodeWork work, MachineProfile profile) {
    return work.ticks() * profile.tickMicros();
  }
}
