package dev.dedalus.analysis;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.Rule;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Checks that either all or none of some relations of a component are durable. If only some were
 * durable, rows that were forwarded but still in flight at a crash would be missing from the
 * durable state that is derived from them.
 */
public final class UniformDurability {
  private UniformDurability() {}

  /** Reports the first durable relation among the given ones, if another of them is not durable. */
  public static Optional<Violation> check(
      Placement placement, Part part, Collection<String> relations) {
    List<String> keeps = placement.program().component(part.component()).keeps().orElse(List.of());
    List<String> kept = relations.stream().filter(keeps::contains).toList();
    List<String> lost =
        relations.stream()
            .filter(GeneratedNames::isWritten)
            .filter(relation -> !keeps.contains(relation))
            .toList();
    if (kept.isEmpty() || lost.isEmpty()) {
      return Optional.empty();
    }
    String message = "`" + kept.getFirst() + "` is durable and `" + lost.getFirst() + "` is not";
    return part.rules().stream()
        .filter(rule -> carries(rule, kept.getFirst()))
        .findFirst()
        .map(rule -> Violation.ofHead("keeps", rule, message));
  }

  private static boolean carries(CheckedRule rule, String relation) {
    return rule.rule().kind() == Rule.Kind.NEXT && rule.rule().head().relation().equals(relation);
  }
}
