package dev.dedalus.cost;

/**
 * Batches: a read or write of a socket, with its share of the step in between. All requests that
 * are under way share them.
 */
record BatchCost() implements CostTerm {
  @Override
  public String unit() {
    return "batches";
  }

  @Override
  public double amount(NodeWork work) {
    return work.batches();
  }

  @Override
  public double price(NodeWork work, MachineProfile profile) {
    return work.batches() * profile.batchMicros() / profile.outstanding();
  }
}
