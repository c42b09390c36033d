package dev.dedalus.certificate;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks a relay, which passes every request that a part reads through a channel to the part itself
 * (docs/internals/rewrites.md#relay). The part must be the only part of its component, and must
 * have no generated rules.
 */
final class RelayCheck implements StepCheck {
  @Override
  public VerifiedStep check(PartView view, StatedStep step) throws UnprovenException {
    Part part = view.part();
    if (view.placement().partsOf(part.component()).size() != 1
        || part.rules().stream().anyMatch(rule -> rule.generatingStep() > 0)) {
      throw UnprovenException.of(
          "step",
          "\"" + part.name() + "\" has already been rewritten, but a relay must be the first step");
    }
    SortedMap<String, Forwarding> relayed = new TreeMap<>();
    for (CheckedRule rule : part.rules()) {
      for (BodyItem.Literal literal : rule.literals()) {
        view.relation(literal.relation())
            .filter(relation -> relation.kind() == Relation.Kind.REQUEST)
            .ifPresent(request -> relayed.put(request.name(), Forwarding.of("relay", request)));
      }
    }
    if (relayed.isEmpty()) {
      throw UnprovenException.of("step", "\"" + part.name() + "\" reads no request");
    }
    SortedMap<String, Relation> channels = new TreeMap<>(view.placement().generated());
    List<CheckedRule> rules = new ArrayList<>();
    for (CheckedRule rule : part.rules()) {
      rules.add(Forwarding.reading(rule, relayed));
    }
    int count = 0;
    for (Forwarding request : relayed.values()) {
      count++;
      channels.put(request.channel().name(), request.channel());
      rules.add(request.sending("s" + step.number() + "." + count));
    }
    Part changed = part.withRules(rules);
    Placement next = view.placement().with(channels, StepCheck.replace(view, changed).parts());
    SortedMap<String, List<String>> evidence = new TreeMap<>();
    evidence.put("relayed", List.copyOf(relayed.keySet()));
    return new VerifiedStep(next, evidence);
  }
}
