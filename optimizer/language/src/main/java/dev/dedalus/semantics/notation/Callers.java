package dev.dedalus.semantics.notation;

import dev.dedalus.semantics.BodyFlow;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the requests that can cause each rule of a service, and binds the client and the id that a
 * reply leaves out.
 *
 * <pre>
 * done{} :~ put{key}      done@c(id) :~ put(c, id, key)
 * done{} :~ stored()      done@c(id) :~ stored(), self::caller(c, id)
 *                         self::caller(c, id) :- put(c, id, _)      for each request that can cause it
 * </pre>
 */
final class Callers {
  static final String CLIENT = "self::client";
  static final String ID = "self::id";

  private static final String CALLER = "self::caller";

  private final Scope scope;
  private final List<Declaration> body;
  private final Map<String, Set<String>> causes = new HashMap<>();
  private final Set<String> shared = new TreeSet<>();

  Callers(Scope scope, List<Declaration> body) {
    this.scope = scope;
    this.body = body;
    Map<String, Set<String>> readers = new HashMap<>();
    for (Rule rule : Statements.rules(body)) {
      if (rule.kind() == Rule.Kind.NOW) {
        positive(rule)
            .forEach(read ->
                readers.computeIfAbsent(read, _ -> new HashSet<>()).add(rule.head().relation()));
      }
    }
    for (String request : scope.names().stream().filter(this::isRequest).toList()) {
      Deque<String> open = new ArrayDeque<>(List.of(request));
      while (!open.isEmpty()) {
        String event = open.pop();
        if (causes.computeIfAbsent(event, _ -> new TreeSet<>()).add(request)) {
          open.addAll(readers.getOrDefault(event, Set.of()));
        }
      }
    }
  }

  private boolean isRequest(String relation) {
    return scope.declaration(relation, Declaration.Request.class).isPresent();
  }

  private static List<String> positive(Rule rule) {
    return rule.literals().stream()
        .filter(one -> !one.negated() && !Fallbacks.hasElse(one))
        .map(BodyItem.Literal::relation)
        .toList();
  }

  /** Returns the requests that can cause a rule, and perhaps some others. */
  Set<String> of(Rule rule) {
    List<Set<String>> each =
        positive(rule).stream().flatMap(read -> Stream.ofNullable(causes.get(read))).toList();
    Set<String> common = new TreeSet<>(each.isEmpty() ? Set.of() : each.getFirst());
    each.forEach(common::retainAll);
    return common;
  }

  /** Returns the statements with the client and the id of each reply bound. */
  List<Declaration> bind() {
    List<Declaration> bound = new ArrayList<>();
    body.forEach(statement -> bound.add(Statements.map(statement, this::bind)));
    for (String request : shared) {
      Span span = scope.declared(request).orElseThrow().source().span();
      bound.add(
          new Declaration.RuleStatement(
              Rule.deriving(
                  BodyItem.Literal.of(CALLER, header(span), span),
                  List.of(arrival(request, span)))));
    }
    return bound;
  }

  private Rule bind(Rule rule) {
    if (Collections.disjoint(BodyFlow.names(TermTree.of(rule.head())), Set.of(CLIENT, ID))) {
      return rule;
    }
    Span span = rule.head().span();
    List<BodyItem> items = new ArrayList<>(rule.body());
    for (BodyItem.Literal literal : rule.literals()) {
      List<Term> columns = literal.arguments();
      if (!literal.negated()
          && !Fallbacks.hasElse(literal)
          && isRequest(literal.relation())
          && columns.stream().takeWhile(Term.Wildcard.class::isInstance).count() >= 2) {
        items.set(
            items.indexOf(literal),
            literal.with(
                Statements.joined(header(span), columns.subList(2, columns.size())),
                literal.rows()));
        return rule.with(rule.head(), items);
      }
    }
    Set<String> requests = of(rule);
    if (requests.isEmpty()) {
      scope.report(
          DiagnosticCode.NOT_REPLICABLE,
          span,
          "no request causes this reply",
          "add the request that it answers to the body, or a relation that is derived from that request");
    } else if (requests.size() == 1) {
      items.add(arrival(requests.iterator().next(), span));
    } else {
      shared.addAll(requests);
      items.add(BodyItem.Literal.of(CALLER, header(span), span));
    }
    return rule.with(rule.head(), items);
  }

  private BodyItem arrival(String request, Span span) {
    int fields = scope.declared(request).orElseThrow().columns().size() - 2;
    return BodyItem.Literal.of(
        request,
        Statements.joined(header(span), Collections.nCopies(fields, new Term.Wildcard(span))),
        span);
  }

  private static List<Term> header(Span span) {
    return List.of(new Term.Variable(CLIENT, span), new Term.Variable(ID, span));
  }
}
