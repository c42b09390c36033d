package dev.dedalus.cost;

/** Facts that rules derive: their joins, and the functions that these call. */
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
