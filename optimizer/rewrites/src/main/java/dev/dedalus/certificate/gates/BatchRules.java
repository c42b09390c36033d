package dev.dedalus.certificate.gates;

import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Function;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The clauses of the condition {@code batch} that concern a single rule. */
final class BatchRules {
  private static final long RANGE_MAX = 1_000_000;
  private static final Term COUNT_ALL =
      new Term.Aggregate(Term.AggregateKind.COUNT, List.of(), List.of(), Span.NONE);

  private final PartRules part;
  private final Set<String> constant;

  BatchRules(PartRules part) {
    this.part = part;
    this.constant = part.constant();
  }

  boolean callsCustom(CheckedRule rule) {
    List<String> names = new ArrayList<>();
    rule.literals().stream()
        .map(BodyItem.Literal::relation)
        .filter(part::isFunction)
        .forEach(names::add);
    for (Term term : TermTree.all(TermTree.of(rule.rule()))) {
      if (term instanceof Term.Call call) {
        names.add(call.function());
      }
    }
    return names.stream().anyMatch(FunctionRegistry.INSTALLED::isCustom);
  }

  static boolean hasLargeRange(CheckedRule rule) {
    double values = 1;
    for (BodyItem item : rule.rule().body()) {
      values *= item instanceof BodyItem.Range range ? size(range) : 1;
    }
    return values > RANGE_MAX;
  }

  /** A range such as {@code n + 1..n} is unbounded, because its lower bound can wrap. */
  private static double size(BodyItem.Range range) {
    Map<Term, Long> summands = new HashMap<>();
    long difference = add(range.high(), 1, summands) + add(range.low(), -1, summands);
    return summands.values().stream().allMatch(count -> count == 0) && difference >= 0
        ? difference + 1.0
        : Double.POSITIVE_INFINITY;
  }

  /** Counts the variable summands of a term, and returns the sum of its constants. */
  private static long add(Term term, long sign, Map<Term, Long> summands) {
    Optional<Long> value = value(term);
    if (value.isPresent()) {
      return sign * value.get();
    }
    if (term instanceof Term.Arithmetic(var operator, var left, var right, _)
        && (operator == Term.Operator.ADD || operator == Term.Operator.SUBTRACT)) {
      return add(left, sign, summands)
          + add(right, operator == Term.Operator.ADD ? sign : -sign, summands);
    }
    summands.merge(term, sign, Long::sum);
    return 0;
  }

  private static Optional<Long> value(Term term) {
    return switch (term) {
      case Term.Constant(Value.IntValue(long value), _) -> Optional.of(value);
      case Term.Named(_, Value.IntValue(long value), _) -> Optional.of(value);
      case Term.Arithmetic(var operator, var left, var right, _) ->
          value(left)
              .flatMap(a -> value(right).filter(operator::takes).map(b -> operator.of(a, b)));
      default -> Optional.empty();
    };
  }

  /** Whether no single positive changing literal determines the head, and each counted match. */
  boolean multiplies(CheckedRule rule) {
    List<Term> stored = new ArrayList<>(TermTree.of(rule.rule().head()));
    if (stored.contains(COUNT_ALL)) {
      stored.addAll(TermTree.of(rule.rule().body()));
    }
    Set<String> head = TermTree.variables(stored).keySet();
    return !determined(rule, List.of()).containsAll(head)
        && rule.literals().stream()
            .filter(literal -> !literal.negated() && !part.isFunction(literal.relation()))
            .noneMatch(literal -> determined(rule, literal.arguments()).containsAll(head));
  }

  private Set<String> determined(CheckedRule rule, List<Term> row) {
    Set<String> known = new HashSet<>(bound(row));
    for (boolean grown = true; grown; ) {
      grown = false;
      for (BodyItem item : rule.rule().body()) {
        if (item instanceof BodyItem.Binding(Term pattern, Term expression, _)) {
          grown |= areKnown(List.of(expression), known) && known.addAll(bound(List.of(pattern)));
        } else if (item instanceof BodyItem.Literal literal && !literal.negated()) {
          grown |=
              inputs(literal).filter(terms -> areKnown(terms, known)).isPresent()
                  && known.addAll(bound(literal.arguments()));
        }
      }
    }
    return known;
  }

  /** The columns whose values leave only a bounded number of matches, if there are such columns. */
  private Optional<List<Term>> inputs(BodyItem.Literal literal) {
    String name = literal.relation();
    Function function = part.placement().program().functions().get(name);
    if (function != null) {
      return Optional.of(literal.arguments().subList(0, function.arguments().size()));
    }
    if (constant.contains(name)) {
      return Optional.of(List.of());
    }
    return part.relation(GeneratedNames.shown(name))
        .filter(table -> name.equals(GeneratedNames.top(table.name())))
        .flatMap(Relation::table)
        .flatMap(Relation.Table::register)
        .map(register -> register.key().stream().map(literal.arguments()::get).toList());
  }

  private static boolean areKnown(List<Term> terms, Set<String> known) {
    return known.containsAll(TermTree.variables(terms).keySet())
        && TermTree.all(terms).stream().noneMatch(Term.Wildcard.class::isInstance);
  }

  /** The variables that patterns bind. */
  static List<String> bound(List<Term> patterns) {
    return patterns.stream()
        .flatMap(pattern -> TermTree.binds(pattern).stream())
        .map(Term.Variable::name)
        .toList();
  }
}
