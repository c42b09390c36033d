package dev.dedalus.semantics;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Terms as trees: what they are made of, and the same tree with other leaves. */
public final class TermTree {
  private TermTree() {}

  /** The terms right below. */
  public static List<Term> children(Term term) {
    return switch (term) {
      case Term.Tuple tuple -> tuple.elements();
      case Term.Arithmetic arithmetic -> List.of(arithmetic.left(), arithmetic.right());
      case Term.Extremum extremum -> List.of(extremum.left(), extremum.right());
      case Term.Call call -> call.arguments();
      case Term.Sugar sugar -> sugar.operands();
      case Term.Aggregate aggregate -> {
        List<Term> children = new ArrayList<>(aggregate.arguments());
        children.addAll(aggregate.keys());
        yield children;
      }
      case Term.Variable ignored -> List.of();
      case Term.Named ignored -> List.of();
      case Term.Wildcard ignored -> List.of();
      case Term.Constant ignored -> List.of();
    };
  }

  /** All terms in terms, themselves included, each before what it is made of. */
  public static List<Term> all(Collection<? extends Term> roots) {
    List<Term> all = new ArrayList<>();
    Deque<Term> open = new ArrayDeque<>(roots);
    while (!open.isEmpty()) {
      Term term = open.pop();
      all.add(term);
      for (Term child : children(term).reversed()) {
        open.push(child);
      }
    }
    return all;
  }

  /** The variables in terms, each with one occurrence. */
  public static SequencedMap<String, Term.Variable> variables(Collection<? extends Term> roots) {
    SequencedMap<String, Term.Variable> variables = new LinkedHashMap<>();
    for (Term term : all(roots)) {
      if (term instanceof Term.Variable variable) {
        variables.putIfAbsent(variable.name(), variable);
      }
    }
    return variables;
  }

  /**
   * The variables that a term binds as a pattern: those in it and its tuples, not in expressions.
   */
  public static List<Term.Variable> binds(Term pattern) {
    List<Term.Variable> bound = new ArrayList<>();
    Deque<Term> open = new ArrayDeque<>(List.of(pattern));
    while (!open.isEmpty()) {
      Term term = open.pop();
      if (term instanceof Term.Variable variable) {
        bound.add(variable);
      } else if (term instanceof Term.Tuple tuple) {
        tuple.elements().reversed().forEach(open::push);
      }
    }
    return bound;
  }

  /** Whether a term is an expression, which needs its operands' values and binds no variable. */
  public static boolean isComputed(Term term) {
    return switch (term) {
      case Term.Arithmetic _, Term.Extremum _, Term.Call _ -> true;
      case Term.Variable _,
          Term.Named _,
          Term.Constant _,
          Term.Wildcard _,
          Term.Tuple _,
          Term.Sugar _,
          Term.Aggregate _ ->
          false;
    };
  }

  /** The outermost expressions in a pattern: what needs values before it can match. */
  public static List<Term> computed(Term pattern) {
    List<Term> computed = new ArrayList<>();
    Deque<Term> open = new ArrayDeque<>(List.of(pattern));
    while (!open.isEmpty()) {
      Term term = open.pop();
      if (term instanceof Term.Tuple tuple) {
        tuple.elements().reversed().forEach(open::push);
      } else if (isComputed(term)) {
        computed.add(term);
      }
    }
    return computed;
  }

  /** The columns of a body item, its rows included, or both sides. */
  public static List<Term> of(BodyItem item) {
    return switch (item) {
      case BodyItem.Literal literal -> {
        List<Term> terms = new ArrayList<>(literal.arguments());
        terms.addAll(literal.rows());
        yield terms;
      }
      case BodyItem.Comparison test -> List.of(test.left(), test.right());
      case BodyItem.Binding binding -> List.of(binding.pattern(), binding.expression());
      case BodyItem.Range range -> List.of(range.variable(), range.low(), range.high());
      case BodyItem.Element element -> List.of(element.pattern(), element.set());
    };
  }

  /** The location, columns and rows of a head. */
  public static List<Term> of(Rule.Head head) {
    List<Term> terms = new ArrayList<>(head.location().stream().toList());
    terms.addAll(head.arguments());
    terms.addAll(head.rows());
    return terms;
  }

  /** The outermost terms of some items. */
  public static List<Term> of(List<BodyItem> body) {
    return body.stream().flatMap(item -> of(item).stream()).toList();
  }

  /** The outermost terms of a rule, those of its body first. */
  public static List<Term> of(Rule rule) {
    return Stream.concat(of(rule.body()).stream(), of(rule.head()).stream()).toList();
  }

  /** The same rule with other leaves (variables, constants, wildcards). */
  public static Rule map(Rule rule, UnaryOperator<Term> leaf) {
    return replace(rule, term -> map(term, leaf));
  }

  /** The same item with other leaves. */
  public static BodyItem map(BodyItem item, UnaryOperator<Term> leaf) {
    return replace(item, term -> map(term, leaf));
  }

  /** The same terms with other leaves. */
  public static List<Term> map(List<Term> terms, UnaryOperator<Term> leaf) {
    return replace(terms, term -> map(term, leaf));
  }

  /** The same term with other leaves; as deep a recursion as the parser lets terms nest. */
  public static Term map(Term term, UnaryOperator<Term> leaf) {
    return switch (term) {
      case Term.Variable _, Term.Named _, Term.Wildcard _, Term.Constant _ -> leaf.apply(term);
      case Term.Tuple _,
          Term.Arithmetic _,
          Term.Extremum _,
          Term.Call _,
          Term.Aggregate _,
          Term.Sugar _ ->
          replaceChildren(term, child -> map(child, leaf));
    };
  }

  /** The same rule with other outermost terms. */
  public static Rule replace(Rule rule, UnaryOperator<Term> by) {
    Rule.Head head = rule.head();
    Rule.Head replaced =
        new Rule.Head(
            head.relation(),
            head.location().map(by),
            replace(head.arguments(), by),
            replace(head.rows(), by),
            head.span());
    List<BodyItem> body = new ArrayList<>();
    rule.body().forEach(item -> body.add(replace(item, by)));
    return new Rule(rule.kind(), replaced, body, rule.span());
  }

  /** The same item with other outermost terms. */
  public static BodyItem replace(BodyItem item, UnaryOperator<Term> by) {
    return switch (item) {
      case BodyItem.Literal(var negated, var fresh, var relation, var terms, var rows, var span) ->
          new BodyItem.Literal(
              negated, fresh, relation, replace(terms, by), replace(rows, by), span);
      case BodyItem.Comparison(var comparator, var left, var right, var span) ->
          new BodyItem.Comparison(comparator, by.apply(left), by.apply(right), span);
      case BodyItem.Binding(var pattern, var expression, var span) ->
          new BodyItem.Binding(by.apply(pattern), by.apply(expression), span);
      case BodyItem.Range(var variable, var low, var high, var span) ->
          new BodyItem.Range(by.apply(variable), by.apply(low), by.apply(high), span);
      case BodyItem.Element(var pattern, var set, var span) ->
          new BodyItem.Element(by.apply(pattern), by.apply(set), span);
    };
  }

  private static List<Term> replace(List<Term> terms, UnaryOperator<Term> by) {
    return terms.stream().map(by).toList();
  }

  /** The same term with other terms right below it. */
  public static Term replaceChildren(Term term, UnaryOperator<Term> by) {
    return switch (term) {
      case Term.Tuple(var elements, var span) -> new Term.Tuple(replace(elements, by), span);
      case Term.Arithmetic(var operator, var left, var right, var span) ->
          new Term.Arithmetic(operator, by.apply(left), by.apply(right), span);
      case Term.Extremum(var max, var left, var right, var span) ->
          new Term.Extremum(max, by.apply(left), by.apply(right), span);
      case Term.Call(var function, var arguments, var span) ->
          new Term.Call(function, replace(arguments, by), span);
      case Term.Sugar(var kind, var names, var operands, var span) ->
          new Term.Sugar(kind, names, replace(operands, by), span);
      case Term.Aggregate(var kind, var arguments, var keys, var span) ->
          new Term.Aggregate(kind, replace(arguments, by), replace(keys, by), span);
      case Term.Variable _, Term.Named _, Term.Wildcard _, Term.Constant _ -> term;
    };
  }
}
