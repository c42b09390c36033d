package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.ImplicitFunctions;
import dev.dedalus.semantics.RowRules;
import dev.dedalus.semantics.StrictMatcher;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The {@code check} clauses and {@code converts} statements of a service, or of its expansion, as
 * an ordinary program. Checking that program resolves their names and types, and gives the {@link
 * RowRules}.
 */
public final class RowProgram {
  private static final String CHECK = "self::check";

  private final ParsedProgram source;
  private final Set<String> constants = new HashSet<>();
  private final Map<String, Declaration.Table> tables = new LinkedHashMap<>();
  private final List<Declaration> rules = new ArrayList<>();
  private final List<Diagnostic> errors = new ArrayList<>();

  /** Collects the statements of a program whose notation has been lowered. */
  public RowProgram(ParsedProgram source) {
    this.source = source;
    source.parameters().forEach(parameter -> constants.add(parameter.name()));
    source
        .declarations(Declaration.Const.class)
        .forEach(constant -> constants.add(constant.name()));
    for (Declaration.Component component : source.declarations(Declaration.Component.class)) {
      component.statements(Declaration.Table.class).forEach(this::addChecks);
      Set<List<Object>> converted = new HashSet<>();
      component.statements(Declaration.Convert.class).forEach(one -> addConversion(one, converted));
    }
  }

  private void addChecks(Declaration.Table table) {
    List<Declaration.Column> columns =
        table.columns().stream()
            .filter(one -> !RowRules.ADDED_COLUMNS.contains(one.name()))
            .toList();
    addTable(table.name(), columns, table.span());
    for (Declaration.Check check : table.checks()) {
      addRule(
          Rule.deriving(BodyItem.Literal.of(CHECK, List.of(), check.span()), check.condition()),
          table.name(),
          columns);
    }
  }

  private void addConversion(Declaration.Convert conversion, Set<List<Object>> converted) {
    Rule rule = conversion.rule();
    Declaration.Table target = tables.get(rule.head().relation());
    List<Object> stored = signature(conversion.former(), conversion.columns());
    if (target == null) {
      refuse(
          rule.head().span(),
          "`" + rule.head().relation() + "` is not a table",
          "name a table of this service after `to`");
    } else if (stored.equals(signature(target.name(), target.columns()))) {
      refuse(
          rule.span(),
          "the stored columns equal the new ones, so every migration would convert the rows again",
          "rename a column whose values change");
    } else if (!conversion.former().equals(target.name())
        && tables.containsKey(conversion.former())) {
      refuse(
          rule.span(),
          "`" + conversion.former() + "` is still a table",
          "remove its declaration; its rows move to `" + target.name() + "`");
    } else if (!converted.add(stored)) {
      refuse(
          rule.span(), "another `converts` applies to the same stored table", "remove one of them");
    } else {
      String name = "self::stored::n" + rules.size();
      addTable(name, conversion.columns(), rule.span());
      addRule(rule, name, conversion.columns());
    }
  }

  private List<Object> signature(String table, List<Declaration.Column> columns) {
    return List.of(
        table,
        columns.stream().map(Declaration.Column::name).toList(),
        new DeclaredTypes(source.declarations()).of(columns));
  }

  private void addTable(String name, List<Declaration.Column> columns, Span span) {
    tables.put(
        name,
        new Declaration.Table(
            name,
            columns,
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            span));
  }

  /** A column hides the constant of the same name. */
  private void addRule(Rule rule, String table, List<Declaration.Column> columns) {
    List<Term> row =
        columns.stream().<Term>map(one -> new Term.Variable(one.name(), one.span())).toList();
    if (TermTree.all(TermTree.of(rule)).stream().anyMatch(Term.Aggregate.class::isInstance)
        || rule.literals().stream().anyMatch(this::readsRelation)) {
      refuse(
          rule.span(),
          "`check` and `converts` can read only their own row",
          "use only its columns, constants and functions");
    }
    List<BodyItem> body = new ArrayList<>(rule.body());
    body.addFirst(BodyItem.Literal.of(table, row, rule.span()));
    rules.add(
        new Declaration.RuleStatement(
            TermTree.map(
                rule.with(rule.head(), body),
                leaf ->
                    leaf instanceof Term.Variable(var name, var span)
                            && constants.contains(name)
                            && row.contains(leaf)
                        ? new Term.Variable("self::" + name, span)
                        : leaf)));
  }

  private boolean readsRelation(BodyItem.Literal literal) {
    String name = literal.relation();
    return tables.containsKey(name)
        || !(ImplicitFunctions.isName(name)
            || source.declarations(Declaration.Function.class).stream()
                .anyMatch(one -> one.name().equals(name)));
  }

  private void refuse(Span span, String message, String help) {
    errors.add(new Diagnostic(DiagnosticCode.TABLE_MIGRATION, span, message, help));
  }

  /** Returns the errors that checking {@link #program} would not find. */
  public List<Diagnostic> errors() {
    return List.copyOf(errors);
  }

  /** Returns the program to check, or empty if there is nothing to check. */
  public Optional<ParsedProgram> program() {
    if (rules.isEmpty()) {
      return Optional.empty();
    }
    List<Declaration> declarations = new ArrayList<>(source.declarations());
    declarations.removeIf(one ->
        !(one instanceof Declaration.TypeAlias
            || one instanceof Declaration.Const
            || one instanceof Declaration.Function));
    Declaration.Component first = source.declarations(Declaration.Component.class).getFirst();
    declarations.add(
        new Declaration.Component(
            first.name(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Stream.concat(tables.values().stream(), rules.stream()).toList(),
            first.nameSpan(),
            first.span()));
    return Optional.of(source.withDeclarations(declarations));
  }

  /** Returns the rules of the checked {@link #program}. */
  public static RowRules rules(CheckedProgram checked) {
    Map<String, List<Rule>> checks = new HashMap<>();
    Map<String, List<Rule>> conversions = new HashMap<>();
    for (CheckedRule one : checked.components().getFirst().rules()) {
      Rule rule = one.shown();
      if (rule.head().relation().equals(CHECK)) {
        checks
            .computeIfAbsent(rule.literals().getFirst().relation(), _ -> new ArrayList<>())
            .add(rule);
      } else if (!one.implied()) {
        conversions.computeIfAbsent(rule.head().relation(), _ -> new ArrayList<>()).add(rule);
      }
    }
    return new RowRules(checks, conversions, new StrictMatcher(checked));
  }
}
