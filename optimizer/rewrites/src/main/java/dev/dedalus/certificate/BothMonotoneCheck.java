package dev.dedalus.certificate;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.Rule;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Checks a decoupling of two halves that read each other's results
 * (docs/internals/rewrites.md#both-monotone-decoupling). The halves must share no arrival, and each
 * must be monotone ({@link MonotoneRules}). Either all or none of the relations that the part
 * retains must be durable.
 */
final class BothMonotoneCheck implements StepCheck {
  @Override
  public VerifiedStep check(PartView view, StatedStep step) throws UnprovenException {
    Halves halves = Halves.of(view, step);
    halves.requireNoDurableRole();
    halves.requireOwnArrivals();
    CarriedRelations carried = new CarriedRelations(view);
    Set<String> forwarded = halves.forwarded();
    Set<String> returned = halves.returned();
    MonotoneRules stays = new MonotoneRules(view, halves.stays(), carried, returned);
    MonotoneRules moves = new MonotoneRules(view, halves.moves(), carried, forwarded);
    stays.require();
    moves.require();
    // Neither half alone sees how the other one uses its aggregates.
    List<CheckedRule> both =
        view.rules().stream()
            .filter(rule -> halves.stays().contains(rule) || halves.moves().contains(rule))
            .toList();
    new MonotoneRules(view, both, carried, Set.of()).require();
    Set<String> thresholds = new LinkedHashSet<>(stays.thresholds());
    thresholds.addAll(moves.thresholds());
    Set<String> remembered = new TreeSet<>();
    view.rules().stream()
        .filter(rule -> rule.rule().kind() == Rule.Kind.NEXT)
        .forEach(rule -> remembered.add(rule.rule().head().relation()));
    carried.requireKeptTogether(remembered);
    SortedMap<String, List<String>> toldOnce =
        MonotoneRules.requireToldOnce(view, List.of(stays, moves), step);
    CarriedForwarding next = new CarriedForwarding(halves, step);
    for (String name : forwarded) {
      next.toMoves(name);
    }
    for (String name : returned) {
      next.toStays(name);
    }
    SortedMap<String, List<String>> evidence = halves.evidence();
    evidence.put("forwarded", List.copyOf(forwarded));
    evidence.put("returned", List.copyOf(returned));
    evidence.put("thresholds", List.copyOf(thresholds));
    evidence.putAll(toldOnce);
    return new VerifiedStep(next.placement(), evidence);
  }
}
