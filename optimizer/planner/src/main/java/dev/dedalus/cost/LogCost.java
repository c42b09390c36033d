package dev.dedalus.cost;

/** The cost of WAL records. */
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
    double fsyncs =
        profile.dividesFsyncs() ? Math.min(1, work.logged()) / profile.outstanding() : 0;
    return work.logged() * profile.loggedMicros() + fsyncs * profile.forceMicros();
  }
}
