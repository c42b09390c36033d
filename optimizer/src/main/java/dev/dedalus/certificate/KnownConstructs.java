package dev.dedalus.certificate;

import dev.dedalus.semantics.CheckedRule;

/**
 * Rejects a step on a part that uses a construct which the checker does not know. The checker knows
 * only desugared rules, in which {@code new} and messages with rows have become ordinary relations.
 */
final class KnownConstructs {
  private KnownConstructs() {}

  static void require(PartView view) throws UnprovenException {
    for (CheckedRule rule : view.part().rules()) {
      boolean known =
          switch (rule.rule().kind()) {
            case NOW, NEXT, SEND, FORGET, AFTER -> rule.rule().head().rows().isEmpty();
          };
      if (!known
          || rule.literals().stream().anyMatch(one -> one.fresh() || !one.rows().isEmpty())) {
        throw UnprovenException.head(
            "construct",
            rule,
            rule.id() + " uses a construct that the certificate checker does not support");
      }
    }
  }
}
