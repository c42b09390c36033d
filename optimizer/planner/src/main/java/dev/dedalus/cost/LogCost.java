package dev.dedalus.cost;

/**
 * The cost of WAL records and fsyncs. A node fsyncs once for each step, so outstanding requests
 * share that cost.
 */
record LogCost() implements CostTerm {
  @Override
  public String unit() {
    return "logged";
  }

  @Override
  public double amount(NodeWork work) {
    return work.logged();
  }

  @Override
  public double price(NodeWork work, MachineProfile profile) {
    return work.logged() * profile.loggedMicros()
        + work.forces() * profile.forceMicros() / profile.outstanding();
  }
}
