package dev.dedalus.rewrite;

import dev.dedalus.analysis.Violation;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks condition S1 for a decoupling with a gate: the two halves must not send the same relation.
 *
 * <p>Both parts replay the same step of the unsplit node. If each derived the same message in it,
 * the parts would send two copies where the node sends one. Replies to requests are exempt, because
 * only the first reply counts.
 */
final class SharedMessage {
  private SharedMessage() {}

  /** Reports the first moved rule whose message the other half also sends. */
  static Optional<Violation> of(Split split) {
    Set<String> sent = new TreeSet<>();
    sending(split.stays()).forEach(rule -> sent.add(rule.rule().head().relation()));
    split.placement().program().requests().forEach(request -> sent.removeAll(request.replies()));
    return sending(split.moves()).stream()
        .filter(rule -> sent.contains(rule.rule().head().relation()))
        .findFirst()
        .map(rule -> {
          String message =
              "a rule that is not moved also sends `"
                  + GeneratedNames.shown(rule.rule().head().relation())
                  + "`, so a message that one step sends once could be sent twice";
          return Violation.ofHead("S1", rule, message);
        });
  }

  private static List<CheckedRule> sending(List<CheckedRule> rules) {
    return rules.stream().filter(rule -> rule.rule().kind() == Rule.Kind.SEND).toList();
  }
}
