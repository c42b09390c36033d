package dev.dedalus.certificate;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks a functional decoupling (docs/internals/rewrites.md#functional-decoupling). The remaining
 * rules must be independent of the moved rules, and the moved rules must be functional ({@link
 * FunctionalRules}). The evidence must prove S1 for every message that depends on a forwarded
 * relation ({@link DuplicateArgument}).
 */
final class FunctionalCheck implements StepCheck {
  @Override
  public VerifiedStep check(PartView view, StatedStep step) throws UnprovenException {
    Halves halves = Halves.of(view, step);
    halves.requireIndependence(halves.stays(), halves.moves());
    FunctionalRules.require(view, halves.moves());
    ReadinessCheck.requireStays(view, halves.moves());
    Set<String> forwarded = halves.forwarded();
    SortedMap<String, List<String>> evidence =
        new DuplicateArgument(view, halves.moves(), forwarded, step).checkRecurring();
    evidence.putAll(halves.evidence());
    evidence.put("forwarded", List.copyOf(forwarded));
    return new VerifiedStep(next(halves, forwarded, step), evidence);
  }

  /**
   * Builds the new placement, with a channel and two consecutive rules for each forwarded relation.
   */
  private static Placement next(Halves halves, Set<String> forwarded, StatedStep step)
      throws UnprovenException {
    PartView view = halves.view();
    SortedMap<String, Relation> channels = new TreeMap<>(view.placement().generated());
    List<CheckedRule> sending = new ArrayList<>();
    List<CheckedRule> receiving = new ArrayList<>();
    int count = 0;
    for (String name : forwarded) {
      Relation relation =
          view.relation(name)
              .orElseThrow(
                  () -> UnprovenException.of("step", "there is no relation `" + name + "`"));
      Forwarding forwarding = Forwarding.of(halves.into(), relation);
      channels.put(forwarding.channel().name(), forwarding.channel());
      String prefix = "s" + step.number() + ".";
      sending.add(forwarding.sending(prefix + ++count));
      receiving.add(forwarding.receiving(prefix + ++count));
    }
    return view.placement().with(channels, halves.parts(sending, receiving));
  }
}
