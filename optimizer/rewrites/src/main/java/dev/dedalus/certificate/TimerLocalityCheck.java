package dev.dedalus.certificate;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks after every step that a keyed timer is read only by the part that holds the rows it waits
 * for (condition S10). In another part, the timer would never fire or would fire spuriously.
 */
final class TimerLocalityCheck {
  private TimerLocalityCheck() {}

  static void require(Placement placement) throws UnprovenException {
    for (Part part : placement.parts()) {
      Set<String> elsewhere = waiting(placement.program().component(part.component()).rules());
      elsewhere.removeAll(waiting(part.rules()));
      for (CheckedRule rule : part.rules()) {
        for (BodyItem.Literal literal : rule.literals()) {
          if (elsewhere.contains(literal.relation())) {
            throw UnprovenException.literal(
                "S10", literal, rule.id() + " reads a timer of rows that another part has");
          }
        }
      }
    }
  }

  /** The timers for which the given rules derive the awaited rows. */
  private static Set<String> waiting(List<CheckedRule> rules) {
    Set<String> timers = new TreeSet<>();
    for (CheckedRule rule : rules) {
      if (rule.rule().kind() == Rule.Kind.AFTER) {
        timers.add(rule.rule().head().relation());
      }
    }
    return timers;
  }
}
