package dev.dedalus.convert;

import dev.dedalus.semantics.StronglyConnected;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What goes on from tick to tick though nothing arrives, and so counts as time in Molly. */
final class MollyTicks {
  private final Set<String> lasting;
  private final Set<String> counted = new HashSet<>();
  private final Set<String> kept = new HashSet<>();
  private final Set<String> changed = new HashSet<>();
  private final Map<String, Integer> cycles;
  private final Map<String, Integer> rounds;

  /**
   * Of the rules of a node.
   *
   * @param constant relations that are what they are from the start
   */
  MollyTicks(List<LocalRule> rules, Set<String> constant) {
    this.lasting = new HashSet<>(constant);
    this.cycles = cycles(rules, rule -> rule.rule().kind() != Rule.Kind.SEND);
    findLasting(rules);
    findKept(rules);
    this.rounds = cycles(rules, rule -> !isRepeated(rule));
  }

  static List<BodyItem.Literal> positive(LocalRule rule) {
    return rule.literals().stream().filter(literal -> !literal.negated()).toList();
  }

  /** Whether all that a rule reads may hold in the next tick, too. */
  private boolean isLasting(LocalRule rule) {
    return positive(rule).stream().allMatch(literal -> lasting.contains(literal.relation()));
  }

  /** Whether a rule sends the same in tick after tick. */
  boolean isRepeated(LocalRule rule) {
    return rule.rule().kind() == Rule.Kind.SEND && isLasting(rule);
  }

  /**
   * Whether a rule sends because of a message that may come of what it sends, and that again and
   * again: not where it asks that something is not known yet that then stays known.
   */
  boolean isRelay(LocalRule rule) {
    return rule.rule().kind() == Rule.Kind.SEND
        && !isLasting(rule)
        && rule.literals().stream()
            .noneMatch(literal -> literal.negated() && isKept(literal.relation()))
        && positive(rule).stream().anyMatch(literal -> isSame(rounds, literal, rule.rule().head()));
  }

  /** Whether rows of a relation stay for ever. */
  private boolean isKept(String relation) {
    return kept.contains(relation);
  }

  /** Whether nothing else leads a relation to the next tick than that its rows stay. */
  boolean isOnlyKept(String relation) {
    return kept.contains(relation) && !changed.contains(relation);
  }

  /** Whether a relation holds in single ticks only, so that the end has none of its rows. */
  boolean isMomentary(String relation) {
    return !lasting.contains(relation) && !counted.contains(relation);
  }

  /** The row from which a rule counts in tick after tick, {@code left(T - 1) :+ left(T)}. */
  Optional<BodyItem.Literal> counts(LocalRule rule) {
    return counted(rule)
        .filter(row ->
            positive(rule).stream()
                .allMatch(literal -> literal.equals(row) || lasting.contains(literal.relation())));
  }

  private Optional<BodyItem.Literal> counted(LocalRule rule) {
    Rule.Head head = rule.rule().head();
    Set<String> computed = new HashSet<>();
    for (BodyItem item : rule.rule().body()) {
      if (item instanceof BodyItem.Binding binding && isComputed(binding.expression(), computed)) {
        computed.addAll(Variables.of(List.of(binding.pattern())));
      }
    }
    return rule.rule().kind() == Rule.Kind.NEXT
            && head.arguments().stream().anyMatch(column -> isComputed(column, computed))
        ? positive(rule).stream().filter(literal -> isSame(cycles, literal, head)).findFirst()
        : Optional.empty();
  }

  private static boolean isComputed(Term term, Set<String> computed) {
    return TermTree.all(List.of(term)).stream()
        .anyMatch(part ->
            part instanceof Term.Arithmetic
                || (part instanceof Term.Variable variable && computed.contains(variable.name())));
  }

  private static boolean isSame(
      Map<String, Integer> cycles, BodyItem.Literal literal, Rule.Head head) {
    return cycles.getOrDefault(literal.relation(), -1).equals(cycles.get(head.relation()));
  }

  private void findLasting(List<LocalRule> rules) {
    List<DerivableRelations.Support> keeping = new ArrayList<>();
    for (LocalRule rule : rules) {
      if (counted(rule).isPresent()) {
        counted.add(head(rule));
      } else if (rule.rule().kind() != Rule.Kind.SEND) {
        Set<String> needs = new HashSet<>();
        positive(rule).forEach(literal -> needs.add(literal.relation()));
        keeping.add(new DerivableRelations.Support(head(rule), needs));
      }
    }
    lasting.addAll(DerivableRelations.of(Set.copyOf(lasting), keeping));
  }

  private static String head(LocalRule rule) {
    return rule.rule().head().relation();
  }

  private void findKept(List<LocalRule> rules) {
    for (LocalRule rule : rules) {
      if (rule.rule().kind() == Rule.Kind.NEXT) {
        boolean copies =
            rule.rule().body().size() == 1
                && rule.rule().body().getFirst() instanceof BodyItem.Literal row
                && !row.negated()
                && row.relation().equals(head(rule))
                && row.arguments().equals(rule.rule().head().arguments());
        (copies ? kept : changed).add(head(rule));
      }
    }
  }

  /** Relations that lead to one another by some of the rules have one number. */
  private static Map<String, Integer> cycles(List<LocalRule> rules, Predicate<LocalRule> some) {
    Map<String, Integer> numbers = new HashMap<>();
    List<List<Integer>> successors = new ArrayList<>();
    rules.stream()
        .filter(some)
        .forEach(rule -> {
          int head = number(head(rule), numbers, successors);
          positive(rule)
              .forEach(literal ->
                  successors.get(number(literal.relation(), numbers, successors)).add(head));
        });
    Map<Integer, Integer> cycleOf = new HashMap<>();
    List<List<Integer>> found = StronglyConnected.of(successors);
    for (int i = 0; i < found.size(); i++) {
      for (int member : found.get(i)) {
        cycleOf.put(member, i);
      }
    }
    numbers.replaceAll((relation, number) -> cycleOf.getOrDefault(number, -1));
    return numbers;
  }

  private static int number(
      String relation, Map<String, Integer> numbers, List<List<Integer>> successors) {
    return numbers.computeIfAbsent(
        relation,
        name -> {
          successors.add(new ArrayList<>());
          return successors.size() - 1;
        });
  }
}
