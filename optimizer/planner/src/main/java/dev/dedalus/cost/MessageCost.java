package dev.dedalus.cost;

/**
 * The cost of encoding and decoding messages. A gate also numbers, retains and acknowledges them.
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
