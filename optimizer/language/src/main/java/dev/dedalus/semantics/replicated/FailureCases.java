package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.BodyFlow;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists the ways in which a rule can fail. Each case assumes that some operations fail, and keeps
 * the items that do not need their results.
 *
 * <pre>
 * h(x) :- q(n, r), r != 1, x = n / r, x &gt; 3      q(n, r), r != 1, self::divide_fails(n, r) == true
 * </pre>
 *
 * <p>A case need not say that the other operations succeed. If one does not, the items that use its
 * wrapped result only narrow a failure that another case finds in full.
 */
final class FailureCases {
  /** The limit of the cases of one rule. */
  static final int CASES_MAX = 256;

  private final BodyFlow flow;
  private final List<BodyItem> body = new ArrayList<>();
  private final List<BodyItem.Comparison> extracted = new ArrayList<>();
  private final List<Source> sources = new ArrayList<>();
  private final List<Case> cases = new ArrayList<>();
  private final Set<String> bound;
  private final Set<String> wanted;

  /**
   * A body that matches where the rule fails.
   *
   * @param detail gives the message for the client
   */
  record Case(List<BodyItem> body, Term detail) {}

  /**
   * An operation that can fail, or a literal of a view that can have failed.
   *
   * @param affects whether an item needs its result
   * @param needs the variables without which it is not evaluated
   */
  private record Source(
      Predicate<BodyItem> affects, Set<String> needs, BodyItem condition, Term detail) {}

  /**
   * Finds the cases, or one more than {@link #CASES_MAX}.
   *
   * @param wanted the variables that each case should bind if it can
   * @param details gives the message for an operation
   * @param failedViews gives the literals that find the failures of a view, without their last
   *     column, the message
   */
  FailureCases(
      Rule rule,
      BodyFlow flow,
      Set<String> wanted,
      Function<Term, Term> details,
      Function<BodyItem.Literal, List<BodyItem.Literal>> failedViews) {
    this.flow = flow;
    this.wanted = wanted;
    rule.body()
        .forEach(item ->
            body.add(
                item instanceof BodyItem.Literal literal && !literal.negated()
                    ? withoutExpressions(literal)
                    : item));
    body.addAll(extracted);
    this.bound = flow.binds(body);
    for (BodyItem.Literal read : rule.with(rule.head(), body).literals()) {
      for (BodyItem.Literal failed : failedViews.apply(read)) {
        Term detail = Trees.variable("self::detail" + sources.size());
        sources.add(
            new Source(
                read::equals,
                needs(read),
                Trees.atom(failed.relation(), failed.arguments(), detail),
                detail));
      }
    }
    for (Term operation : Operations.fallible(TermTree.of(rule))) {
      sources.add(
          new Source(
              item -> TermTree.all(TermTree.of(item)).contains(operation),
              BodyFlow.names(List.of(operation)),
              Operations.fails(operation),
              details.apply(operation)));
    }
    for (int first = 0; first < sources.size() && cases.size() <= CASES_MAX; first++) {
      search(List.of(sources.get(first)), first + 1);
    }
  }

  List<Case> cases() {
    return List.copyOf(cases);
  }

  /**
   * An expression in a column counts as a comparison, so that the literal still binds its other
   * columns.
   */
  private BodyItem withoutExpressions(BodyItem.Literal literal) {
    List<Term> columns = new ArrayList<>(literal.arguments());
    columns
        .subList(flow.inputs().applyAsInt(literal.relation()), columns.size())
        .replaceAll(this::extract);
    return literal.with(columns, literal.rows());
  }

  private Term extract(Term term) {
    if (!TermTree.isComputed(term)) {
      return TermTree.replaceChildren(term, this::extract);
    }
    Term column = Trees.variable("self::value" + extracted.size());
    extracted.add(new BodyItem.Comparison(BodyItem.Comparator.EQUAL, column, term, term.span()));
    return column;
  }

  private Set<String> needs(BodyItem item) {
    Set<String> needs = flow.uses(item);
    needs.retainAll(bound);
    return needs;
  }

  /** Adds the case in which these sources fail, and those in which later sources fail too. */
  private void search(List<Source> failing, int next) {
    List<BodyItem> waiting = new ArrayList<>(body);
    failing.forEach(source -> waiting.removeIf(source.affects()));
    List<Source> unreached = new ArrayList<>(failing);
    List<BodyItem> kept = new ArrayList<>();
    for (int before = -1; before < kept.size(); ) {
      before = kept.size();
      Set<String> known = flow.binds(kept);
      unreached.removeIf(
          source -> known.containsAll(source.needs()) && kept.add(source.condition()));
      waiting.removeIf(item -> known.containsAll(needs(item)) && kept.add(item));
    }
    if (!unreached.isEmpty()) {
      return;
    }
    dropUnusedBindings(kept);
    cases.add(new Case(restored(kept), failing.getFirst().detail()));
    for (int i = next; i < sources.size() && cases.size() <= CASES_MAX; i++) {
      if (kept.stream().filter(body::contains).anyMatch(sources.get(i).affects())) {
        search(Stream.concat(failing.stream(), Stream.of(sources.get(i))).toList(), i + 1);
      }
    }
  }

  /** Such a binding either holds or fails, so it excludes nothing. */
  private void dropUnusedBindings(List<BodyItem> items) {
    for (int i = items.size() - 1; i >= 0; i--) {
      if (items.get(i) instanceof BodyItem.Binding(Term.Variable variable, _, _)
          && !wanted.contains(variable.name())
          && Collections.frequency(TermTree.all(TermTree.of(items)), variable) == 1) {
        items.remove(i);
      }
    }
  }

  /** Puts the remaining expressions back into their columns, where they can use an index. */
  private List<BodyItem> restored(List<BodyItem> items) {
    Map<Term, Term> expressions = new HashMap<>();
    extracted.stream()
        .filter(items::contains)
        .forEach(one -> expressions.put(one.left(), one.right()));
    return items.stream()
        .filter(item -> !extracted.contains(item))
        .map(item -> TermTree.map(item, leaf -> expressions.getOrDefault(leaf, leaf)))
        .toList();
  }
}
