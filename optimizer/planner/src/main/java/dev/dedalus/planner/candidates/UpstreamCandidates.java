package dev.dedalus.planner.candidates;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.RuleOrder;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Enumerates the sets of a part's rules that could run before a keyed or acknowledged gate. Each
 * set consists of a seed, such as the rules of a counter, and of all rules that the precondition of
 * the decoupling then requires upstream.
 */
final class UpstreamCandidates {
  private final Placement placement;
  private final Part part;
  private final RuleGraph graph;
  private final Predicate<CheckedRule> fixed;
  private final BitSet clockReaders;
  private final List<BitSet> ties;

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
    this.clockReaders = placement.readsClock(part) ? graph.reading(Relation.CLOCK) : new BitSet();
    this.ties = findTies();
  }

  /** Lists the sets by their rule ids, including those of implied rules. */
  List<Set<String>> sets() {
    List<BitSet> seeds = new ArrayList<>(List.of(new BitSet()));
    BitSet keyless = new BitSet();
    BitSet numbering = new BitSet();
    for (String relation : graph.relations()) {
      seeds.add(graph.deriving(relation));
      if (relation(GeneratedNames.shown(relation)).filter(Relation::hasOneRow).isPresent()) {
        keyless.or(graph.deriving(relation));
        numbering.or(graph.deriving(relation));
        numbering.or(graph.reading(relation));
      }
    }
    for (BitSet counters : List.of(keyless, numbering)) {
      seeds.add(counters);
      // An arrival without the key must pass the gate, so an upstream rule has to read it.
      for (String arrival : graph.relations()) {
        if (graph.deriving(arrival).isEmpty()) {
          BitSet seed = graph.fedBy(arrival);
          seed.or(counters);
          seeds.add(seed);
        }
      }
    }
    return seeds.stream().distinct().flatMap(seed -> closed(seed).stream()).distinct().toList();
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
        .filter(rule ->
            edb.isEdbRule(rule)
                ? isKeyed && rule.rule().kind() == Rule.Kind.NEXT
                : edb.changing(rule).isEmpty())
        .forEach(rule -> ids.add(rule.id()));
    return containing(ids).filter(more -> !more.equals(moved));
  }

  /** Returns the smallest set with the given rules; empty if it would leave no rule downstream. */
  Optional<Set<String>> containing(Set<String> ids) {
    return closed(matching(rule -> ids.contains(rule.id())));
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
    BitSet set = new BitSet();
    set.or(seed);
    set.or(clockReaders);
    int before;
    do {
      before = set.cardinality();
      set = graph.whole(graph.upstream(set));
      for (int rule : set.stream().toArray()) {
        set.or(ties.get(rule));
      }
    } while (set.cardinality() > before);
    List<CheckedRule> rules = rules(set);
    return rules.size() == graph.size()
            || rules.stream().allMatch(CheckedRule::implied)
            || rules.stream().anyMatch(fixed)
        ? Optional.empty()
        : Optional.of(rules.stream().map(CheckedRule::id).collect(Collectors.toSet()));
  }

  /** For each rule, the rules that share a keyed timer with it, or send one of its channels. */
  private List<BitSet> findTies() {
    Map<String, BitSet> byRelation = new HashMap<>();
    BitSet timers = matching(rule -> rule.rule().kind() == Rule.Kind.AFTER);
    List<BitSet> found = new ArrayList<>();
    for (int number = 0; number < graph.size(); number++) {
      CheckedRule rule = graph.rule(number);
      BitSet tied = graph.reading(head(rule));
      tied.and(timers);
      Stream.concat(Stream.of(head(rule)), rule.literals().stream().map(BodyItem.Literal::relation))
          .forEach(name -> tied.or(byRelation.computeIfAbsent(name, this::tiedTo)));
      found.add(tied);
    }
    return found;
  }

  private BitSet tiedTo(String relation) {
    if (isChannel(relation)) {
      return matching(rule -> head(rule).equals(relation));
    }
    return part.hasKeyedTimer(relation) ? graph.reading(relation) : new BitSet();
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
