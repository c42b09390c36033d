package dev.dedalus.cost;

/**
 * Messages: encoding them, and reading them into what rules join. At a gate they are also numbered,
 * kept and confirmed.
 */
record MessageCost() implements CostTerm {
  @Override
  public String unit() {
    return "messages";
  }

  @Override
  public double amount(NodeWork work) {
    return work.received() + work.sent();
  }

  @Override
  public double price(NodeWork work, MachineProfile profile) {
    return amount(work) * profile.messageMicros() + work.gated() * profile.gateMicros();
  }
}
