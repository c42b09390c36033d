package dev.dedalus.semantics.notation;

import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lowers the writes and deletions of a component that is no service. It concerns each table that
 * has a {@code key} without {@code keep}, or that a {@code delete} names.
 *
 * <pre>
 * table t(k, v) key (k)     table t(k, v) until self::remove::t(k)
 * t(k, v) :+ body           self::write::t(k, v) :- body
 * delete t(k, 0) :+ body    self::remove::t(k)   :- t(k, 0), body
 *                           self::remove::t(k)   :- self::write::t(k, _), t(k, _)
 *                           t(k, choose(v))      :+ self::write::t(k, v)
 * </pre>
 */
final class KeyedTables {
  private final Scope scope;
  private final Declaration.Table table;
  private final List<String> names;
  private final List<Integer> key;

  private KeyedTables(Scope scope, Declaration.Table table) {
    this.scope = scope;
    this.table = table;
    this.names = NamedColumns.names(table.columns());
    this.key =
        IntStream.range(0, names.size())
            .filter(i -> table.key().orElse(names).contains(names.get(i)))
            .boxed()
            .toList();
  }

  /** Returns the statements without {@code delete}. Their updates must have been lowered. */
  static List<Declaration> lower(List<Declaration> body, Scope scope) {
    Set<String> deleted = new HashSet<>();
    for (Declaration statement : body) {
      if (statement instanceof Declaration.Delete(var rows, _, _)) {
        deleted.add(rows.relation());
        if (scope
            .declaration(rows.relation(), Declaration.Table.class)
            .filter(table -> table.keep().isEmpty())
            .isEmpty()) {
          scope.report(
              DiagnosticCode.KEYED_WRITE,
              rows.span(),
              "`delete` needs a table without `keep`, which `%s` is not".formatted(rows.relation()),
              "declare it with `table`, or use `forget` for the rows of a register");
        }
      }
    }
    List<Declaration> lowered = body;
    for (Declaration statement : body) {
      if (statement instanceof Declaration.Table table
          && table.keep().isEmpty()
          && (table.key().isPresent() || deleted.contains(table.name()))) {
        lowered = new KeyedTables(scope, table).lower(lowered);
      }
    }
    return lowered;
  }

  private List<Declaration> lower(List<Declaration> body) {
    checkDeclaration();
    List<Declaration> lowered = new ArrayList<>(body.stream().map(this::statement).toList());
    Stream<Rule> ending =
        table
            .until()
            .map(until -> removal(literal(table.name(), this::named), List.of(until), until.span()))
            .stream();
    Stream<Rule> writing = Statements.derives(lowered, writes()) ? writing() : Stream.empty();
    List<Rule> added = Stream.concat(ending, writing).toList();
    added.forEach(rule -> lowered.add(new Declaration.RuleStatement(rule)));
    boolean hasRemovals = Statements.derives(lowered, removals());
    lowered.replaceAll(statement -> statement.equals(table) ? declaration(hasRemovals) : statement);
    return lowered;
  }

  private void checkDeclaration() {
    for (String column : table.key().orElse(List.of())) {
      if (!names.contains(column)) {
        report(
            table.span(),
            "has no column `" + column + "`",
            Suggestion.or(column, names, "its columns are " + String.join(", ", names)));
      }
    }
    List<List<Term>> rows =
        table.init().stream().filter(row -> row.size() == names.size()).distinct().toList();
    if (rows.stream().map(this::keyOf).distinct().count() < rows.size()) {
      report(table.span(), "has two `init` rows with one key", "remove one of them");
    }
  }

  private void report(Span span, String problem, String help) {
    scope.report(DiagnosticCode.KEYED_WRITE, span, "table `" + table.name() + "` " + problem, help);
  }

  private Declaration statement(Declaration statement) {
    return switch (statement) {
      case Declaration.Delete(var rows, var body, var span)
          when rows.relation().equals(table.name()) ->
          new Declaration.RuleStatement(removal(rows, body, span));
      case Declaration.RuleStatement(Rule rule)
          when rule.head().relation().equals(table.name()) && key.size() < names.size() ->
          new Declaration.RuleStatement(write(rule));
      default -> statement;
    };
  }

  private Rule write(Rule rule) {
    if (rule.kind() != Rule.Kind.NEXT) {
      report(
          rule.head().span(),
          "has a key, so a write replaces a row in the next tick",
          "write it with `:+`, or make it a register with `keep`");
    }
    checkArity(rule.head().literal());
    Rule.Head head =
        Rule.Head.of(BodyItem.Literal.of(writes(), rule.head().arguments(), rule.head().span()));
    return new Rule(Rule.Kind.NOW, head, rule.body(), rule.span());
  }

  private void checkArity(BodyItem.Literal row) {
    if (row.arguments().size() != names.size()) {
      scope.report(
          DiagnosticCode.ARITY,
          row.span(),
          "`%s` has the columns %s".formatted(table.name(), String.join(", ", names)),
          "give a value for each, or name the columns in braces");
    }
  }

  /** The pattern's wildcards get names, because the head needs the whole key. */
  private Rule removal(BodyItem.Literal rows, List<BodyItem> condition, Span span) {
    checkArity(rows);
    List<Term> pattern = new ArrayList<>(rows.arguments());
    for (int i = 0; i < Math.min(pattern.size(), names.size()); i++) {
      if (key.contains(i)) {
        String column = names.get(i);
        int[] wildcards = {0};
        pattern.set(
            i,
            TermTree.map(
                pattern.get(i),
                leaf ->
                    leaf instanceof Term.Wildcard
                        ? Statements.variable(column + "::n" + wildcards[0]++, leaf.span())
                        : leaf));
      }
    }
    List<BodyItem> body = Statements.joined(condition, List.of(rows.with(pattern, List.of())));
    List<Term> removed = pattern.size() == names.size() ? keyOf(pattern) : List.of();
    return new Rule(
        Rule.Kind.NOW, Rule.Head.of(BodyItem.Literal.of(removals(), removed, span)), body, span);
  }

  private Stream<Rule> writing() {
    Span span = table.span();
    IntFunction<Term> keyOnly = i -> key.contains(i) ? variable(i) : new Term.Wildcard(span);
    BodyItem.Literal winner =
        literal(
            table.name(),
            i ->
                key.contains(i)
                    ? variable(i)
                    : new Term.Aggregate(
                        Term.AggregateKind.CHOOSE, List.of(variable(i)), List.of(), span));
    return Stream.of(
        removal(literal(table.name(), keyOnly), List.of(literal(writes(), keyOnly)), span),
        new Rule(
            Rule.Kind.NEXT,
            Rule.Head.of(winner),
            List.of(literal(writes(), this::variable)),
            span));
  }

  private Declaration declaration(boolean hasRemovals) {
    BodyItem.Literal removed =
        BodyItem.Literal.of(removals(), key.stream().map(this::named).toList(), table.span());
    return new Declaration.Table(
        table.name(),
        table.columns(),
        Optional.of(removed).filter(_ -> hasRemovals),
        table.init(),
        Optional.empty(),
        Optional.empty(),
        table.shardedBy(),
        table.storesAnswers(),
        table.expiresAt(),
        table.firesAt(),
        table.checks(),
        table.span());
  }

  private List<Term> keyOf(List<Term> row) {
    return key.stream().map(row::get).toList();
  }

  private BodyItem.Literal literal(String relation, IntFunction<Term> column) {
    return BodyItem.Literal.of(
        relation, IntStream.range(0, names.size()).mapToObj(column).toList(), table.span());
  }

  private Term variable(int column) {
    return Statements.variable(names.get(column), table.span());
  }

  /** Returns the variable by which {@code until} refers to a column. */
  private Term named(int column) {
    return new Term.Variable(names.get(column), table.span());
  }

  private String writes() {
    return GeneratedNames.WRITES + table.name();
  }

  private String removals() {
    return GeneratedNames.REMOVALS + table.name();
  }
}
