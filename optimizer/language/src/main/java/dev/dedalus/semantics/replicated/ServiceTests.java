package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Prepares the tests of a service for the ordinary checks. It refuses the statements that make no
 * sense on one node, and adds the column for the node to each literal of a table or view.
 */
public final class ServiceTests {

  private final CheckedProgram program;
  private final Component component;
  private final Declaration.Test test;
  private final List<Diagnostic> errors = new ArrayList<>();

  /** A test in the ordinary form, which must not be used if there are errors. */
  public record Result(Declaration.Test test, List<Diagnostic> errors) {}

  private ServiceTests(CheckedProgram program, Declaration.Test test) {
    this.program = program;
    this.component = program.components().getFirst();
    this.test = test;
  }

  /**
   * Returns a service as its tests see it: with the source's tests, the relations that have rows
   * between two requests, and {@code reject} even if no rule sends it. The program has no rules.
   */
  public static CheckedProgram observed(ReplicatedService service) {
    CheckedProgram typed = service.typed();
    SortedMap<String, Relation> globals = new TreeMap<>(typed.globals());
    globals.putIfAbsent(RejectReply.NAME, RejectReply.relation());
    SortedMap<String, Relation> relations = new TreeMap<>(service.component().relations());
    relations.keySet().removeAll(service.events());
    relations.keySet().removeIf(name -> name.startsWith(Handling.SENT));
    relations.keySet().removeAll(Set.of(ReplicatedService.NOW, ReplicatedService.REVISION));
    Component component =
        new Component(
            service.component().name(),
            1,
            0,
            Optional.empty(),
            relations,
            List.of(),
            new TreeMap<>());
    return new CheckedProgram(
            service.source(),
            typed.parameters(),
            globals,
            typed.requests().stream().map(ServiceTests::withReject).toList(),
            typed.functions(),
            List.of(component))
        .expanding(service);
  }

  private static Request withReject(Request request) {
    return new Request(
        request.relation(),
        request.component(),
        request.target(),
        Stream.concat(request.replies().stream(), Stream.of(RejectReply.NAME)).distinct().toList(),
        request.exemptFromQuota(),
        request.ranges(),
        request.defaults());
  }

  /**
   * Checks a test.
   *
   * @param observed the result of {@link #observed}
   */
  public static Result check(CheckedProgram observed, Declaration.Test test) {
    ServiceTests check = new ServiceTests(observed, test);
    check.script();
    test.properties()
        .model()
        .ifPresent(model ->
            check.refuse(
                model.span(),
                "a replicated service is its own model",
                "remove this block; `dedalus test --explore` checks linearizability by itself"));
    List<Rule> rules = test.rules().stream().map(check::rule).toList();
    return new Result(
        new Declaration.Test(test.name(), test.script(), rules, test.properties(), test.span()),
        check.errors);
  }

  private void script() {
    Set<String> ids = new HashSet<>();
    for (ScriptEvent event : test.script()) {
      switch (event.action()) {
        case ScriptEvent.Ask ask -> request(ask, ids);
        case ScriptEvent.Wait _, ScriptEvent.Clients _ -> {}
        case ScriptEvent.Crash _, ScriptEvent.Start _, ScriptEvent.Lose _, ScriptEvent.Heal _ ->
            refuse(
                event.span(),
                "a replicated service behaves like one node that never fails",
                "remove this statement; `dedalus test --explore` injects faults by itself");
      }
    }
  }

  private void request(ScriptEvent.Ask ask, Set<String> ids) {
    ask.to()
        .ifPresent(to ->
            refuse(
                to.span(),
                "a test of a replicated service cannot choose a server",
                "remove the `to` clause"));
    if (!ask.columns().isEmpty()) {
      Term id = ask.columns().getFirst();
      if (!ids.add(ask.client().orElse("client") + " " + Printer.print(id))) {
        refuse(
            id.span(),
            "this client has already sent a request with this id",
            "give each request an id of its own; `dedalus test --explore` retries by itself");
      }
    }
  }

  private Rule rule(Rule rule) {
    List<BodyItem> body =
        rule.body().stream()
            .map(item -> item instanceof BodyItem.Literal literal ? literal(literal) : item)
            .toList();
    return new Rule(rule.kind(), rule.head(), body, rule.span());
  }

  private BodyItem literal(BodyItem.Literal literal) {
    String name = literal.relation();
    if (program.globals().containsKey(name)
        || program.functions().containsKey(name)
        || test.rules().stream().anyMatch(rule -> rule.head().relation().equals(name))) {
      return literal;
    }
    for (Relation relation : ObservedRelations.of(component)) {
      String qualified = ObservedRelations.name(component.name(), relation.name());
      if (name.equals(relation.name())) {
        add(
            DiagnosticCode.UNKNOWN_RELATION,
            literal.span(),
            "unknown relation `" + name + "`",
            "write `" + qualified + "(..)`");
      } else if (name.equals(qualified)
          || name.equals(ObservedRelations.ever(component.name(), relation.name()))) {
        return withNode(literal, relation);
      }
    }
    if (program.service().orElseThrow().events().stream()
        .anyMatch(event -> name.equals(ObservedRelations.name(component.name(), event)))) {
      refuse(
          literal.span(),
          "`" + name + "` depends on a request, so it has no rows between two requests",
          "read the request, its reply, a table or a view instead");
    }
    return literal;
  }

  private BodyItem withNode(BodyItem.Literal literal, Relation relation) {
    if (literal.arguments().size() != relation.arity()) {
      add(
          DiagnosticCode.ARITY,
          literal.span(),
          "`%s` has %d column%s, not %d"
              .formatted(
                  literal.relation(),
                  relation.arity(),
                  relation.arity() == 1 ? "" : "s",
                  literal.arguments().size()),
          "write the columns as in the component; a replicated service has no column for the node");
    }
    List<Term> columns = new ArrayList<>(List.of(new Term.Wildcard(literal.span())));
    columns.addAll(literal.arguments());
    return new BodyItem.Literal(
        literal.negated(),
        literal.fresh(),
        literal.relation(),
        columns,
        literal.rows(),
        literal.span());
  }

  private void refuse(Span span, String message, String help) {
    add(DiagnosticCode.SERVICE_TEST, span, message, help);
  }

  private void add(DiagnosticCode code, Span span, String message, String help) {
    errors.add(new Diagnostic(code, span, message, Optional.of(help), List.of()));
  }
}
