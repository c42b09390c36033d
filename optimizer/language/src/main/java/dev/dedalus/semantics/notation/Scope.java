package dev.dedalus.semantics.notation;

import dev.dedalus.semantics.BodyFlow;
import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.ImplicitFunctions;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TypeName;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The declarations that the rules of one component, or of one test, can refer to. */
final class Scope {
  private static final int DIAGNOSTICS_MAX = 1_000;

  final DeclaredTypes types;

  /** The names of the parameters and constants. */
  final Set<String> constants;

  final BodyFlow flow;

  private final Map<String, Declared> relations = new HashMap<>();
  private final Map<String, Integer> functions;
  private final Optional<Scope> outer;
  private final Set<String> derived = new HashSet<>();
  private final List<Diagnostic> diagnostics;

  /**
   * The columns of a relation.
   *
   * @param implicit the number of leading columns that the positional form omits
   */
  record Declared(
      Declaration source,
      List<Declaration.Column> columns,
      List<Declaration.Column> rows,
      int implicit) {
    Declared after(String name) {
      return new Declared(
          source,
          Stream.concat(Stream.of(column(name, name)), columns.stream()).toList(),
          rows,
          implicit == 0 ? 0 : implicit + 1);
    }
  }

  /**
   * Creates the scope of the top level.
   *
   * @param implicitIds the requests and replies whose {@code id} the author has not declared
   */
  Scope(ParsedProgram program, Set<String> implicitIds, List<Diagnostic> diagnostics) {
    this.types = new DeclaredTypes(program.declarations());
    this.outer = Optional.empty();
    this.constants = new HashSet<>();
    this.functions = new HashMap<>();
    this.diagnostics = diagnostics;
    this.flow = new BodyFlow(this::inputs);
    program.parameters().forEach(parameter -> constants.add(parameter.name()));
    List<Declaration.Column> error =
        RejectReply.relation().columns().stream()
            .map(one -> column(one.name(), one.type().toString()))
            .toList();
    Declared reject =
        new Declared(
            new Declaration.Reply(RejectReply.NAME, error, List.of(), Span.NONE),
            error,
            List.of(),
            0);
    relations.putAll(Map.of(RejectReply.NAME, reject, RejectReply.SHORT_NAME, reject));
    for (Declaration one : program.declarations()) {
      switch (one) {
        case Declaration.Const constant -> constants.add(constant.name());
        case Declaration.Function function ->
            functions.put(function.name(), function.arguments().size());
        case Declaration.Channel channel ->
            relations.put(channel.name(), new Declared(one, channel.columns(), channel.rows(), 0));
        case Declaration.Request request ->
            relations.put(
                request.name(),
                new Declared(
                        one,
                        request.columns(),
                        List.of(),
                        implicitIds.contains(request.name()) ? 1 : 0)
                    .after("client"));
        case Declaration.Reply reply ->
            relations.put(
                reply.name(),
                new Declared(
                    one,
                    reply.writtenColumns(),
                    reply.rows(),
                    implicitIds.contains(reply.name()) ? 1 : 0));
        default -> {}
      }
    }
  }

  private Scope(Scope outer) {
    this.outer = Optional.of(outer);
    this.types = outer.types;
    this.constants = outer.constants;
    this.functions = outer.functions;
    this.diagnostics = outer.diagnostics;
    this.flow = new BodyFlow(this::inputs);
  }

  boolean isTable(String relation) {
    return declaration(relation, Declaration.Table.class).isPresent();
  }

  /** Whether only rules or facts of this body define a relation. */
  boolean isDerived(String relation) {
    return derived.contains(relation) && declared(relation).isEmpty();
  }

  static Declaration.Column column(String name, String type) {
    return new Declaration.Column(name, new TypeName.Simple(type, Span.NONE), Span.NONE);
  }

  /** Returns the scope of the statements of a component, or of the rules of a test. */
  Scope inside(List<Declaration> body) {
    Scope inner = new Scope(this);
    for (Declaration statement : body) {
      switch (statement) {
        case Declaration.Table table ->
            inner.relations.put(table.name(), new Declared(table, table.columns(), List.of(), 0));
        case Declaration.Fact fact -> inner.derived.add(fact.relation());
        case Declaration.RuleStatement(Rule rule) -> inner.derived.add(rule.head().relation());
        default -> {}
      }
    }
    return inner;
  }

  /**
   * Returns the scope of tests, which read replies with their client, and tables under qualified
   * names.
   */
  Scope observing(List<Declaration.Component> components) {
    Scope tests = new Scope(this);
    relations.forEach((name, declared) -> {
      if (declared.source() instanceof Declaration.Reply) {
        tests.relations.put(name, declared.after("client"));
      }
    });
    for (Declaration.Component component : components) {
      for (Declaration.Table table : component.statements(Declaration.Table.class)) {
        Declared own = new Declared(table, table.columns(), List.of(), 0);
        Declared observed = component.replicated() ? own : own.after("node");
        tests.relations.put(ObservedRelations.name(component.name(), table.name()), observed);
        tests.relations.put(ObservedRelations.ever(component.name(), table.name()), observed);
      }
    }
    return tests;
  }

  Optional<Declared> declared(String relation) {
    return Optional.ofNullable(relations.get(relation))
        .or(() -> outer.flatMap(scope -> scope.declared(relation)));
  }

  /** Returns the declaration of a relation, if it is of this kind. */
  <T extends Declaration> Optional<T> declaration(String relation, Class<T> kind) {
    return declared(relation).map(Declared::source).filter(kind::isInstance).map(kind::cast);
  }

  /** Returns the names of the declared relations. */
  SortedSet<String> names() {
    SortedSet<String> names = outer.map(Scope::names).orElseGet(TreeSet::new);
    names.addAll(relations.keySet());
    return names;
  }

  private int inputs(String name) {
    boolean isImplicit =
        ImplicitFunctions.isName(name) && !derived.contains(name) && declared(name).isEmpty();
    return functions.getOrDefault(
        name, isImplicit ? ImplicitFunctions.declaration(name).arguments().size() : 0);
  }

  /** Returns the variables in some terms, without the names of constants. */
  Set<String> variables(Collection<? extends Term> terms) {
    Set<String> names = BodyFlow.names(terms);
    names.removeIf(constants::contains);
    return names;
  }

  /** Whether further diagnostics would be dropped, so that they need not be composed. */
  boolean isFull() {
    return diagnostics.size() >= DIAGNOSTICS_MAX;
  }

  void report(DiagnosticCode code, Span span, String message, String help) {
    // Comments may yet allow the earlier refusals, so none is dropped.
    if (!isFull()
        || code.severity() == DiagnosticCode.Severity.REFUSAL
        || (code.severity() == DiagnosticCode.Severity.ERROR && !diagnostics.getLast().isError())) {
      diagnostics.add(new Diagnostic(code, span, message, help));
    }
  }
}
