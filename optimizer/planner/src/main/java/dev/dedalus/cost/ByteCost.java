package dev.dedalus.cost;

/** The cost of copying and checksumming the bytes of messages, at both ends. */
record ByteCost() implements CostTerm {
  @Override
  public String unit() {
    return "bytes";
  }

  @Override
  public double amount(NodeWork work) {
    return work.bytes();
  }

  @Override
  public double price(NodeWork work, MachineProfile profile) {
    return work.bytes() * profile.byteMicros();
  }
}
