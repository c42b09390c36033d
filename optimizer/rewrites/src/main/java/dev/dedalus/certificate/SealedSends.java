package dev.dedalus.certificate;

import dev.dedalus.placement.Gate;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks the channels that the evidence lists as sealed (docs/internals/rewrites.md#sealing).
 *
 * <p>The sending rules of such a channel may read only the generated relations that collect its
 * messages and their rows. Every rule that derives one of these relations must be a {@code :-} rule
 * with a positive literal of an arrival that comes through the gate. All rows of one message are
 * then derived in the first tick of one batch's step.
 */
final class SealedSends {
  private final PartView view;
  private final Gate gate;

  private SealedSends(PartView view, Gate gate) {
    this.view = view;
    this.gate = gate;
  }

  /** Requires that each of the given channels can be sealed. */
  static void require(PartView view, Collection<String> channels) throws UnprovenException {
    for (String channel : channels) {
      Gate gate =
          view.placement()
              .acknowledgedGateTo(view.part().name())
              .orElseThrow(() -> UnprovenException.of("sealed", "no gate seals `" + channel + "`"));
      new SealedSends(view, gate).require(channel);
    }
  }

  private void require(String channel) throws UnprovenException {
    Set<String> pieces = GeneratedNames.piecesOfMessages(channel);
    int sending = 0;
    for (CheckedRule rule : view.part().rules()) {
      String head = rule.rule().head().relation();
      if (head.equals(channel)) {
        sending++;
        for (BodyItem.Literal literal : rule.literals()) {
          if (!pieces.contains(literal.relation())) {
            throw UnprovenException.literal(
                "sealed", literal, rule.id() + " sends on a sealed channel");
          }
        }
      } else if (pieces.contains(head) && !isOfBatch(rule)) {
        throw UnprovenException.head("sealed", rule, rule.id() + " reads no arrival of the gate");
      }
    }
    if (sending == 0) {
      throw UnprovenException.of("sealed", "no rule sends `" + channel + "`");
    }
  }

  private boolean isOfBatch(CheckedRule rule) {
    Set<String> read = new TreeSet<>();
    for (BodyItem.Literal literal : rule.literals()) {
      if (!literal.negated() && gate.channels().contains(literal.relation())) {
        read.add(literal.relation().substring(gate.from().length() + "::".length()));
      }
    }
    return rule.rule().kind() == Rule.Kind.NOW && read.stream().anyMatch(view::isArrival);
  }
}
