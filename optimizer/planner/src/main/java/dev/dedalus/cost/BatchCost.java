package dev.dedalus.cost;

/**
 * The cost of socket reads and writes, each with its share of a step. All outstanding requests
 * share them.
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
