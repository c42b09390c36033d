package dev.dedalus.semantics.notation;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Replaces each {@code update} by a write that reads the other columns from the stored row. If one
 * request can update different columns of a table, each column gets its value in a relation of its
 * own, and one rule writes the row:
 *
 * <pre>
 * self::update::N(k, x)   :- body, t(k, _, _)
 * self::updated::t(k)     :- self::update::N(k, _)
 * self::set::t::a(k, x)   :- self::update::N(k, x)
 * self::next::t::a(k, x)  :- self::updated::t(k), t(k, old, _), self::set::t::a(k, x else old)
 * t(k, a, b)              :+ t(k, _, _), self::next::t::a(k, a), self::next::t::b(k, b)
 * </pre>
 */
final class Updates {
  private final Scope scope;
  private final Declaration.Table table;
  private final List<Integer> key;
  private final List<Rule> helpers = new ArrayList<>();
  private final Set<Integer> combined = new TreeSet<>();

  /** For each request, the sets of columns that its updates change. */
  private final Map<String, Set<List<Integer>>> changes = new HashMap<>();

  private Updates(Scope scope, Declaration.Table table) {
    this.scope = scope;
    this.table = table;
    List<String> names = NamedColumns.names(table.columns());
    this.key = columns().filter(i -> table.key().orElse(names).contains(names.get(i))).toList();
  }

  /**
   * Lowers the updates, whose heads have {@code _} in each omitted column.
   *
   * @param callers the causes of a rule; rules without a common one never fire together
   */
  static List<Declaration> lower(
      List<Declaration> body, Scope scope, Function<Rule, Set<String>> callers) {
    Map<String, Updates> tables = new TreeMap<>();
    for (Declaration statement : body) {
      if (statement instanceof Declaration.Update(Rule rule)) {
        scope
            .declaration(rule.head().relation(), Declaration.Table.class)
            .ifPresentOrElse(
                table ->
                    tables
                        .computeIfAbsent(table.name(), _ -> new Updates(scope, table))
                        .add(rule, callers.apply(rule)),
                () ->
                    scope.report(
                        DiagnosticCode.KEYED_WRITE,
                        rule.head().span(),
                        "`" + rule.head().relation() + "` is not a table",
                        "name a table after `update`"));
      }
    }
    List<Declaration> out = new ArrayList<>();
    for (Declaration statement : body) {
      out.add(
          statement instanceof Declaration.Update(Rule rule)
                  && tables.containsKey(rule.head().relation())
              ? new Declaration.RuleStatement(
                  Objects.requireNonNull(tables.get(rule.head().relation()))
                      .lower(rule, callers.apply(rule), out.size()))
              : statement);
    }
    tables
        .values()
        .forEach(updates ->
            updates.finish().forEach(rule -> out.add(new Declaration.RuleStatement(rule))));
    return out;
  }

  private void add(Rule rule, Set<String> requests) {
    requests.forEach(
        request -> changes.computeIfAbsent(request, _ -> new HashSet<>()).add(changed(rule)));
    Set<String> bound = scope.flow.binds(Fallbacks.present(rule.body()));
    for (int column : key) {
      Term term = rule.head().arguments().get(column);
      if (term instanceof Term.Wildcard || !bound.containsAll(scope.variables(List.of(term)))) {
        scope.report(
            DiagnosticCode.UNKNOWN_COLUMN,
            term.span(),
            "the key column `%s` of `%s` has no value".formatted(name(column), table.name()),
            "give `update` the whole key, and bind its variables in the body");
      }
    }
    if (changed(rule).isEmpty()) {
      scope.report(
          DiagnosticCode.UNKNOWN_COLUMN,
          rule.head().span(),
          "this `update` changes no column",
          "name a column outside the `key` of the table; to change a key, delete the row and write another");
    }
  }

  private List<Integer> changed(Rule rule) {
    return columns()
        .filter(i -> !key.contains(i) && !(rule.head().arguments().get(i) instanceof Term.Wildcard))
        .toList();
  }

  private Rule lower(Rule rule, Set<String> requests, int number) {
    List<Term> given = rule.head().arguments();
    List<Integer> changed = changed(rule);
    Span span = rule.head().span();
    Term any = new Term.Wildcard(span);
    if (!Statements.aggregates(rule)
        && requests.stream()
            .allMatch(request -> changes.getOrDefault(request, Set.of()).size() == 1)) {
      BodyItem stored =
          row(i -> key.contains(i) ? given.get(i) : changed.contains(i) ? any : variable(i), span);
      return rule.with(
          Rule.Head.of(row(i -> given.get(i).equals(any) ? variable(i) : given.get(i), span)),
          Statements.joined(rule.body(), List.of(stored)));
    }
    String event = "self::update::n" + number;
    List<BodyItem> read = List.of(keyed(event, changed.stream().map(this::variable).toList()));
    helpers.add(Rule.deriving(updated(), read));
    changed.forEach(
        column -> helpers.add(Rule.deriving(ofColumn("set", column, variable(column)), read)));
    combined.addAll(changed);
    return Rule.deriving(
        BodyItem.Literal.of(
            event, Statements.joined(key, changed).stream().map(given::get).toList(), rule.span()),
        Statements.joined(
            rule.body(), List.of(row(i -> key.contains(i) ? given.get(i) : any, span))));
  }

  private List<Rule> finish() {
    Span span = table.span();
    Term any = new Term.Wildcard(span);
    Term old = new Term.Variable("self::old", span);
    List<BodyItem> values = new ArrayList<>();
    for (int column : combined) {
      BodyItem.Literal next = ofColumn("next", column, variable(column));
      Term value =
          new Term.Sugar(Term.SugarKind.ELSE, List.of(), List.of(variable(column), old), span);
      helpers.add(
          Rule.deriving(
              next,
              List.of(
                  updated(),
                  row(i -> key.contains(i) ? variable(i) : i == column ? old : any, span),
                  ofColumn("set", column, value))));
      values.add(next);
    }
    if (!combined.isEmpty()) {
      values.add(row(i -> combined.contains(i) ? any : variable(i), span));
      helpers.add(new Rule(Rule.Kind.NEXT, Rule.Head.of(row(this::variable, span)), values, span));
    }
    return helpers;
  }

  private BodyItem.Literal updated() {
    return keyed("self::updated::" + table.name(), List.of());
  }

  private BodyItem.Literal ofColumn(String role, int column, Term value) {
    return keyed(String.join("::", "self", role, table.name(), name(column)), List.of(value));
  }

  private BodyItem.Literal keyed(String relation, List<Term> values) {
    return BodyItem.Literal.of(
        relation,
        Statements.joined(key.stream().map(this::variable).toList(), values),
        table.span());
  }

  private BodyItem.Literal row(IntFunction<Term> column, Span span) {
    return BodyItem.Literal.of(table.name(), columns().map(column::apply).toList(), span);
  }

  private Stream<Integer> columns() {
    return IntStream.range(0, table.columns().size()).boxed();
  }

  private String name(int column) {
    return table.columns().get(column).name();
  }

  private Term variable(int column) {
    return Statements.variable(name(column), table.span());
  }
}
