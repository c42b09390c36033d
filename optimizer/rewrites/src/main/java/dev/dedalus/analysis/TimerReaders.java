package dev.dedalus.analysis;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.BodyItem;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the readers of a keyed timer stay with the rows that the timer waits for
 * (docs/internals/rewrites.md#s10-timers). The timer fires only on the node that has these rows, so
 * a reader on another node would never see it. A rule on the same node can derive a relation from
 * the timer, and that relation can be forwarded.
 */
public final class TimerReaders {
  private TimerReaders() {}

  /**
   * Returns the first literal of the moved rules that reads a timer whose rows stay.
   *
   * @param stays the rules that stay, including the implied rules that start timers
   * @param moves the rules that move
   */
  public static Optional<Violation> check(List<CheckedRule> stays, List<CheckedRule> moves) {
    for (CheckedRule rule : moves) {
      for (BodyItem.Literal literal : rule.literals()) {
        for (CheckedRule waiting : stays) {
          if (waiting.arms(literal.relation())) {
            return Optional.of(apart(rule, literal, waiting));
          }
        }
      }
    }
    return Optional.empty();
  }

  private static Violation apart(CheckedRule rule, BodyItem.Literal literal, CheckedRule waiting) {
    String message =
        rule.id()
            + " reads the timer `"
            + literal.relation()
            + "`, which fires on the node that holds `"
            + GeneratedNames.shown(waiting.literals().getFirst().relation())
            + "`, and that relation does not move";
    return Violation.of("S10", rule, literal, message);
  }
}
