package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The rules that detect the overflow of a {@code sum}.
 *
 * <p>A wrapped sum is exact whenever the true sum fits, in any order of the additions. The sum of
 * the upper halves cannot overflow. It is within n + 1 of the upper half of an exact sum of n
 * values, and otherwise about a multiple of 2^32 away. Values below 2^32 add nothing to it, and
 * cannot overflow by themselves.
 *
 * @param sum a column of the rule's head
 * @param isOnlyRule whether no other rule derives the rule's relation
 * @param id distinguishes the generated relations from those of other sums
 */
record SumOverflow(Term.Aggregate sum, Rule rule, boolean isOnlyRule, String id) {
  /** The start of the names of the generated relations. */
  static final String PREFIX = "self::sum::";

  private static final long HIGH_UNIT = 1L << 32;

  /** Returns the rules that the {@link #condition} reads. */
  List<Rule> rules() {
    Term half = upperHalf(sum.arguments().getFirst());
    Term halves =
        new Term.Aggregate(
            sum.kind(),
            List.of(half),
            Trees.flatten(Term.class, sum.arguments(), sum.keys()),
            sum.span());
    List<Term> keys = group().stream().map(SumOverflow::withoutSets).toList();
    List<Rule> rules = new ArrayList<>();
    // Each sum has a relation of its own, because only then does the engine maintain it without a
    // scan of the group.
    rules.add(
        Rule.deriving(
            BodyItem.Literal.of(
                name() + "::upper", Trees.flatten(Term.class, keys, halves), rule.span()),
            Trees.flatten(BodyItem.class, rule.body(), isNotZero(half))));
    if (!holdsOnlySum()) {
      rules.add(
          Rule.deriving(
              BodyItem.Literal.of(name(), Trees.flatten(Term.class, keys, sum), rule.span()),
              rule.body()));
    }
    return rules;
  }

  /** Returns a body that matches for each group whose sum overflows. */
  List<BodyItem> condition() {
    List<Term> group = group();
    List<Term> joined =
        IntStream.range(0, group.size())
            .<Term>mapToObj(
                i -> isCopied(group.get(i)) ? group.get(i) : Trees.variable("self::group" + i))
            .toList();
    Term wrapped = Trees.variable("self::wrapped");
    Term upper = Trees.variable("self::upper");
    BodyItem.Literal total =
        holdsOnlySum()
            ? Trees.atom(
                rule.head().relation(),
                rule.head().arguments().stream()
                    .map(term -> term.equals(sum) ? wrapped : term)
                    .toList())
            : Trees.atom(name(), joined, wrapped);
    Term distance = Trees.compute(upper, Term.Operator.SUBTRACT, upperHalf(wrapped));
    return List.of(
        Trees.atom(name() + "::upper", joined, upper),
        total,
        isNotZero(Trees.compute(distance, Term.Operator.DIVIDE, Trees.tuple(HIGH_UNIT / 2))));
  }

  private String name() {
    return PREFIX + "n" + id;
  }

  private List<Term> group() {
    return TermTree.of(rule.head()).stream()
        .filter(term -> !(term instanceof Term.Aggregate))
        .toList();
  }

  /** Whether the rule's own relation has exactly one row for each group, with this sum. */
  private boolean holdsOnlySum() {
    return isOnlyRule
        && rule.head().arguments().stream().allMatch(term -> term.equals(sum) || isCopied(term));
  }

  /** Whether another rule can use a column of a head as it is written. */
  static boolean isCopied(Term column) {
    return !(column instanceof Term.Aggregate)
        && TermTree.computed(column).isEmpty()
        && withoutSets(column).equals(column);
  }

  /** A constant set may have no type without its column, and tells no rows of a rule apart. */
  private static Term withoutSets(Term term) {
    return switch (term) {
      case Term.Constant(Value.SetValue _, _), Term.Named(_, Value.SetValue _, _) -> Trees.tuple(0);
      case Term.Tuple tuple -> TermTree.replaceChildren(tuple, SumOverflow::withoutSets);
      default -> term;
    };
  }

  private static BodyItem isNotZero(Term number) {
    return Trees.compare(number, BodyItem.Comparator.NOT_EQUAL, Trees.tuple(0));
  }

  private static Term upperHalf(Term number) {
    return Trees.compute(number, Term.Operator.DIVIDE, Trees.tuple(HIGH_UNIT));
  }
}
