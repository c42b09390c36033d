package dev.dedalus.certificate;

import dev.dedalus.placement.Computation;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Function;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/**
 * Determines which terms of a rule are equal whenever it fires: variables and values related by
 * {@code x = y} or {@code x == y}, terms built alike from equal terms, the elements of equal
 * tuples, and variables and their definitions ({@code h = hash(k)}, {@code hash(k, h)} or a stated
 * dependency).
 */
final class TermEquivalence {
  /** A distinct subterm. Its operands are the numbers of other nodes. */
  private record Node(Object symbol, List<Integer> operands) {}

  /** The symbol of a variable. */
  private record Unknown(String name) {}

  private final Map<Node, Integer> nodes = new LinkedHashMap<>();

  /** The equivalence class of each node, by the node's number. */
  private final List<Integer> classes = new ArrayList<>();

  private final IdentityHashMap<BodyItem.Literal, List<Term>> columns = new IdentityHashMap<>();
  private int hidden;

  TermEquivalence(CheckedRule rule, SortedMap<String, Function> functions) {
    for (BodyItem.Literal literal : rule.literals()) {
      List<Term> named = literal.negated() ? literal.arguments() : named(literal.arguments());
      columns.put(literal, columns.containsKey(literal) ? List.of() : named);
    }
    for (BodyItem item : rule.rule().body()) {
      switch (item) {
        case BodyItem.Binding equal -> unite(equal.pattern(), equal.expression());
        case BodyItem.Comparison equal when equal.comparator() == BodyItem.Comparator.EQUAL ->
            unite(equal.left(), equal.right());
        case BodyItem.Literal call when !call.negated() && functions.containsKey(call.relation()) ->
            result(call, functions.get(call.relation()));
        case BodyItem.Comparison _ -> {}
        case BodyItem.Literal _ -> {}
        case BodyItem.Range _ -> {}
        case BodyItem.Element _ -> {}
      }
    }
  }

  /** Replaces wildcards by fresh variables, because a positive literal reads one specific row. */
  private List<Term> named(List<Term> terms) {
    List<Term> named = new ArrayList<>();
    for (Term term : terms) {
      named.add(
          switch (term) {
            case Term.Wildcard _ -> unnamed();
            case Term.Tuple tuple -> new Term.Tuple(named(tuple.elements()), tuple.span());
            default -> term;
          });
    }
    return named;
  }

  private Term unnamed() {
    return new Term.Variable("'" + hidden++, Span.NONE);
  }

  /**
   * The terms in the columns of one of the rule's literals.
   *
   * @throws UnprovenException if the same literal object occurs twice in the rule
   */
  List<Term> columns(BodyItem.Literal literal) throws UnprovenException {
    List<Term> found = columns.getOrDefault(literal, List.of());
    if (found.size() != literal.arguments().size()) {
      throw UnprovenException.literal("key", literal, "the literal appears twice");
    }
    return found;
  }

  private void result(BodyItem.Literal call, Function function) {
    List<Term> terms = columns.getOrDefault(call, List.of());
    int arguments = function.arguments().size();
    for (int i = arguments; i < terms.size(); i++) {
      Term result = new Term.Call(function.name(), terms.subList(0, arguments), call.span());
      unite(terms.get(i), terms.size() == arguments + 1 ? result : element(result, i - arguments));
    }
  }

  /** Records that two terms, which both have a value whenever the rule fires, are equal. */
  void unite(Term left, Term right) {
    merge(node(left), node(right));
  }

  /** Whether two terms are provably equal. Wildcards and aggregates never are. */
  boolean same(Term one, Term other) {
    return same(List.of(one), List.of(other));
  }

  /** Whether two lists of terms are provably equal element by element. */
  boolean same(List<Term> one, List<Term> other) {
    List<Integer> left = nodes(one);
    List<Integer> right = nodes(other);
    saturate();
    return classesOf(left).equals(classesOf(right));
  }

  /** Whether each term is one of the other terms, or can be computed from them. */
  boolean contained(List<Term> terms, List<Term> others) {
    List<Integer> wanted = nodes(terms);
    List<Integer> given = nodes(others);
    saturate();
    Set<Integer> known = new HashSet<>(classesOf(given));
    for (int before = -1; before < known.size(); ) {
      before = known.size();
      nodes.forEach((node, number) -> {
        if (!(node.symbol() instanceof Unknown) && known.containsAll(classesOf(node.operands()))) {
          known.add(classes.get(number));
        }
      });
    }
    return known.containsAll(classesOf(wanted));
  }

  private List<Integer> nodes(List<Term> terms) {
    return terms.stream().map(this::node).toList();
  }

  private int node(Term term) {
    return switch (term) {
      case Term.Variable variable -> node(new Unknown(variable.name()), List.of());
      case Term.Named named -> node(named.value(), List.of());
      case Term.Constant constant -> node(constant.value(), List.of());
      case Term.Wildcard _, Term.Aggregate _ -> node(unnamed());
      case Term.Tuple tuple -> tuple(nodes(tuple.elements()));
      case Term.Arithmetic both -> node(both.operator(), nodes(List.of(both.left(), both.right())));
      case Term.Extremum both ->
          node(both.max() ? "'max" : "'min", nodes(List.of(both.left(), both.right())));
      case Term.Call call -> node(call.function(), nodes(call.arguments()));
      case Term.Sugar sugar -> throw sugar.unchecked();
    };
  }

  private int node(Object symbol, List<Integer> operands) {
    return nodes.computeIfAbsent(
        new Node(symbol, operands),
        _ -> {
          classes.add(classes.size());
          return classes.getLast();
        });
  }

  /** Adds a tuple with its selectors, so that equal tuples have equal elements. */
  private int tuple(List<Integer> elements) {
    int tuple = node("'tuple", elements);
    for (int i = 0; i < elements.size(); i++) {
      merge(node(selector(i), List.of(tuple)), elements.get(i));
    }
    return tuple;
  }

  private List<Integer> classesOf(List<Integer> numbers) {
    return numbers.stream().map(classes::get).toList();
  }

  private void merge(int one, int other) {
    Collections.replaceAll(classes, classes.get(one), classes.get(other));
  }

  /** Merges the nodes that apply one symbol to equal operands, until there are no more. */
  private void saturate() {
    for (List<Integer> before = List.of(); !before.equals(classes); ) {
      before = List.copyOf(classes);
      Map<Node, Integer> first = new HashMap<>();
      nodes.forEach((node, number) -> {
        Integer twin =
            first.putIfAbsent(new Node(node.symbol(), classesOf(node.operands())), number);
        if (twin != null) {
          merge(number, twin);
        }
      });
    }
  }

  /** Applies a computation to the terms in the columns of a relation. */
  Term term(Computation computation, List<Term> columns) {
    return switch (computation) {
      case Computation.Input(int index) -> columns.get(index);
      case Computation.Constant(Value value) -> new Term.Constant(value, Span.NONE);
      case Computation.Tuple(var elements) -> new Term.Tuple(terms(elements, columns), Span.NONE);
      case Computation.Arithmetic(var operator, var left, var right) ->
          new Term.Arithmetic(operator, term(left, columns), term(right, columns), Span.NONE);
      case Computation.Call(String function, var arguments) ->
          new Term.Call(function, terms(arguments, columns), Span.NONE);
      case Computation.Element(var tuple, int index) -> element(term(tuple, columns), index);
    };
  }

  private static Term element(Term tuple, int index) {
    return new Term.Call(selector(index), List.of(tuple), Span.NONE);
  }

  /** The function that selects an element of a tuple. No program can write its name. */
  private static String selector(int index) {
    return "'" + index;
  }

  private List<Term> terms(List<Computation> computations, List<Term> columns) {
    return computations.stream().map(one -> term(one, columns)).toList();
  }
}
