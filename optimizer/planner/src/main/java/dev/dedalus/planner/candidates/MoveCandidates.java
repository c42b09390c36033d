package dev.dedalus.planner.candidates;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.analysis.SharedInputs;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.RuleOrder;
import dev.dedalus.semantics.CheckedRule;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Enumerates the sets of a part's rules that may be worth moving: groups that share no changing
 * relation, alone and combined; single sending rules, with and without the rules that only they
 * need; the rules that handle one arrival; and everything downstream or upstream of a relation.
 *
 * <p>The rewrites decide whether a set may move. Rules that derive the same relation stay together,
 * and so do rules that one step generated. The implied rule that retains a table moves with the
 * table and is not listed.
 */
public final class MoveCandidates {
  private final RuleGraph graph;
  private final Predicate<CheckedRule> fixed;
  private final int most;
  private final SequencedSet<List<String>> sets = new LinkedHashSet<>();

  private MoveCandidates(RuleGraph graph, Predicate<CheckedRule> fixed, int most) {
    this.graph = graph;
    this.fixed = fixed;
    this.most = most;
  }

  /**
   * Lists the candidate sets of a part, each as a list of rule ids.
   *
   * @param fixed selects the rules that must not move
   * @param most the maximum number of sets; the most promising sets come first
   */
  public static List<List<String>> of(
      Placement placement, Part part, Predicate<CheckedRule> fixed, int most) {
    EdbRelations edb = EdbRelations.of(placement, part);
    MoveCandidates candidates = new MoveCandidates(new RuleGraph(edb.idbRules(), edb), fixed, most);
    candidates.propose();
    return List.copyOf(candidates.sets);
  }

  /** Lists the sets that share only channels and periodic timers with the other rules. */
  static List<List<String>> roles(
      Placement placement, Part part, Predicate<CheckedRule> fixed, int most) {
    EdbRelations edb = EdbRelations.of(placement, part);
    MoveCandidates candidates = new MoveCandidates(new RuleGraph(edb.idbRules(), edb), fixed, most);
    List<String> timers = placement.unkeyedTimers(part);
    candidates.addPieces(List.of());
    candidates.addPieces(
        timers.stream()
            .filter(timer -> SharedInputs.checkTimers(edb, Set.of(timer)).isEmpty())
            .toList());
    // The refusals of these sets tell the author which timer ties two roles together.
    candidates.addPieces(timers);
    return List.copyOf(candidates.sets);
  }

  private void addPieces(List<String> shareable) {
    List<BitSet> pieces = graph.pieces(shareable);
    if (pieces.size() > 2) {
      addUnions(pieces);
    }
    pieces.forEach(this::add);
  }

  private void propose() {
    addPieces(List.of());
    for (int rule = 0; rule < graph.size(); rule++) {
      if (graph.sends(rule)) {
        BitSet single = new BitSet();
        single.set(rule);
        add(single);
        add(graph.withPrivateChain(rule));
      }
    }
    for (String relation : graph.relations()) {
      if (graph.deriving(relation).isEmpty()) {
        add(graph.fedBy(relation));
      }
    }
    for (String relation : graph.relations()) {
      add(graph.downstream(graph.reading(relation)));
      add(graph.upstream(graph.deriving(relation)));
    }
  }

  /**
   * Adds unions of groups, because with many groups no single one gains enough: all groups but the
   * largest, and every second group by size.
   */
  private void addUnions(List<BitSet> pieces) {
    List<BitSet> bySize =
        pieces.stream().sorted(Comparator.comparingInt(BitSet::cardinality).reversed()).toList();
    BitSet smaller = new BitSet();
    BitSet half = new BitSet();
    for (int i = 1; i < bySize.size(); i++) {
      smaller.or(bySize.get(i));
      if (i % 2 == 1) {
        half.or(bySize.get(i));
      }
    }
    add(smaller);
    add(half);
  }

  private void add(BitSet set) {
    if (sets.size() == most) {
      return;
    }
    BitSet whole = graph.whole(set);
    boolean moves = !whole.isEmpty() && whole.cardinality() < graph.size();
    if (moves && whole.stream().mapToObj(graph::rule).noneMatch(fixed)) {
      Set<String> ids = new TreeSet<>(new RuleOrder());
      whole.stream()
          .mapToObj(graph::rule)
          .filter(rule -> !rule.implied())
          .forEach(rule -> ids.add(rule.id()));
      if (!ids.isEmpty()) {
        sets.add(List.copyOf(ids));
      }
    }
  }
}
