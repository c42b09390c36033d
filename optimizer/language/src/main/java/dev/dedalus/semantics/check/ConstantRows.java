package dev.dedalus.semantics.check;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TableMigration;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The rows of {@code fact}, {@code init} and {@code renames}, and the defaults of columns. */
final class ConstantRows {
  private final ConstantEvaluation constants;
  private final DiagnosticCollector report;
  private final IdentityHashMap<List<Term>, List<Value>> values = new IdentityHashMap<>();
  private final IdentityHashMap<Term, Value> columnValues = new IdentityHashMap<>();

  ConstantRows(ConstantEvaluation constants, DiagnosticCollector report) {
    this.constants = constants;
    this.report = report;
  }

  /** Computes all rows of a component. */
  void evaluate(ComponentScope component) {
    for (Declaration.Fact fact : component.facts()) {
      row(fact.arguments());
    }
    for (Declaration.Table table : component.tables()) {
      evaluateMigration(component, table);
      for (List<Term> row : table.init()) {
        if (row.size() == table.columns().size()) {
          row(row);
        } else {
          report.add(
              DiagnosticCode.ARITY,
              row.isEmpty() ? table.span() : row.getFirst().span(),
              "a row of `"
                  + table.name()
                  + "` has "
                  + Plurals.of(table.columns().size(), "column")
                  + ", not "
                  + row.size(),
              "give each row of `init` one value per column",
              new Diagnostic.Related(table.span(), "the columns are declared here"));
        }
      }
    }
  }

  private void evaluateMigration(ComponentScope component, Declaration.Table table) {
    List<Signature.Column> columns =
        Objects.requireNonNull(component.relations().get(table.name())).columns();
    for (int i = 0; i < columns.size(); i++) {
      Signature.Column column = columns.get(i);
      table.columns().get(i).defaultValue().ifPresent(term -> columnValue(term, column));
    }
    List<Term> row = rename(component, table).flatMap(Declaration.Rename::replacement).orElse(null);
    for (int i = 0; row != null && i < Math.min(row.size(), columns.size()); i++) {
      columnValue(row.get(i), columns.get(i));
    }
  }

  private void columnValue(Term term, Signature.Column column) {
    Optional<Value> value = constants.evaluate(term);
    if (value.isPresent() && column.type().isPresent()) {
      Typing.as(value.get(), column.type().get())
          .ifPresentOrElse(
              typed -> columnValues.put(term, typed),
              () ->
                  report.add(
                      DiagnosticCode.TABLE_MIGRATION,
                      term.span(),
                      "this value does not fit the column `" + column.name() + "`",
                      "write a constant of type `" + column.type().get() + "`"));
    }
  }

  private static Optional<Declaration.Rename> rename(
      ComponentScope component, Declaration.Table table) {
    return component.tableIndex().rename(table.name());
  }

  private void row(List<Term> row) {
    List<Value> found = new ArrayList<>();
    for (Term term : row) {
      constants.evaluate(term).ifPresent(found::add);
    }
    values.put(row, found);
  }

  /** The rows of facts by relation, typed. */
  SortedMap<String, List<Row>> facts(ComponentScope component, Map<String, Relation> relations) {
    SortedMap<String, List<Row>> facts = new TreeMap<>();
    for (Declaration.Fact fact : component.facts()) {
      Relation relation = relations.get(fact.relation());
      if (relation != null) {
        facts
            .computeIfAbsent(fact.relation(), name -> new ArrayList<>())
            .add(typed(fact.arguments(), relation));
      }
    }
    facts.replaceAll((name, rows) -> rows.stream().distinct().toList());
    return facts;
  }

  /** The rows that a table starts with, typed. */
  Relation.Table init(ComponentScope component, Declaration.Table table, Relation relation) {
    return new Relation.Table(
        table.init().stream().map(row -> typed(row, relation)).distinct().toList(),
        Optional.ofNullable(component.registers().get(table.name())),
        migration(component, table));
  }

  private TableMigration migration(ComponentScope component, Declaration.Table table) {
    SortedMap<String, Value> defaults = new TreeMap<>();
    for (Declaration.Column column : table.columns()) {
      column.defaultValue().ifPresent(term -> defaults.put(column.name(), evaluated(term)));
    }
    Optional<Declaration.Rename> rename = rename(component, table);
    return new TableMigration(
        rename.map(Declaration.Rename::former),
        rename
            .flatMap(Declaration.Rename::replacement)
            .map(row -> Row.of(row.stream().map(this::evaluated).toList())),
        defaults,
        component.tableIndex().key(table.name()).map(Declaration.TableKey::columns));
  }

  private Value evaluated(Term term) {
    return Objects.requireNonNull(columnValues.get(term));
  }

  private Row typed(List<Term> row, Relation relation) {
    List<Value> found = values.getOrDefault(row, List.of());
    List<Value> typed = new ArrayList<>();
    for (int i = 0; i < found.size(); i++) {
      Optional<Value> value = Typing.as(found.get(i), relation.columns().get(i).type());
      typed.add(value.orElseThrow());
    }
    return Row.of(typed);
  }
}
