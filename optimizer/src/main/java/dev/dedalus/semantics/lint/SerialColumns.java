package dev.dedalus.semantics.lint;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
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
 * Finds the columns that hold request ids or counted numbers, such as slots, which never run out.
 */
public final class SerialColumns {
  /** Bounds the time for long chains of rules. What is not reached by then is not serial. */
  private static final int PASSES_MAX = 32;

  private final CheckedProgram program;
  private final Map<String, Set<Place>> serial = new HashMap<>();

  /** A column, followed by the positions in nested tuples. */
  private record Place(List<Integer> positions) {
    static final Place WHOLE = new Place(List.of());

    Place under(int position) {
      return new Place(Stream.concat(Stream.of(position), positions.stream()).toList());
    }

    Stream<Place> inside(int position) {
      return !positions.isEmpty() && positions.getFirst() == position
          ? Stream.of(new Place(positions.subList(1, positions.size())))
          : Stream.empty();
    }
  }

  public SerialColumns(CheckedProgram program) {
    this.program = program;
  }

  /** Whether one of these columns of a relation contains a serial number. */
  public boolean isAnyOf(Component component, String relation, List<Integer> columns) {
    if (serial.isEmpty()) {
      analyze();
    }
    return places(component, relation).stream()
        .anyMatch(place -> columns.contains(place.positions().getFirst()));
  }

  private void analyze() {
    for (Request request : program.requests()) {
      int id =
          program.global(request.relation()).columns().stream()
              .map(Relation.Column::name)
              .toList()
              .indexOf("id");
      if (id >= 0) {
        serial.put(request.relation(), new HashSet<>(Set.of(Place.WHOLE.under(id))));
      }
    }
    boolean grown = true;
    for (int pass = 0; grown && pass < PASSES_MAX; pass++) {
      grown = false;
      for (Component component : program.components()) {
        for (CheckedRule rule : component.rules()) {
          grown |= propagate(component, rule.rule());
        }
      }
    }
  }

  private boolean propagate(Component component, Rule rule) {
    Map<String, Set<Place>> variables = new HashMap<>();
    for (BodyItem item : rule.body()) {
      if (item instanceof BodyItem.Literal literal && !literal.negated()) {
        bindRow(literal.arguments(), places(component, literal.relation()), variables);
      } else if (item instanceof BodyItem.Binding(Term pattern, Term value, _)) {
        bind(pattern, of(value, variables), variables);
      }
    }
    return places(component, rule.head().relation())
        .addAll(ofRow(rule.head().arguments(), variables));
  }

  private Set<Place> places(Component component, String relation) {
    String name =
        program.globals().containsKey(relation) ? relation : component.name() + "." + relation;
    return serial.computeIfAbsent(name, _ -> new HashSet<>());
  }

  private static void bindRow(
      List<Term> row, Set<Place> places, Map<String, Set<Place>> variables) {
    IntStream.range(0, row.size())
        .forEach(i ->
            bind(
                row.get(i),
                places.stream().flatMap(place -> place.inside(i)).collect(Collectors.toSet()),
                variables));
  }

  private static void bind(Term pattern, Set<Place> places, Map<String, Set<Place>> variables) {
    if (pattern instanceof Term.Variable(String name, _)) {
      variables.computeIfAbsent(name, _ -> new HashSet<>()).addAll(places);
    } else if (pattern instanceof Term.Tuple(List<Term> elements, _)) {
      bindRow(elements, places, variables);
    }
  }

  private static Set<Place> ofRow(List<Term> row, Map<String, Set<Place>> variables) {
    return IntStream.range(0, row.size())
        .boxed()
        .flatMap(i -> of(row.get(i), variables).stream().map(place -> place.under(i)))
        .collect(Collectors.toSet());
  }

  private static Set<Place> of(Term term, Map<String, Set<Place>> variables) {
    return switch (term) {
      case Term.Variable(String name, _) -> Set.copyOf(variables.getOrDefault(name, Set.of()));
      case Term.Tuple(List<Term> elements, _) -> ofRow(elements, variables);
      case Term.Arithmetic sum when sum.operator() == Term.Operator.ADD -> Set.of(Place.WHOLE);
      case Term.Aggregate(var kind, var arguments, _, _) ->
          switch (kind) {
            case MIN, MAX, CHOOSE -> of(arguments.getFirst(), variables);
            default -> Set.of();
          };
      default -> Set.of();
    };
  }
}
