package dev.dedalus.semantics.lint;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.StoredAnswers;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.semantics.lint.ColumnFlow.Place;
import dev.dedalus.semantics.lint.RequestFlow.Mark;
import dev.dedalus.semantics.lint.RequestFlow.Part;
import dev.dedalus.semantics.lint.RequestFlow.Stored;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Finds tables whose clients stand for callers. A client is a session, and HTTP callers share one.
 *
 * <p>A rule uses a stored client as an identity if it compares it with the client of a request, or
 * counts it, without the request number. That is no mistake in a table that addresses later
 * replies, or in one that only describes sessions, such as their ages.
 */
public final class ClientIdentity {
  private final RequestFlow flow;

  /** The tables whose clients receive replies, directly or through other tables. */
  private final Set<Stored> addresses = new HashSet<>();

  /** For each table, the tables from which it copies clients. */
  private final Map<Stored, Set<Stored>> sources = new HashMap<>();

  /**
   * The tables that a rule joins with a table of request numbers, as the expiry of answers does.
   */
  private final Set<Stored> joinedWithNumbers = new HashSet<>();

  private final Map<Stored, Diagnostic> found = new HashMap<>();

  /** A literal, with the marks that its own relation gives to its variables. */
  private record Read(BodyItem.Literal literal, Marks marks, boolean usesNumber) {}

  /** The marks within each variable. */
  private record Marks(Map<String, Set<Place<Mark>>> places) {
    Set<String> variablesWith(Part part) {
      return places.keySet().stream()
          .filter(variable -> has(variable, part))
          .collect(Collectors.toSet());
    }

    boolean has(String variable, Part part) {
      return places.getOrDefault(variable, Set.of()).stream().anyMatch(one -> one.mark() == part);
    }

    List<Stored> tables(String variable) {
      return places.getOrDefault(variable, Set.of()).stream()
          .map(Place::mark)
          .filter(Stored.class::isInstance)
          .map(Stored.class::cast)
          .toList();
    }
  }

  private ClientIdentity(RequestFlow flow) {
    this.flow = flow;
  }

  /** Returns a diagnostic for each such table. */
  public static List<Diagnostic> check(CheckedProgram program) {
    return RequestFlow.of(program)
        .map(ClientIdentity::new)
        .map(ClientIdentity::run)
        .orElse(List.of());
  }

  private List<Diagnostic> run() {
    forEachRule(this::findPurposes);
    Deque<Stored> open = new ArrayDeque<>(addresses);
    while (!open.isEmpty()) {
      for (Stored source : sources.getOrDefault(open.pop(), Set.of())) {
        if (addresses.add(source)) {
          open.add(source);
        }
      }
    }
    forEachRule(this::findComparisons);
    forEachRule(this::findCounts);
    return found.values().stream().sorted(Comparator.comparing(Diagnostic::message)).toList();
  }

  private void forEachRule(BiConsumer<Component, Rule> action) {
    for (Component component : flow.program.components()) {
      component.rules().stream()
          .map(CheckedRule::rule)
          .forEach(rule -> action.accept(component, rule));
    }
  }

  private void findPurposes(Component component, Rule rule) {
    Marks bound = new Marks(flow.variables(component, rule));
    Rule.Head head = rule.head();
    addresses.addAll(storedOnly(head.location().stream().toList(), bound));
    flow.table(component, head.relation())
        .ifPresent(target ->
            sources
                .computeIfAbsent(target, _ -> new HashSet<>())
                .addAll(storedOnly(head.arguments(), bound)));
    List<Read> reads = reads(component, rule);
    for (String variable : bound.places().keySet()) {
      List<Stored> tables =
          reads.stream().flatMap(read -> read.marks().tables(variable).stream()).toList();
      if (tables.stream().anyMatch(table -> flow.has(table, Part.NUMBER))) {
        joinedWithNumbers.addAll(tables);
      }
    }
  }

  /** Returns the tables that supply clients of these terms without a request. */
  private static List<Stored> storedOnly(List<Term> terms, Marks bound) {
    return TermTree.variables(terms).keySet().stream()
        .filter(variable -> !bound.has(variable, Part.CLIENT))
        .flatMap(variable -> bound.tables(variable).stream())
        .toList();
  }

  private void findComparisons(Component component, Rule rule) {
    List<Read> reads = reads(component, rule);
    for (Read request : reads) {
      for (String client : request.marks().variablesWith(Part.CLIENT)) {
        Set<String> compared = comparedWith(client, rule);
        reads.stream()
            .filter(row -> !row.literal().equals(request.literal()) && !row.usesNumber())
            .forEach(row -> compare(request, row, compared));
      }
    }
  }

  private void compare(Read request, Read row, Set<String> clients) {
    boolean sharesField =
        !Collections.disjoint(
            request.marks().variablesWith(Part.FIELD), row.marks().variablesWith(Part.FIELD));
    for (String client : clients) {
      for (Stored table : row.marks().tables(client)) {
        if (!addresses.contains(table) && (sharesField || !describesSessions(table))) {
          report(table, row.literal().span(), "this compares it with the client of a request");
        }
      }
    }
  }

  private boolean describesSessions(Stored table) {
    return flow.has(table, Part.NUMBER)
        || StoredAnswers.tables(flow.program, table.component()).contains(table.table())
        || (!flow.has(table, Part.FIELD) && joinedWithNumbers.contains(table));
  }

  /** Returns a variable, and those that a rule compares with it. */
  private static Set<String> comparedWith(String variable, Rule rule) {
    Set<String> compared = new HashSet<>(Set.of(variable));
    for (BodyItem item : rule.body()) {
      if (item
              instanceof
              BodyItem.Comparison(
                  _,
                  Term.Variable(String left, _),
                  Term.Variable(String right, _),
                  _)
          && (left.equals(variable) || right.equals(variable))) {
        compared.addAll(List.of(left, right));
      }
    }
    return compared;
  }

  /** Finds a count of the clients for each value of a field, such as the voters for a name. */
  private void findCounts(Component component, Rule rule) {
    for (Term column : rule.head().arguments()) {
      if (column instanceof Term.Aggregate count && count.kind() == Term.AggregateKind.COUNT) {
        Marks bound = new Marks(flow.variables(component, rule));
        Set<String> all = TermTree.variables(rule.head().arguments()).keySet();
        if (Collections.disjoint(all, bound.variablesWith(Part.NUMBER))
            && !Collections.disjoint(all, bound.variablesWith(Part.FIELD))) {
          TermTree.variables(count.arguments()).keySet().stream()
              .flatMap(variable -> bound.tables(variable).stream())
              .filter(table -> !addresses.contains(table))
              .forEach(table -> report(table, count.span(), "this counts the clients"));
        }
      }
    }
  }

  private List<Read> reads(Component component, Rule rule) {
    return rule.literals().stream().map(literal -> read(component, literal)).toList();
  }

  private Read read(Component component, BodyItem.Literal literal) {
    Marks marks = new Marks(new HashMap<>());
    flow.bindRow(literal.arguments(), flow.read(component, literal.relation()), marks.places());
    return new Read(literal, marks, !marks.variablesWith(Part.NUMBER).isEmpty());
  }

  private void report(Stored table, Span use, String how) {
    found.putIfAbsent(
        table,
        new Diagnostic(
            DiagnosticCode.CLIENT_IDENTITY,
            table.span(),
            "`%s` uses a `client` as an identity, but HTTP callers share one"
                .formatted(table.table()),
            Optional.of(
                "add a field such as `owner: string` to the requests, and store it instead of the"
                    + " client"),
            List.of(new Diagnostic.Related(use, how))));
  }
}
