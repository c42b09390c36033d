package dev.dedalus.query;

import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.function.FunctionException;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.KeyArguments;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.SecretParameter;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.semantics.notation.Notation;
import dev.dedalus.semantics.replicated.QueryFailures;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.DiagnosticText;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.Limits;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.ParsedStatements;
import dev.dedalus.syntax.Parser;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** The rule of a query, in a program of its own that has only the tables. */
final class QueryRule {
  private static final String RESULT = "self::result";

  /** Precedes a body, on a line of its own so that the columns of diagnostics stay right. */
  private static final String HEAD = "result() :-\n";

  private final String text;
  private final int addedLines;
  private final Rule rule;
  private final List<DeclaredType> types;
  private final StepFunction function;
  private final List<String> warnings = new ArrayList<>();

  QueryRule(String text, CheckedProgram program, List<QueryTable> tables) throws QueryException {
    this.text = text;
    boolean hasHead =
        text.split(":-", -1)[0].matches("(?s)\\s*\\w+\\s*\\([^\"]*\\)\\s*") && text.contains(":-");
    this.addedLines = hasHead ? 0 : 1;
    Rule written = parse(hasHead ? text : HEAD + text);
    List<Term> columns = hasHead ? written.head().arguments() : variables(written, program);
    this.rule =
        Rule.deriving(BodyItem.Literal.of(RESULT, columns, written.head().span()), written.body());
    ParsedProgram source = programOf(program.source(), tables, _ -> Optional.empty());
    CheckResult checked = Checker.checkForErrors(source, program.parameters());
    requireValid(checked.diagnostics());
    requireNoSecret(checked.program().orElseThrow());
    checkAggregates(programOf(program.source(), tables, table -> table.key(program)));
    Placement placement = Placement.asWritten(withFailures(checked.program().orElseThrow()));
    PhysicalNode node = placement.nodes().getFirst();
    if (tables.stream().noneMatch(this::reads)) {
      throw new QueryException("the query reads no table");
    }
    this.types =
        Notation.headTypes(
            source,
            rule,
            placement.relation(node.component(), RESULT).orElseThrow().columns().stream()
                .map(Relation.Column::type)
                .toList());
    this.function = StepFunction.of(placement, node, StepSettings.STANDARD);
  }

  /** A query would compute with the stand-in, and so give wrong results. */
  private static void requireNoSecret(CheckedProgram query) throws QueryException {
    for (Term key : KeyArguments.of(query)) {
      if (key instanceof Term.Named named
          && SecretParameter.of(query).values().stream()
              .anyMatch(secret -> secret.value().equals(named.value()))) {
        throw new QueryException(
            "a query cannot use `%s`, which comes from a Secret; send a request to the protocol instead"
                .formatted(named.name()));
      }
    }
  }

  private CheckedProgram withFailures(CheckedProgram program) throws QueryException {
    List<Rule> added =
        QueryFailures.of(program)
            .orElseThrow(() ->
                new QueryException("the query has too many operations that can fail; split it"));
    if (added.isEmpty()) {
      return program;
    }
    List<Declaration> declarations = new ArrayList<>(program.source().declarations());
    Declaration.Component component = (Declaration.Component) declarations.removeLast();
    List<Declaration> body = new ArrayList<>(component.body());
    added.forEach(one -> body.add(new Declaration.RuleStatement(one)));
    declarations.add(component.withBody(body));
    CheckResult checked =
        Checker.checkLowered(program.source().withDeclarations(declarations), program.parameters());
    requireValid(checked.diagnostics());
    return checked.program().orElseThrow();
  }

  /**
   * Refuses an aggregate that would drop equal values. A sum that lists its own keys may mean that,
   * and gets a warning.
   */
  private void checkAggregates(ParsedProgram withKeys) throws QueryException {
    List<Diagnostic> errors = new ArrayList<>();
    for (Diagnostic found : Notation.distinctAggregates(withKeys)) {
      String help = found.help().orElseThrow();
      if (rule.head().arguments().stream()
          .anyMatch(column ->
              column instanceof Term.Aggregate sum
                  && sum.span().equals(found.span())
                  && !sum.keys().isEmpty())) {
        warnings.add(found.message() + "; to count every row, " + help);
      } else {
        errors.add(
            new Diagnostic(DiagnosticCode.COLLAPSED_VALUES, found.span(), found.message(), help));
      }
    }
    requireValid(errors);
  }

  List<String> warnings() {
    return warnings;
  }

  private Rule parse(String whole) throws QueryException {
    if (whole.length() > Limits.TEXT_BYTES) {
      throw new QueryException("the query is longer than " + Limits.TEXT_BYTES + " characters");
    }
    ParsedStatements parsed = Parser.statements(new IncludedText("query", whole));
    requireValid(parsed.diagnostics());
    if (parsed.statements().size() == 1
        && parsed.statements().getFirst() instanceof Declaration.RuleStatement(Rule only)) {
      return only;
    }
    throw new QueryException(
        "a query is one table, one body or one rule; separate the items of a body with commas");
  }

  /** Returns the variables that a body binds, in the order of the text. */
  private static List<Term> variables(Rule written, CheckedProgram program) {
    SequencedMap<String, Term.Variable> variables =
        TermTree.variables(
            TermTree.of(
                written.body().stream()
                    .filter(
                        item -> !(item instanceof BodyItem.Literal literal && literal.negated()))
                    .toList()));
    variables.keySet().removeAll(program.parameters().keySet());
    program
        .source()
        .declarations(Declaration.Const.class)
        .forEach(one -> variables.remove(one.name()));
    return List.copyOf(variables.values());
  }

  private ParsedProgram programOf(
      ParsedProgram source,
      List<QueryTable> tables,
      Function<QueryTable, Optional<List<String>>> keys) {
    List<Declaration> body = new ArrayList<>();
    tables.forEach(table ->
        body.add(
            new Declaration.Table(
                table.name(),
                table.columns(),
                Optional.empty(),
                List.of(),
                keys.apply(table),
                Optional.empty(),
                Optional.empty(),
                Span.NONE)));
    body.add(new Declaration.RuleStatement(rule));
    List<Declaration> declarations = new ArrayList<>(source.declarations());
    declarations.removeIf(one ->
        !(one instanceof Declaration.TypeAlias
            || one instanceof Declaration.Const
            || one instanceof Declaration.Function));
    declarations.add(
        new Declaration.Component(
            source.declarations(Declaration.Component.class).getFirst().name(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            body,
            Span.NONE,
            Span.NONE));
    return source.withDeclarations(declarations);
  }

  private void requireValid(List<Diagnostic> diagnostics) throws QueryException {
    List<Diagnostic> errors =
        diagnostics.stream()
            .filter(Diagnostic::isError)
            .map(one ->
                new Diagnostic(
                    one.code(), inText(one.span()), one.message(), one.help(), List.of()))
            .toList();
    if (!errors.isEmpty()) {
      throw new QueryException(DiagnosticText.print("query", text, errors).stripTrailing());
    }
  }

  private Span inText(Span span) {
    return span.included().isEmpty() || span.line() <= addedLines
        ? Span.NONE
        : new Span(span.line() - addedLines, span.column(), span.length());
  }

  List<String> names() {
    return rule.head().arguments().stream().map(Printer::print).toList();
  }

  List<DeclaredType> types() {
    return types;
  }

  boolean reads(QueryTable table) {
    return rule.literals().stream().anyMatch(one -> one.relation().equals(table.name()));
  }

  /** Whether the result is the union of the results for each stored row alone. */
  boolean isRowByRow(List<QueryTable> tables) {
    List<BodyItem.Literal> reads =
        rule.literals().stream()
            .filter(one -> tables.stream().anyMatch(table -> table.name().equals(one.relation())))
            .toList();
    return reads.size() == 1
        && !reads.getFirst().negated()
        && TermTree.all(TermTree.of(rule)).stream()
            .noneMatch(term ->
                term instanceof Term.Aggregate
                    || (term instanceof Term.Sugar sugar && sugar.kind() == Term.SugarKind.ELSE));
  }

  void evaluate(List<Fact> facts, TableSource.Sink result) throws IOException {
    Set<Row> rows = new TreeSet<>();
    SortedSet<Row> failures = new TreeSet<>();
    Map<String, Set<Row>> byRelation = Map.of(RESULT, rows, QueryFailures.RELATION, failures);
    try {
      var _ =
          function.tick(
              facts,
              new TickListener() {
                @Override
                public void changed(Catalog.Role role, String relation, Row row, int sign) {
                  Set<Row> changed = byRelation.get(relation);
                  if (role == Catalog.Role.RELATION && changed != null) {
                    var _ = sign > 0 ? changed.add(row) : changed.remove(row);
                  }
                }
              });
    } catch (StepException | FunctionException failed) {
      throw new QueryException("the query failed: " + failed.getMessage());
    }
    if (!failures.isEmpty()) {
      throw new QueryException(
          "the query failed: " + ((Value.StringValue) failures.first().get(0)).value());
    }
    for (Row row : rows) {
      result.add(row);
    }
  }
}
