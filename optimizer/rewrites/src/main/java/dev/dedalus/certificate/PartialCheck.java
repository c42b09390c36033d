package dev.dedalus.certificate;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks a partial partitioning (docs/internals/rewrites.md#partial-partitioning).
 *
 * <p>The relations that come through the acknowledged gate, and those derived from them and the EDB
 * alone, are replicated. All other relations need keys as in co-hash partitioning ({@link
 * KeyCheck}). No rule may derive such a relation or send a message from replicated relations alone,
 * because every partition would fire it.
 *
 * <p>Every partition applies a batch in a step without arrivals, so the messages of that step must
 * contain the key ({@link StartingFacts}). The channels that the evidence lists as sealed are
 * exempt, and {@link SealedSends} checks them instead.
 */
final class PartialCheck implements StepCheck {
  private static final String SEALED = "sealed";

  @Override
  public VerifiedStep check(PartView view, StatedStep step) throws UnprovenException {
    for (CheckedRule rule : view.rules()) {
      if (view.changing(rule).isEmpty()) {
        throw UnprovenException.head(
            "pinned",
            rule,
            rule.id() + " reads only constant relations, so every partition would run it");
      }
    }
    SortedSet<String> sealed = new TreeSet<>(step.claimed(SEALED));
    SealedSends.require(view, sealed);
    VerifiedStep keyed = new KeyCheck(sealed).check(view, step);
    PartView whole = new PartView(view.placement(), view.part());
    Set<String> replicated = new TreeSet<>();
    view.part().rules().stream()
        .flatMap(rule -> whole.changing(rule).stream())
        .map(BodyItem.Literal::relation)
        .filter(view::isConstant)
        .forEach(replicated::add);
    SortedMap<String, List<String>> evidence = new TreeMap<>(keyed.evidence());
    evidence.put("replicated", List.copyOf(replicated));
    if (!sealed.isEmpty()) {
      evidence.put(SEALED, List.copyOf(sealed));
    }
    return new VerifiedStep(sealing(keyed.placement(), view.part().name(), sealed), evidence);
  }

  private static Placement sealing(Placement placement, String part, SortedSet<String> sealed) {
    List<Gate> gates =
        placement.gates().stream()
            .map(gate -> gate.to().equals(part) ? gate.sealing(sealed) : gate)
            .toList();
    return placement.withGates(gates);
  }
}
