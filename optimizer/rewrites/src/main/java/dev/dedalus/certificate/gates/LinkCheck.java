package dev.dedalus.certificate.gates;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks the rules around the links of a joint gate (docs/internals/joint-steps.md#precondition).
 */
public final class LinkCheck {
  private final Placement placement;
  private final Gate gate;
  private final PartRules coordinator;
  private final PartRules partitions;

  /** Creates the check for a joint gate of the placement. */
  public LinkCheck(Placement placement, Gate gate) {
    this.placement = placement;
    this.gate = gate;
    this.coordinator = new PartRules(placement, placement.part(gate.from()));
    this.partitions = new PartRules(placement, placement.part(gate.to()));
  }

  /** Requires all conditions. */
  public void require() throws LinkException {
    for (String table : coordinator.retained()) {
      if (partitions.retained().contains(table) && GeneratedNames.isWritten(table)) {
        throw new LinkException("links", "both halves retain `" + table + "`");
      }
    }
    requireOwnTimers(coordinator, partitions);
    requireOwnTimers(partitions, coordinator);
    for (String link : gate.links().up()) {
      requireNoRecursion(link);
    }
    if (gate.hasLinksUp()) {
      GateCheck classes = new GateCheck(placement, gate);
      requireLocalForgetting(coordinator, classes.standingLinksUp());
      requireLocalForgetting(partitions, classes.tables());
    }
  }

  private static void requireOwnTimers(PartRules half, PartRules other) throws LinkException {
    for (String timer : half.read(name -> half.is(name, Relation.Kind.TIMER))) {
      if (other.part().hasKeyedTimer(timer)
          || (timer.equals(Relation.STOPPING) && other.part().reads(timer))) {
        throw new LinkException("S10", "`" + timer + "` belongs to the other half");
      }
    }
  }

  /** Every cycle through a link has a link up, so it suffices to follow those. */
  private void requireNoRecursion(String link) throws LinkException {
    Set<String> reached = new HashSet<>();
    Set<String> inputs = Set.of(link);
    do {
      inputs = sentWithinTick(partitions, sentWithinTick(coordinator, inputs));
    } while (reached.addAll(inputs));
    if (reached.contains(link)) {
      throw new LinkException("links", "`" + link + "` depends on itself within a tick");
    }
  }

  private Set<String> sentWithinTick(PartRules half, Set<String> inputs) {
    List<CheckedRule> rules =
        half.part().rules().stream().filter(rule -> rule.rule().kind() == Rule.Kind.NOW).toList();
    return sent(half.part().rules(), PartRules.closure(inputs, rules, PartRules::readsAny));
  }

  private Set<String> sent(List<CheckedRule> rules, Set<String> changed) {
    return rules.stream()
        .filter(rule -> PartRules.readsAny(rule, changed))
        .map(PartRules::head)
        .filter(gate::carries)
        .collect(Collectors.toSet());
  }

  private void requireLocalForgetting(PartRules half, Set<String> tables) throws LinkException {
    List<CheckedRule> all = half.part().rules();
    Set<String> given = half.lasting(tables);
    Set<String> populated =
        PartRules.closure(
            given,
            PartRules.local(all),
            (rule, found) -> found.containsAll(rule.positiveRelations()));
    List<CheckedRule> live =
        all.stream().filter(rule -> populated.containsAll(rule.positiveRelations())).toList();
    Set<String> forgotten =
        all.stream()
            .filter(rule -> rule.rule().kind() == Rule.Kind.FORGET)
            .map(PartRules::head)
            .collect(Collectors.toSet());
    Set<String> links =
        sent(live, PartRules.closure(forgotten, PartRules.local(live), PartRules::readsAny));
    if (!links.isEmpty()) {
      throw new LinkException("links", "forgetting a row can change " + new TreeSet<>(links));
    }
  }
}
