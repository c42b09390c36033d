package dev.dedalus.cost;

import java.util.List;

/** One kind of work with a price. A node's load is the sum of all terms. */
public sealed interface CostTerm
    permits BatchCost, MessageCost, ByteCost, TupleCost, TableCost, TickCost, LogCost {
  /** All terms, in the order in which explanations list them. */
  static List<CostTerm> all() {
    return List.of(
        new BatchCost(),
        new MessageCost(),
        new ByteCost(),
        new TupleCost(),
        new TableCost(),
        new TickCost(),
        new LogCost());
  }

  /** The sum of all terms, in microseconds. */
  static double micros(NodeWork work, MachineProfile profile) {
    return all().stream().mapToDouble(term -> term.price(work, profile)).sum();
  }

  /** Returns the plural name of the unit, such as {@code messages}. */
  String unit();

  /** Returns the number of units for each request. */
  double amount(NodeWork work);

  /** Returns the cost of the work, in microseconds. */
  double price(NodeWork work, MachineProfile profile);
}
