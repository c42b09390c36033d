package dev.dedalus.drawing;

import dev.dedalus.plan.Route;
import dev.dedalus.planner.explain.CostedPlacement;
import java.util.Locale;

/**
 * A relation that nodes of one part send to those of another.
 *
 * @param choice how the partition is found and what the messages wait for, in words; may be empty
 * @param messages how many a request causes
 */
record Channel(String relation, String choice, double messages) {
  /** Below this it is 0.00. */
  private static final double RARE = 0.005;

  static Channel of(CostedPlacement costed, Route route) {
    return new Channel(route.relation(), costed.delivery(route), costed.messages(route));
  }

  boolean isRare() {
    return messages < RARE;
  }

  /** Without the part or the file that it comes from. */
  String shortName() {
    return relation.substring(relation.lastIndexOf(':') + 1);
  }

  /** {@code 3.00}, or {@code rarely}. */
  String rate() {
    return isRare() ? "rarely" : String.format(Locale.ROOT, "%.2f", messages);
  }

  /** {@code vote by client, id 3.00}. */
  String text() {
    return relation + (choice.isEmpty() ? " " : " " + choice + " ") + rate();
  }
}
