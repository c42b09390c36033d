package dev.dedalus.semantics.lint;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Follows the client, the number and the fields of requests through rules and tables. */
final class RequestFlow extends ColumnFlow<RequestFlow.Mark> {
  sealed interface Mark {}

  /** A part of a request. */
  enum Part implements Mark {
    /** The client, until a table stores it. */
    CLIENT,
    /** The {@code id} or the {@code low}. */
    NUMBER,
    FIELD
  }

  /**
   * A client that was read from a table.
   *
   * @param span the declaration of the table, or else the rule that retains its rows
   */
  record Stored(String component, String table, Span span) implements Mark {}

  /** By component, and then by relation. */
  private final Map<String, Map<String, Stored>> tables = new HashMap<>();

  private RequestFlow(CheckedProgram program) {
    super(program);
  }

  /** Analyzes a program, unless it stores no client. */
  static Optional<RequestFlow> of(CheckedProgram program) {
    RequestFlow flow = new RequestFlow(program);
    program.components().forEach(flow::findTables);
    if (flow.tables.values().stream().allMatch(Map::isEmpty)) {
      return Optional.empty();
    }
    program.requests().forEach(flow::markParts);
    flow.propagate();
    return Optional.of(flow);
  }

  private void findTables(Component component) {
    Map<String, Stored> found = new HashMap<>();
    for (CheckedRule checked : component.rules()) {
      Rule.Head head = checked.shown().head();
      Relation relation = component.relations().get(head.relation());
      if (relation != null
          && checked.rule().kind() == Rule.Kind.NEXT
          && GeneratedNames.isWritten(head.relation())
          && checked.shown().literals().stream()
              .anyMatch(read -> !read.negated() && read.relation().equals(head.relation()))
          && relation.columns().stream().anyMatch(column -> hasClient(column.type()))) {
        // The rules that declarations imply come last.
        found.put(head.relation(), new Stored(component.name(), head.relation(), head.span()));
      }
    }
    tables.put(component.name(), found);
  }

  private static boolean hasClient(Type type) {
    return type == Type.Basic.CLIENT
        || (type instanceof Type.Tuple(List<Type> elements)
            && elements.stream().anyMatch(RequestFlow::hasClient));
  }

  private void markParts(Request request) {
    List<Relation.Column> columns = program.global(request.relation()).columns();
    mark(request.relation(), 0, Part.CLIENT);
    for (int i = 1; i < columns.size(); i++) {
      boolean isNumber = Request.AUTOMATIC_COLUMNS.contains(columns.get(i).name());
      mark(request.relation(), i, isNumber ? Part.NUMBER : Part.FIELD);
    }
  }

  /** Returns the mark of a relation's clients, if it retains them. */
  Optional<Stored> table(Component component, String relation) {
    return Optional.ofNullable(tables.getOrDefault(component.name(), Map.of()).get(relation));
  }

  /** Whether a table also stores this part of a request. */
  boolean has(Stored stored, Part part) {
    return written(program.component(stored.component()), stored.table()).stream()
        .anyMatch(place -> place.mark() == part);
  }

  @Override
  Set<Place<Mark>> read(Component component, String relation) {
    if (relation.endsWith(GeneratedNames.ROWS)) {
      // The rows of messages are not followed, so any column may be a number.
      return IntStream.range(0, program.relation(component, relation).orElseThrow().arity())
          .mapToObj(column -> new Place<Mark>(List.of(column), Part.NUMBER))
          .collect(Collectors.toSet());
    }
    Set<Place<Mark>> places = written(component, relation);
    return table(component, relation)
        .map(stored ->
            places.stream()
                .map(place ->
                    isClient(place.mark()) ? new Place<Mark>(place.positions(), stored) : place)
                .collect(Collectors.toSet()))
        .orElse(places);
  }

  @Override
  Set<Mark> computed(Term expression, Set<Mark> operands) {
    return operands.stream().filter(mark -> !isClient(mark)).collect(Collectors.toSet());
  }

  private static boolean isClient(Mark mark) {
    return mark == Part.CLIENT || mark instanceof Stored;
  }
}
