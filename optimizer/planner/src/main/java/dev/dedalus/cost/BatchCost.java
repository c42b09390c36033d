package dev.dedalus.cost;

/** The cost of steps, socket operations and fsyncs, which the requests of a batch share. */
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
    return work.batches() * profile.batchMicros() + work.forces() * profile.forceMicros();
  }
}
