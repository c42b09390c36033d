package dev.dedalus.semantics.work;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Warns of quadratic joins, and of ranges whose size a client chooses. */
public final class WorkWarnings {

  // These limits keep the analysis of the largest programs fast. They can only hide warnings.
  private static final int PASSES_MAX = 8;
  private static final int ITEMS_MAX = 24;

  private final Map<String, Shape> shapes = new HashMap<>();
  private final Component component;
  private final Loops.Context context;
  private final List<Rule> rules;

  private WorkWarnings(
      CheckedProgram program, Component component, Optional<ReplicatedService> service) {
    this.component = component;
    this.context = new Loops.Context(program, service, shapes);
    for (Request request : program.requests()) {
      if (request.component().equals(component.name())) {
        shapes.put(
            request.relation(), Shape.ofRequest(request, program.global(request.relation())));
      }
    }
    this.rules =
        component.rules().stream()
            .filter(rule -> !rule.implied())
            .map(CheckedRule::shown)
            .filter(rule -> rule.body().size() <= ITEMS_MAX && !isOfLibrary(rule))
            .toList();
  }

  /** Returns the warnings about a service, in which every written table can grow. */
  public static List<Diagnostic> of(ReplicatedService service) {
    WorkWarnings search =
        new WorkWarnings(service.typed(), service.component(), Optional.of(service));
    service.rules().stream()
        .filter(rule -> rule.effect() == ReplicatedService.Effect.WRITE)
        .flatMap(rule -> service.table(rule.head()).stream())
        .forEach(
            table -> search.shapes.put(table.name(), Shape.ofTable(table.columns(), table.key())));
    // The rules that combine updates join one value for each column and key, or the request fails.
    return search.find().stream()
        .filter(warning ->
            service.tables().stream().noneMatch(table -> table.span().hasSameStart(warning.span())))
        .toList();
  }

  /** Returns the warnings about the components of a protocol that receive requests. */
  public static List<Diagnostic> of(CheckedProgram program) {
    List<Diagnostic> warnings = new ArrayList<>();
    for (String name : program.requests().stream().map(Request::component).distinct().toList()) {
      WorkWarnings search = new WorkWarnings(program, program.component(name), Optional.empty());
      search.addTablesOfRequests();
      warnings.addAll(search.find());
    }
    return warnings;
  }

  private static boolean isOfLibrary(Rule rule) {
    return rule.span().included().filter(file -> file.name().startsWith("library:")).isPresent();
  }

  /**
   * Most tables of a protocol hold a row for each peer or each request in flight, so only those
   * count as growing that requests fill and no {@code until} empties.
   */
  private void addTablesOfRequests() {
    Set<String> filled =
        rules.stream()
            .filter(rule ->
                rule.literals().stream()
                    .anyMatch(one -> !one.negated() && shapes.containsKey(one.relation())))
            .map(rule -> rule.head().relation())
            .collect(Collectors.toSet());
    for (Declaration.Table declared :
        context.program().source().statements(component.name(), Declaration.Table.class)) {
      Relation table = component.relations().get(declared.name());
      if (table != null && declared.until().isEmpty() && filled.contains(table.name())) {
        List<Integer> key =
            table
                .table()
                .flatMap(Relation.Table::register)
                .map(Relation.Register::key)
                .orElseGet(() -> IntStream.range(0, table.arity()).boxed().toList());
        shapes.put(table.name(), Shape.ofTable(table.columns(), key));
      }
    }
  }

  private List<Diagnostic> find() {
    List<Diagnostic> warnings = new ArrayList<>();
    Map<String, Shape> before = Map.of();
    for (int pass = 0; pass < PASSES_MAX && !shapes.equals(before); pass++) {
      before = new HashMap<>(shapes);
      warnings.clear();
      for (Rule rule : rules) {
        Loops loops = new Loops(rule, context);
        FieldFlow flow = new FieldFlow(rule, shapes);
        loops.product().map(WorkWarnings::quadratic).ifPresent(warnings::add);
        for (BodyItem.Range range : loops.ranges()) {
          flow.widening(range).ifPresent(field -> warnings.add(unbounded(range, field)));
        }
        Relation head = component.relations().get(rule.head().relation());
        if (rule.kind() == Rule.Kind.NOW && head != null && head.table().isEmpty()) {
          shapes.merge(head.name(), loops.head(flow), Shape::union);
        }
      }
    }
    return warnings;
  }

  private static Diagnostic quadratic(Loops.Product product) {
    return new Diagnostic(
        DiagnosticCode.QUADRATIC_JOIN,
        product.inner().span(),
        "this join is quadratic: it can visit every %s for each %s"
            .formatted(member(product.inner()), member(product.outer())),
        Optional.of(
            product.inner() instanceof BodyItem.Element
                ? "derive a relation from the set in a rule of its own, and join that relation by its columns"
                : "look the rows up by their key, or group them with an aggregate such as `count` or `min`"),
        List.of());
  }

  private static String member(BodyItem loop) {
    return switch (loop) {
      case BodyItem.Literal literal -> "row of `" + literal.relation() + "`";
      case BodyItem.Element(_, Term.Variable set, _) -> "element of `" + set.name() + "`";
      default -> "element of a set";
    };
  }

  private static Diagnostic unbounded(BodyItem.Range range, FieldSum.Field field) {
    return new Diagnostic(
        DiagnosticCode.UNBOUNDED_RANGE,
        range.span(),
        "a client can make this range arbitrarily large, because field `%s` of `%s` has no bounds"
            .formatted(field.name(), field.request()),
        Optional.of(
            "declare bounds in the request, such as `%s: int in 0..1000`".formatted(field.name())),
        List.of());
  }
}
