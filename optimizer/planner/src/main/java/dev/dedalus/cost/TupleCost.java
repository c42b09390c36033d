package dev.dedalus.cost;

/** The cost of derived facts: their joins and their function calls. */
record TupleCost() implements CostTerm {
  @Override
  public String unit() {
    return "facts";
  }

  @Override
  public double amount(NodeWork work) {
    return work.rows().passing() + work.rows().standing();
  }

  @Override
  public double price(NodeWork work, MachineProfile profile) {
    return work.rows().passing() * profile.rowMicros().passing()
        + work.rows().standing() * profile.rowMicros().standing();
  }
}
