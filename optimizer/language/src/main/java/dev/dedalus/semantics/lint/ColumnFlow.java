package dev.dedalus.semantics.lint;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A taint analysis. It marks values, and follows them through the rules of all components.
 *
 * @param <M> the marks
 */
abstract class ColumnFlow<M> {
  /** Bounds the time for long chains of rules. What is not reached by then has no mark. */
  private static final int PASSES_MAX = 32;

  final CheckedProgram program;
  private final Map<String, Set<Place<M>>> written = new HashMap<>();

  /**
   * A mark within a row or a value.
   *
   * @param positions the column of a row, followed by the positions in nested tuples
   */
  record Place<M>(List<Integer> positions, M mark) {
    Place<M> under(int position) {
      return new Place<>(Stream.concat(Stream.of(position), positions.stream()).toList(), mark);
    }

    Stream<Place<M>> inside(int position) {
      return positions.isEmpty()
          ? Stream.of(this)
          : positions.getFirst() == position
              ? Stream.of(new Place<>(positions.subList(1, positions.size()), mark))
              : Stream.empty();
    }
  }

  ColumnFlow(CheckedProgram program) {
    this.program = program;
  }

  /** Returns the marks of an expression that does not just copy a value, given its operands'. */
  abstract Set<M> computed(Term expression, Set<M> operands);

  /** Returns the marks that a rule sees in the rows of a relation. */
  Set<Place<M>> read(Component component, String relation) {
    return written(component, relation);
  }

  /** Returns the marks that rules and {@link #mark} have given to the rows of a relation. */
  final Set<Place<M>> written(Component component, String relation) {
    return written(
        program.globals().containsKey(relation) ? relation : component.name() + "." + relation);
  }

  private Set<Place<M>> written(String qualifiedName) {
    return written.computeIfAbsent(qualifiedName, _ -> new HashSet<>());
  }

  /** Marks a column of a request. */
  final void mark(String request, int column, M mark) {
    written(request).add(new Place<>(List.of(column), mark));
  }

  final void propagate() {
    boolean grown = true;
    for (int pass = 0; grown && pass < PASSES_MAX; pass++) {
      grown = false;
      for (Component component : program.components()) {
        for (CheckedRule checked : component.rules()) {
          Rule rule = checked.rule();
          Set<Place<M>> row = ofRow(rule.head().arguments(), variables(component, rule));
          grown |= written(component, rule.head().relation()).addAll(row);
        }
      }
    }
  }

  /** Returns the marks within each variable that a rule binds. */
  final Map<String, Set<Place<M>>> variables(Component component, Rule rule) {
    Map<String, Set<Place<M>>> variables = new HashMap<>();
    for (BodyItem.Literal literal : rule.literals()) {
      if (!literal.negated()) {
        bindRow(literal.arguments(), read(component, literal.relation()), variables);
      }
    }
    for (BodyItem item : rule.body()) {
      switch (item) {
        case BodyItem.Binding(Term pattern, Term value, _) ->
            bind(pattern, of(value, variables), variables);
        case BodyItem.Element(Term pattern, Term set, _) ->
            bind(pattern, of(set, variables), variables);
        case BodyItem.Literal call when program.relation(component, call.relation()).isEmpty() -> {
          Set<Place<M>> results =
              of(new Term.Call(call.relation(), call.arguments(), call.span()), variables);
          call.arguments().stream()
              .filter(argument -> of(argument, variables).isEmpty())
              .forEach(argument -> bind(argument, results, variables));
        }
        default -> {}
      }
    }
    return variables;
  }

  /** Adds the marks of a row to the variables of a literal. */
  final void bindRow(List<Term> row, Set<Place<M>> places, Map<String, Set<Place<M>>> variables) {
    IntStream.range(0, row.size())
        .forEach(i ->
            bind(
                row.get(i),
                places.stream().flatMap(place -> place.inside(i)).collect(Collectors.toSet()),
                variables));
  }

  private void bind(Term pattern, Set<Place<M>> places, Map<String, Set<Place<M>>> variables) {
    if (pattern instanceof Term.Variable(String name, _)) {
      variables.computeIfAbsent(name, _ -> new HashSet<>()).addAll(places);
    } else if (pattern instanceof Term.Tuple(List<Term> elements, _)) {
      bindRow(elements, places, variables);
    }
  }

  private Set<Place<M>> ofRow(List<Term> row, Map<String, Set<Place<M>>> variables) {
    return IntStream.range(0, row.size())
        .boxed()
        .flatMap(i -> of(row.get(i), variables).stream().map(place -> place.under(i)))
        .collect(Collectors.toSet());
  }

  private Set<Place<M>> of(Term term, Map<String, Set<Place<M>>> variables) {
    return switch (term) {
      case Term.Variable(String name, _) -> Set.copyOf(variables.getOrDefault(name, Set.of()));
      case Term.Tuple(List<Term> elements, _) -> ofRow(elements, variables);
      case Term.Aggregate aggregate when selectsValue(aggregate) ->
          of(aggregate.arguments().getFirst(), variables);
      default -> {
        Set<M> operands =
            TermTree.children(term).stream()
                .flatMap(operand -> of(operand, variables).stream())
                .map(Place::mark)
                .collect(Collectors.toSet());
        yield computed(term, operands).stream()
            .map(mark -> new Place<>(List.<Integer>of(), mark))
            .collect(Collectors.toSet());
      }
    };
  }

  private static boolean selectsValue(Term.Aggregate aggregate) {
    return switch (aggregate.kind()) {
      case MIN, MAX, CHOOSE -> true;
      case COUNT, SUM, COLLECT, INDEX -> false;
    };
  }
}
