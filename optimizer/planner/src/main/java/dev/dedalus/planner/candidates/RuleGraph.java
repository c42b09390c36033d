package dev.dedalus.planner.candidates;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The dependency graph of a part's rules, which are identified by their indexes. Constant relations
 * add no edges, and neither do messages, because they pass through the network.
 */
final class RuleGraph {
  private final List<CheckedRule> rules;
  private final SequencedMap<String, BitSet> reading = new LinkedHashMap<>();
  private final SequencedMap<String, BitSet> deriving = new LinkedHashMap<>();
  private final List<Set<String>> readBy = new ArrayList<>();
  private final List<BitSet> next = new ArrayList<>();
  private final List<BitSet> previous = new ArrayList<>();
  private final List<BitSet> inseparable = new ArrayList<>();

  /** Builds the graph of rules that derive no constant relation. */
  RuleGraph(List<CheckedRule> rules, EdbRelations edb) {
    this.rules = List.copyOf(rules);
    for (int i = 0; i < rules.size(); i++) {
      CheckedRule rule = rules.get(i);
      Set<String> read = new LinkedHashSet<>();
      for (BodyItem.Literal literal : edb.changing(rule)) {
        at(reading, literal.relation()).set(i);
        read.add(literal.relation());
      }
      readBy.add(read);
      if (!sends(i)) {
        at(deriving, rule.rule().head().relation()).set(i);
      }
      next.add(new BitSet());
      previous.add(new BitSet());
    }
    deriving.forEach((relation, sources) -> {
      BitSet targets = at(reading, relation);
      sources.stream().forEach(source -> next.get(source).or(targets));
      targets.stream().forEach(target -> previous.get(target).or(sources));
    });
    for (int i = 0; i < rules.size(); i++) {
      inseparable.add(inseparableFrom(i));
    }
  }

  private static BitSet at(SequencedMap<String, BitSet> sets, String relation) {
    return sets.computeIfAbsent(relation, none -> new BitSet());
  }

  CheckedRule rule(int number) {
    return rules.get(number);
  }

  int size() {
    return rules.size();
  }

  boolean sends(int rule) {
    return rules.get(rule).rule().kind() == Rule.Kind.SEND;
  }

  /** Returns the changing relations, in the order in which rules read or derive them. */
  List<String> relations() {
    List<String> relations = new ArrayList<>(reading.sequencedKeySet());
    deriving.keySet().stream().filter(name -> !reading.containsKey(name)).forEach(relations::add);
    return relations;
  }

  /** Returns the rules that read a relation. */
  BitSet reading(String relation) {
    return copy(reading.get(relation));
  }

  /** Returns the rules that derive a relation, without those that send it. */
  BitSet deriving(String relation) {
    return copy(deriving.get(relation));
  }

  private static BitSet copy(@Nullable BitSet set) {
    BitSet copy = new BitSet();
    if (set != null) {
      copy.or(set);
    }
    return copy;
  }

  /** Returns these rules and all that depend on them. */
  BitSet downstream(BitSet from) {
    return closed(from, next::get);
  }

  /** Returns these rules and all on which they depend. */
  BitSet upstream(BitSet from) {
    return closed(from, previous::get);
  }

  /**
   * Returns the connected components. Two rules are also connected if both read a relation that is
   * not shareable.
   */
  List<BitSet> pieces(List<String> shareable) {
    List<BitSet> pieces = new ArrayList<>();
    BitSet seen = new BitSet();
    for (int rule = 0; rule < size(); rule = seen.nextClearBit(rule)) {
      pieces.add(piece(rule, shareable));
      seen.or(pieces.getLast());
    }
    return pieces;
  }

  private BitSet piece(int rule, List<String> shareable) {
    BitSet from = new BitSet();
    from.set(rule);
    List<BitSet> readers =
        reading.keySet().stream()
            .filter(name -> !shareable.contains(name))
            .map(this::reading)
            .toList();
    return closed(
        from,
        member -> {
          BitSet near = copy(next.get(member));
          near.or(previous.get(member));
          readers.stream().filter(together -> together.get(member)).forEach(near::or);
          return near;
        });
  }

  /** Returns a rule and the rules whose results nothing else uses. */
  BitSet withPrivateChain(int rule) {
    BitSet chain = new BitSet();
    chain.set(rule);
    BitSet open = copy(previous.get(rule));
    while (!open.isEmpty()) {
      int candidate = open.nextSetBit(0);
      open.clear(candidate);
      BitSet elsewhere = copy(next.get(candidate));
      elsewhere.andNot(chain);
      elsewhere.clear(candidate);
      if (!chain.get(candidate) && elsewhere.isEmpty()) {
        chain.set(candidate);
        open.or(previous.get(candidate));
        open.andNot(chain);
      }
    }
    return chain;
  }

  /**
   * Returns the rules whose only changing input is the given relation, directly or through each
   * other. Other rules may read their relations, but must not derive them.
   */
  BitSet fedBy(String relation) {
    BitSet fed = downstream(reading(relation));
    for (boolean grown = true; grown; ) {
      BitSet rest = copy(fed);
      rest.stream().filter(rule -> !isFed(rule, relation, rest)).forEach(fed::clear);
      grown = !fed.equals(rest);
    }
    return fed;
  }

  private boolean isFed(int rule, String source, BitSet by) {
    BitSet needed = sends(rule) ? new BitSet() : deriving(rule(rule).rule().head().relation());
    for (String relation : readBy.get(rule)) {
      if (!relation.equals(source)) {
        BitSet derived = deriving(relation);
        if (derived.isEmpty()) {
          return false;
        }
        needed.or(derived);
      }
    }
    needed.andNot(by);
    return needed.stream().allMatch(this::forgets);
  }

  /** Whether this is a {@code forget} rule, which moves with its table. */
  private boolean forgets(int rule) {
    return rules.get(rule).rule().kind() == Rule.Kind.FORGET;
  }

  /** Adds the rules that derive the same relations, or that the same step generated. */
  BitSet whole(BitSet set) {
    return closed(set, inseparable::get);
  }

  private BitSet inseparableFrom(int member) {
    BitSet together =
        sends(member) ? new BitSet() : deriving(rule(member).rule().head().relation());
    if (rule(member).generatingStep() > 0) {
      for (int other = 0; other < size(); other++) {
        if (rule(member).isGeneratedWith(rule(other))) {
          together.set(other);
        }
      }
    }
    return together;
  }

  private static BitSet closed(BitSet from, IntFunction<BitSet> neighbors) {
    BitSet reached = copy(from);
    BitSet open = copy(from);
    while (!open.isEmpty()) {
      int member = open.nextSetBit(0);
      open.clear(member);
      BitSet more = copy(neighbors.apply(member));
      more.andNot(reached);
      reached.or(more);
      open.or(more);
    }
    return reached;
  }
}
