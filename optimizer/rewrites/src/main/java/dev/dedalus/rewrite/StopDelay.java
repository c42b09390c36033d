package dev.dedalus.rewrite;

import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import java.util.Optional;

/**
 * Checks that a step leaves {@code self::busy} in the process at which {@code self::stopping}
 * arrives. Another process would not delay that stop.
 */
final class StopDelay {
  private StopDelay() {}

  static Optional<Violation> check(Placement after) {
    for (Part part : after.parts()) {
      boolean isSeparated =
          !part.reads(Relation.STOPPING)
              && after.partsOf(part.component()).stream()
                  .anyMatch(other -> other.reads(Relation.STOPPING));
      for (CheckedRule rule : part.rules()) {
        if (isSeparated && rule.rule().head().relation().equals(Relation.BUSY)) {
          return Optional.of(
              Violation.ofHead(
                  "stopping",
                  rule,
                  rule.id() + " delays a stop, so it must stay with `self::stopping()`"));
        }
      }
    }
    return Optional.empty();
  }
}
