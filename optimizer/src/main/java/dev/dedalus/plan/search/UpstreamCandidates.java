package dev.dedalus.plan.search;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.RuleOrder;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Enumerates the sets of a part's rules that could run before a keyed or acknowledged gate. Each set
 * consists of a seed, such as the rules of a counter, and of all rules that the precondition of the
 * decoupling then requires upstream.
 */
final class UpstreamCandidates {
  private final Placement placement;
  private final Part part;
  private final RuleGraph graph;
  private final Predicate<CheckedRule> fixed;

  /**
   * Analyzes a part.
   *
   * @param fixed selects the rules that must not move
   */
  UpstreamCandidates(Placement placement, Part part, Predicate<CheckedRule> fixed) {
    EdbRelations edb = EdbRelations.of(placement, part);
    this.placement = placement;
    this.part = part;
    this.graph = new RuleGraph(edb.idbRules(), edb);
    this.fixed = fixed;
  }

  /** Lists the sets by their rule ids, including those of implied rules. */
  List<Set<String>> sets() {
    List<BitSet> seeds = new ArrayList<>(List.of(new BitSet()));
    BitSet keyless = new BitSet();
    BitSet numbering = new BitSet();
    for (String relation : graph.relations()) {
      seeds.add(graph.deriving(relation));
      if (relation(relation).filter(ObstacleSearch::hasOneRow).isPresent()) {
        keyless.or(graph.deriving(relation));
        numbering.or(graph.deriving(relation));
        numbering.or(graph.reading(relation));
      }
    }
    seeds.add(keyless);
    seeds.add(numbering);
    return seeds.stream().flatMap(seed -> closed(seed).stream()).distinct().toList();
  }

  /**
   * Adds the rules that every partition behind the gate would run.
   *
   * @param gated the placement in which the given rules have moved
   * @return empty if there are no such rules, or if they cannot move
   */
  Optional<Set<String>> withPinned(Set<String> moved, Placement gated) {
    Part rest = gated.part(part.name());
    EdbRelations edb = EdbRelations.ofPartitions(gated, rest);
    Set<String> ids = new HashSet<>(moved);
    boolean isKeyed = gated.keyedGateTo(part.name()).isPresent();
    rest.rules().stream()
        .filter(rule -> edb.isEdbRule(rule) ? isKeyed && rule.rule().kind() == Rule.Kind.NEXT : edb.changing(rule).isEmpty())
        .forEach(rule -> ids.add(rule.id()));
    return closed(matching(rule -> ids.contains(rule.id()))).filter(more -> !more.equals(moved));
  }

  /** Returns the ids that a step names, which omit the implied rules. */
  List<String> named(Set<String> ids) {
    return part.rules().stream()
        .filter(rule -> !rule.implied() && ids.contains(rule.id()))
        .map(CheckedRule::id)
        .distinct()
        .sorted(new RuleOrder())
        .toList();
  }

  private Optional<Set<String>> closed(BitSet seed) {
    BitSet set = matching(rule -> placement.readsClock(part) && rule.reads(Relation.CLOCK));
    set.or(seed);
    int before;
    do {
      before = set.cardinality();
      set = graph.whole(graph.upstream(set));
      set.or(tiedTo(rules(set)));
    } while (set.cardinality() > before);
    List<CheckedRule> rules = rules(set);
    return rules.size() == graph.size()
            || rules.stream().allMatch(CheckedRule::implied)
            || rules.stream().anyMatch(fixed)
        ? Optional.empty()
        : Optional.of(rules.stream().map(CheckedRule::id).collect(Collectors.toSet()));
  }

  /** The rules that share a keyed timer with the moved rules, or send one of their channels. */
  private BitSet tiedTo(List<CheckedRule> moved) {
    Set<String> heads = moved.stream().map(UpstreamCandidates::head).collect(Collectors.toSet());
    Set<String> used = new HashSet<>(heads);
    moved.forEach(rule -> rule.literals().forEach(literal -> used.add(literal.relation())));
    List<String> timers = used.stream().filter(part::hasKeyedTimer).toList();
    return matching(rule ->
        timers.stream().anyMatch(rule::reads)
            || (rule.rule().kind() == Rule.Kind.AFTER && heads.stream().anyMatch(rule::reads))
            || (used.contains(head(rule)) && isChannel(head(rule))));
  }

  private boolean isChannel(String name) {
    return relation(name).filter(known -> known.kind() == Relation.Kind.CHANNEL).isPresent();
  }

  private Optional<Relation> relation(String name) {
    return placement.relation(part.component(), name);
  }

  private BitSet matching(Predicate<CheckedRule> test) {
    BitSet set = new BitSet();
    IntStream.range(0, graph.size()).filter(rule -> test.test(graph.rule(rule))).forEach(set::set);
    return set;
  }

  private List<CheckedRule> rules(BitSet set) {
    return set.stream().mapToObj(graph::rule).toList();
  }

  private static String head(CheckedRule rule) {
    return rule.rule().head().relation();
  }
}
