package dev.dedalus.semantics.replicated;

import dev.dedalus.function.FunctionException;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.Effect;
import dev.dedalus.semantics.ReplicatedService.ServiceRequest;
import dev.dedalus.semantics.ReplicatedService.ServiceRule;
import dev.dedalus.semantics.RowRules;
import dev.dedalus.semantics.StrictMatcher;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Finds the events of a service and the rules that each request causes, and checks them. */
public final class ServiceAnalysis {

  private final ParsedProgram source;
  private final CheckedProgram typed;
  private final Declaration.Component declared;
  private final List<Diagnostic> errors = new ArrayList<>();
  private final List<ServiceRule> rules;
  private final Set<String> events;

  /** The service, which must not be expanded if there are errors. */
  public record Result(ReplicatedService service, List<Diagnostic> errors) {}

  private ServiceAnalysis(ParsedProgram source, CheckedProgram typed) {
    this.source = source;
    this.typed = typed;
    this.declared = ServiceRestrictions.replicated(source).orElseThrow();
    this.rules = rules(declared, typed.components().getFirst());
    this.events =
        closure(
            typed.requests().stream().map(request -> request.relation()).toList(),
            (rule, found) -> found.stream().anyMatch(rule::reads));
  }

  /**
   * Analyzes a service.
   *
   * @param typed its checked {@link OneNodeForm}
   */
  public static Result of(
      ParsedProgram written, ParsedProgram source, CheckedProgram typed, RowRules rowRules) {
    return new ServiceAnalysis(source, typed).run(written, rowRules);
  }

  private static List<ServiceRule> rules(Declaration.Component declared, Component typed) {
    List<ServiceRule> rules = new ArrayList<>();
    for (Declaration statement : declared.body()) {
      if (statement instanceof Declaration.RuleStatement
          || statement instanceof Declaration.Delete) {
        Rule rule = typed.rules().get(rules.size()).shown();
        Effect effect =
            switch (rule.kind()) {
              case SEND -> Effect.REPLY;
              case NEXT ->
                  statement instanceof Declaration.Delete
                      ? Effect.DELETE
                      : rule.head().relation().startsWith(Handling.SENT)
                          ? Effect.SEND
                          : Effect.WRITE;
              default -> Effect.DERIVE;
            };
        rules.add(new ServiceRule(effect, rule));
      }
    }
    return rules;
  }

  /** Returns some relations, and those that rules derive from them if {@code follows} holds. */
  private Set<String> closure(List<String> start, BiPredicate<ServiceRule, Set<String>> follows) {
    Set<String> found = new HashSet<>(start);
    for (int known = 0; known < found.size(); ) {
      known = found.size();
      for (ServiceRule rule : rules) {
        if (rule.effect() == Effect.DERIVE
            && !found.contains(rule.head())
            && follows.test(rule, found)) {
          found.add(rule.head());
        }
      }
    }
    return found;
  }

  private Result run(ParsedProgram written, RowRules rowRules) {
    Component component = typed.components().getFirst();
    List<ReplicatedService.Table> tables = new ArrayList<>();
    for (Declaration.Table table : declared.statements(Declaration.Table.class)) {
      if (table.name().startsWith(Handling.SENT)) {
        continue;
      }
      tables.add(
          ServiceTables.resolve(
              table, Objects.requireNonNull(component.relations().get(table.name())), errors));
    }
    List<ServiceRequest> requests =
        source.declarations(Declaration.Request.class).stream().map(this::request).toList();
    if (requests.stream().allMatch(one -> one.handling().isBackground())) {
      refuse(
          declared.nameSpan(),
          "a replicated service needs a request",
          "declare one with `request`");
    }
    tables.forEach(table -> checkInit(table, rowRules));
    rules.forEach(this::checkCause);
    if (errors.isEmpty()) {
      rules.forEach(rule -> checkUse(rule, requests));
      requests.forEach(this::checkRevision);
      requests.forEach(this::checkAnonymous);
      checkKeyed(requests);
    }
    return new Result(
        new ReplicatedService(written, source, typed, rowRules, tables, rules, requests, events),
        errors);
  }

  private void checkInit(ReplicatedService.Table table, RowRules rowRules) {
    for (Row row : table.init()) {
      try {
        rowRules
            .violated(table.name(), row.values())
            .ifPresent(check ->
                refuse(
                    check.span(),
                    "the `init` row " + row + " violates this check",
                    "correct the row or the condition"));
      } catch (FunctionException | StrictMatcher.LimitException failed) {
        refuse(
            table.span(),
            "a check fails on the `init` row " + row + ": " + failed.getMessage(),
            "correct the row or the condition");
        return;
      }
    }
  }

  private ServiceRequest request(Declaration.Request request) {
    Set<String> reached = closure(List.of(request.name()), this::fires);
    return new ServiceRequest(
        request.name(),
        request.replies(),
        request.handling(),
        typed.sharding().requestKey(request.name()),
        rules.stream().filter(rule -> fires(rule, reached)).toList());
  }

  private boolean fires(ServiceRule rule, Set<String> reached) {
    List<String> causes = causes(rule);
    return !causes.isEmpty() && reached.containsAll(causes);
  }

  /** Returns the events in the positive literals of a rule. */
  private List<String> causes(ServiceRule rule) {
    return rule.literals().stream()
        .filter(literal -> !literal.negated())
        .map(BodyItem.Literal::relation)
        .filter(events::contains)
        .toList();
  }

  private void checkCause(ServiceRule rule) {
    if (!causes(rule).isEmpty()) {
      return;
    }
    Span head = rule.rule().head().span();
    if (rule.effect() != Effect.DERIVE) {
      refuse(
          head,
          "no request causes this rule, and a replicated service acts only on requests",
          "add a request to the body; use `init` for the first rows; in a `service`, a table with `fires at`"
              + " runs rules at a deadline, and `converts` fills a table from an earlier one");
    } else if (events.stream().anyMatch(rule::reads)) {
      refuse(
          head,
          "this rule only negates a request, so no request causes it",
          "add the request for which it should hold to the body");
    } else if (events.contains(rule.head())) {
      refuse(
          head,
          "no request causes this rule, but other rules of `" + rule.head() + "` depend on one",
          "add a request to the body, or give this rule a relation of its own");
    } else {
      for (String name : List.of(ReplicatedService.NOW, ReplicatedService.REVISION)) {
        literal(rule, name)
            .ifPresent(use ->
                refuse(
                    use.span(),
                    "`" + name + "` belongs to a request, and this rule reads none",
                    "add a request to the body, or let rows disappear by `expires at`"));
      }
    }
  }

  private void checkUse(ServiceRule rule, List<ServiceRequest> requests) {
    List<ServiceRequest> causing =
        requests.stream().filter(request -> request.caused().contains(rule)).toList();
    if (causing.isEmpty() && !causes(rule).isEmpty()) {
      refuse(
          rule.rule().head().span(),
          "this rule never fires, because no single request causes all of `"
              + String.join("`, `", causes(rule))
              + "`",
          "each request has a tick of its own; store what a later request needs in a table");
    } else if (rule.effect() == Effect.REPLY
        && !rule.head().equals(RejectReply.NAME)
        && causing.stream().noneMatch(request -> request.replies().contains(rule.head()))) {
      refuse(
          rule.rule().head().span(),
          "`" + rule.head() + "` is not a reply of `" + causing.getFirst().name() + "`",
          causing.getFirst().handling().isBackground()
              ? "no client waits for a message or a timer; store the result, or send another message"
              : "list it after the `->` of that request; a request that waits for another one needs `waits`");
    }
  }

  /** Only requests make a plan sharded. */
  private void checkKeyed(List<ServiceRequest> requests) {
    if (typed.sharding().isDeclared()
        && requests.stream().noneMatch(one -> one.handling().kind() == Handling.Kind.REQUEST)) {
      refuse(
          declared.nameSpan(),
          "a service with keys needs a request with `sharded by`",
          "declare one, or remove all `sharded by` clauses");
    }
  }

  /** Routers treat equal waiters alike, and ask all shards in a session of their own. */
  private void checkAnonymous(ServiceRequest request) {
    if (request.handling().kind() == Handling.Kind.REQUEST
        && request.handling().waits().isEmpty()) {
      return;
    }
    for (ServiceRule rule : request.caused()) {
      List<Term> terms = TermTree.all(TermTree.of(rule.rule()));
      Rule.Head head = rule.rule().head();
      List<Term> address =
          rule.effect() == Effect.REPLY || rule.head().startsWith("self::caller")
              ? Stream.concat(head.location().stream(), head.arguments().stream()).limit(2).toList()
              : List.of();
      rule.literals().stream()
          .filter(read -> read.relation().equals(request.name()))
          .flatMap(read -> read.arguments().stream().limit(2))
          .filter(term ->
              !(term instanceof Term.Wildcard)
                  && !(term instanceof Term.Variable
                      && Collections.frequency(terms, term) == (address.contains(term) ? 2 : 1)))
          .findFirst()
          .ifPresent(term ->
              refuse(
                  term.span(),
                  "the rules of " + request.title() + " cannot use its client or its id",
                  "add a field that names the caller, and leave the address of the reply implicit"));
    }
  }

  private void checkRevision(ServiceRequest request) {
    if (request.isRead()) {
      request.caused().stream()
          .flatMap(rule -> literal(rule, ReplicatedService.REVISION).stream())
          .forEach(use ->
              refuse(
                  use.span(),
                  "`" + request.name() + "` changes no table, so it has no `revision`",
                  "store the revision with the row that a command writes, and read it there"));
    }
  }

  private static Optional<BodyItem.Literal> literal(ServiceRule rule, String relation) {
    return rule.literals().stream().filter(one -> one.relation().equals(relation)).findFirst();
  }

  private void refuse(Span span, String message, String help) {
    errors.add(ServiceRestrictions.error(span, message, help));
  }

  /**
   * Adapts the warnings about a {@link OneNodeForm} to the service. In that form, every table only
   * grows.
   */
  public static List<Diagnostic> warnings(
      ReplicatedService service, List<Diagnostic> ofOneNodeForm) {
    List<Diagnostic> warnings = new ArrayList<>();
    for (Diagnostic warning : ofOneNodeForm) {
      // The protocol reads and deletes the rows of channels and timers.
      if (warning.message().contains(Handling.SENT)
          || service.tables().stream()
              .anyMatch(
                  table -> table.due().isPresent() && table.span().hasSameStart(warning.span()))) {
        continue;
      }
      if (warning.code() != DiagnosticCode.GROWING_RELATION) {
        warnings.add(warning);
      } else if (service.tables().stream()
          .anyMatch(
              table -> table.span().hasSameStart(warning.span()) && onlyGrows(service, table))) {
        warnings.add(
            new Diagnostic(
                warning.code(),
                warning.span(),
                warning.message(),
                Optional.of("add a `delete` rule, or declare a deadline with `expires at`"),
                List.of()));
      }
    }
    return warnings;
  }

  /**
   * Adapts the errors of a {@link OneNodeForm} to the service, whose requests have only one tick.
   */
  public static List<Diagnostic> errors(List<Diagnostic> ofOneNodeForm) {
    String help =
        "test the condition itself, instead of a relation that this one helps to derive;"
            + " a request has only one tick";
    return ofOneNodeForm.stream()
        .map(error ->
            error.code() == DiagnosticCode.UNSTRATIFIABLE
                ? new Diagnostic(
                    error.code(), error.span(), error.message(), Optional.of(help), error.related())
                : error)
        .toList();
  }

  private static boolean onlyGrows(ReplicatedService service, ReplicatedService.Table table) {
    return !table.key().isEmpty()
        && table.deadline().isEmpty()
        && service.rules().stream()
            .noneMatch(rule -> rule.effect() == Effect.DELETE && rule.head().equals(table.name()));
  }
}
