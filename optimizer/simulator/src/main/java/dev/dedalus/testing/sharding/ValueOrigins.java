package dev.dedalus.testing.sharding;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the request fields whose values each column can hold, by following copies through rules,
 * channels, tuples and sets. Constants and node addresses have no origin.
 */
final class ValueOrigins {
  private static final Origin GENERATED = new Origin(Kind.GENERATED, "");

  private final CheckedProgram program;
  private final Set<String> counters;
  private final Map<String, Shape> rows = new HashMap<>();

  enum Kind {
    /** The field after {@code sharded by}. */
    KEY,
    /** Any other field that a client chooses. */
    FIELD,
    /** The client, {@code id} or {@code low}. */
    SESSION,
    /** The result of a computation, or a value that the analysis cannot follow. */
    GENERATED
  }

  /** The field of a generated value is empty, or names the counter that it was computed from. */
  record Origin(Kind kind, String field) {}

  /** An origin of the part of a value that the tuple indexes in {@code path} select. */
  record Leaf(List<Integer> path, Origin origin) {}

  /** The origins of all parts of a value. A row is a tuple, and a set is any of its elements. */
  record Shape(Set<Leaf> leaves) {
    static final Shape NONE = new Shape(Set.of());

    static Shape of(Origin origin) {
      return new Shape(Set.of(new Leaf(List.of(), origin)));
    }

    static Shape tuple(List<Shape> elements) {
      Set<Leaf> all = new LinkedHashSet<>();
      for (int index = 0; index < elements.size(); index++) {
        for (Leaf leaf : elements.get(index).leaves) {
          all.add(
              new Leaf(Stream.concat(Stream.of(index), leaf.path.stream()).toList(), leaf.origin));
        }
      }
      return new Shape(all);
    }

    Shape element(int index) {
      Set<Leaf> selected = new LinkedHashSet<>();
      for (Leaf leaf : leaves) {
        if (leaf.path.isEmpty()) {
          selected.add(leaf);
        } else if (leaf.path.getFirst() == index) {
          selected.add(new Leaf(leaf.path.subList(1, leaf.path.size()), leaf.origin));
        }
      }
      return new Shape(selected);
    }

    Shape union(Shape other) {
      Set<Leaf> all = new LinkedHashSet<>(leaves);
      all.addAll(other.leaves);
      return new Shape(all);
    }

    /** Returns the number of tuple elements up to the last one with an origin of its own. */
    int width() {
      return leaves.stream()
          .mapToInt(leaf -> leaf.path.isEmpty() ? 0 : leaf.path.getFirst() + 1)
          .max()
          .orElse(0);
    }

    private Stream<Leaf> generated() {
      return leaves.stream().filter(leaf -> leaf.origin.kind == Kind.GENERATED);
    }

    boolean has(Kind kind) {
      return leaves.stream().anyMatch(leaf -> leaf.origin.kind == kind);
    }

    boolean isKey() {
      return isChosenByClients() && !has(Kind.FIELD);
    }

    boolean isChosenByClients() {
      return !leaves.isEmpty() && !has(Kind.SESSION) && !has(Kind.GENERATED);
    }
  }

  /**
   * Runs the analysis. It ends because origins only accumulate, and types have a finite depth.
   *
   * @param counters the tables whose generated numbers are traced
   */
  ValueOrigins(CheckedProgram program, Set<String> counters) {
    this.counters = counters;
    this.program = program;
    program.requests().forEach(request -> rows.put(request.relation(), fields(request.relation())));
    boolean grown = true;
    while (grown) {
      grown = false;
      for (Component component : program.components()) {
        for (CheckedRule rule : component.rules()) {
          grown |= !DeadRules.isDead(program, rule.rule()) && follow(component, rule.rule());
        }
      }
    }
  }

  private Shape fields(String request) {
    List<Shape> fields = new ArrayList<>();
    int key = program.sharding().requestKey(request).orElse(-1);
    for (Relation.Column column : program.global(request).columns()) {
      boolean automatic = fields.isEmpty() || Request.AUTOMATIC_COLUMNS.contains(column.name());
      Kind chosen = fields.size() == key ? Kind.KEY : Kind.FIELD;
      fields.add(Shape.of(new Origin(automatic ? Kind.SESSION : chosen, column.name())));
    }
    return Shape.tuple(fields);
  }

  private boolean follow(Component component, Rule rule) {
    Rule.Head head = rule.head();
    Shape before = row(component, head.relation());
    Shape after =
        before.union(
            of(new Term.Tuple(head.arguments(), head.span()), variables(component, rule.body())));
    if (counters.contains(head.relation())) {
      Origin counter = new Origin(Kind.GENERATED, head.relation());
      after =
          after.union(
              new Shape(
                  new LinkedHashSet<>(
                      after.generated().map(leaf -> new Leaf(leaf.path, counter)).toList())));
    }
    rows.put(qualified(component, head.relation()), after);
    return !after.equals(before);
  }

  private String qualified(Component component, String relation) {
    return component.relations().containsKey(relation) || !program.globals().containsKey(relation)
        ? component.name() + "." + relation
        : relation;
  }

  Shape row(Component component, String relation) {
    return relation.equals(Relation.CLOCK) || program.functions().containsKey(relation)
        ? Shape.of(GENERATED)
        : rows.getOrDefault(qualified(component, relation), Shape.NONE);
  }

  /** Returns the origins of those variables of a body that have any. */
  Map<String, Shape> variables(Component component, List<BodyItem> body) {
    Map<String, Shape> bound = new HashMap<>();
    int before = -1;
    while (bound.size() > before) {
      before = bound.size();
      for (BodyItem item : body) {
        switch (item) {
          case BodyItem.Literal literal -> bindRow(component, literal, body, bound);
          case BodyItem.Binding(Term left, Term right, _) -> equate(left, right, bound);
          case BodyItem.Element(Term pattern, Term set, _) -> bind(pattern, of(set, bound), bound);
          case BodyItem.Range range -> bind(range.variable(), Shape.of(GENERATED), bound);
          case BodyItem.Comparison(var comparator, Term left, Term right, _) -> {
            if (comparator == BodyItem.Comparator.EQUAL) {
              equate(left, right, bound);
            }
          }
        }
      }
    }
    return bound;
  }

  private void bindRow(
      Component component,
      BodyItem.Literal literal,
      List<BodyItem> body,
      Map<String, Shape> bound) {
    if (!literal.negated()) {
      bind(
          new Term.Tuple(literal.arguments(), literal.span()),
          matched(component, literal, body),
          bound);
    }
  }

  /**
   * Returns the origins of the rows that a literal matches. A constant may select the commands of
   * one kind, so a column that holds the key in only some rows then has an unknown origin.
   */
  Shape matched(Component component, BodyItem.Literal literal, List<BodyItem> body) {
    Shape row = row(component, literal.relation());
    if (!row.has(Kind.KEY) || !selectsByConstant(literal, body)) {
      return row;
    }
    Set<Leaf> leaves = new LinkedHashSet<>(row.leaves);
    for (Leaf key : row.leaves) {
      if (key.origin.kind == Kind.KEY
          && row.leaves.stream()
              .anyMatch(other -> other.origin.kind == Kind.FIELD && other.path.equals(key.path))) {
        leaves.add(new Leaf(key.path, GENERATED));
      }
    }
    return new Shape(leaves);
  }

  private static boolean selectsByConstant(BodyItem.Literal literal, List<BodyItem> body) {
    Set<String> own = TermTree.variables(literal.arguments()).keySet();
    return Stream.concat(
            Stream.of(literal), body.stream().filter(item -> !(item instanceof BodyItem.Literal)))
        .map(TermTree::of)
        .filter(terms -> !Collections.disjoint(own, TermTree.variables(terms).keySet()))
        .flatMap(List::stream)
        .anyMatch(ValueOrigins::hasConstant);
  }

  private static boolean hasConstant(Term pattern) {
    return pattern instanceof Term.Tuple tuple
        ? tuple.elements().stream().anyMatch(ValueOrigins::hasConstant)
        : pattern instanceof Term.Constant || pattern instanceof Term.Named;
  }

  private static void equate(Term left, Term right, Map<String, Shape> bound) {
    bind(left, of(right, bound), bound);
    bind(right, of(left, bound), bound);
  }

  /** Any one occurrence of a variable covers all its values. The key is the most precise one. */
  private static void bind(Term pattern, Shape shape, Map<String, Shape> bound) {
    if (pattern instanceof Term.Variable variable && !shape.leaves.isEmpty()) {
      bound.merge(
          variable.name(),
          shape,
          (first, next) -> next.isKey() && next.width() == 0 ? next : first);
    } else if (pattern instanceof Term.Tuple(List<Term> elements, _)) {
      for (int index = 0; index < elements.size(); index++) {
        bind(elements.get(index), shape.element(index), bound);
      }
    }
  }

  /** Returns the origins of a term. */
  static Shape of(Term term, Map<String, Shape> bound) {
    return switch (term) {
      case Term.Variable variable -> bound.getOrDefault(variable.name(), Shape.NONE);
      case Term.Constant _, Term.Named _, Term.Wildcard _ -> Shape.NONE;
      case Term.Tuple tuple ->
          Shape.tuple(tuple.elements().stream().map(each -> of(each, bound)).toList());
      case Term.Extremum either -> of(either.left(), bound).union(of(either.right(), bound));
      case Term.Aggregate aggregate ->
          switch (aggregate.kind()) {
            case MIN, MAX, CHOOSE, COLLECT -> of(aggregate.arguments().getFirst(), bound);
            case COUNT, SUM, INDEX -> Shape.of(GENERATED);
          };
      case Term.Arithmetic(_, Term left, Term right, _) ->
          of(left, bound)
              .union(of(right, bound))
              .generated()
              .map(leaf -> Shape.of(leaf.origin))
              .reduce(Shape.of(GENERATED), Shape::union);
      case Term.Call(String function, List<Term> arguments, _)
          when function.equals("self::set_with") ->
          of(arguments.getFirst(), bound).union(of(arguments.getLast(), bound));
      case Term.Call _ -> Shape.of(GENERATED);
      case Term.Sugar sugar -> throw sugar.unchecked();
    };
  }
}
