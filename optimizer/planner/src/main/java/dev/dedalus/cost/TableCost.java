package dev.dedalus.cost;

/** The cost of rows that outlast their tick: their insertion, indexes, timers and removal. */
record TableCost() implements CostTerm {
  @Override
  public String unit() {
    return "tables";
  }

  @Override
  public double amount(NodeWork work) {
    return work.rows().stored() + work.rows().timed();
  }

  @Override
  public double price(NodeWork work, MachineProfile profile) {
    return work.rows().stored() * profile.rowMicros().stored()
        + work.rows().timed() * profile.rowMicros().timed();
  }
}
