package dev.dedalus.cost;

/**
 * Rows that a node writes to its log, and forcing them to disk. A node does that once for all that
 * a step has changed, and what arrives meanwhile waits for the next step: so requests that are
 * under way share it.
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
