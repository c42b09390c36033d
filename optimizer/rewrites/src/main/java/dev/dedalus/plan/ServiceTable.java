package dev.dedalus.plan;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import dev.dedalus.encoding.Json;
import dev.dedalus.replication.RuleChange;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.RowRules;
import dev.dedalus.semantics.TableMigration;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Row;
import dev.dedalus.value.Sha256;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a migration must know about the table of a service, beyond its columns. The operator stores
 * it as JSON.
 *
 * @param init a hash of the {@code init} rows
 * @param deadline the column of {@code expires at}, or empty text
 * @param defaultDeadline the default of that column, or {@link #NEVER}
 * @param sources one for each {@code converts} statement that fills the table
 */
record ServiceTable(String init, String deadline, long defaultDeadline, List<Source> sources) {
  /** Stands for a deadline that is not the same for all rows. */
  static final long NEVER = Long.MAX_VALUE;

  private static final int HASH_BYTES = 8;

  /**
   * A stored table that can be converted. Both lists include the added columns of the expansion.
   *
   * @param columns as {@code name: type}
   * @param copied for each new column, the stored one that it copies, or -1
   * @param deadline the constant that all rows get as their deadline, or {@link #NEVER}
   */
  record Source(String table, List<String> columns, List<Integer> copied, long deadline) {}

  /** Describes the author's tables in an expansion, by name. Other programs have none. */
  static Map<String, ServiceTable> of(CheckedProgram program, Component component) {
    if (!ServiceContract.isService(program)) {
      return Map.of();
    }
    RowRules rules = Checker.rowRules(program);
    Set<String> deadlines = RuleChange.deadlines(program);
    Map<String, ServiceTable> tables = new HashMap<>();
    for (Relation table : component.relations().values()) {
      List<String> names = table.columns().stream().map(Relation.Column::name).toList();
      if (table.table().isPresent() && names.containsAll(RowRules.ADDED_COLUMNS)) {
        String deadline =
            names.stream()
                .filter(name -> deadlines.contains(table.name() + "." + name))
                .findFirst()
                .orElse("");
        List<Source> sources = new ArrayList<>();
        program.source().statements(component.name(), Declaration.Convert.class).stream()
            .filter(one -> one.rule().head().relation().equals(table.name()))
            .forEachOrdered(one ->
                sources.add(
                    source(
                        one,
                        rules.conversionsTo(table.name()).get(sources.size()),
                        names.indexOf(deadline),
                        program,
                        rules)));
        tables.put(
            table.name(),
            new ServiceTable(
                initHash(table),
                deadline,
                millis(Optional.ofNullable(TableMigration.of(table).defaults().get(deadline))),
                sources));
      }
    }
    return Collections.unmodifiableMap(tables);
  }

  private static String initHash(Relation table) {
    int own = table.arity() - RowRules.ADDED_COLUMNS.size();
    return Sha256.hex(
        table.table().orElseThrow().init().stream()
            .map(row -> row.slice(0, own))
            .sorted()
            .map(Row::values)
            .toList()
            .toString(),
        HASH_BYTES);
  }

  private static Source source(
      Declaration.Convert statement,
      Rule rule,
      int deadline,
      CheckedProgram program,
      RowRules rules) {
    DeclaredTypes types = new DeclaredTypes(program.source().declarations());
    List<String> columns =
        new ArrayList<>(
            statement.columns().stream()
                .map(one -> one.name() + ": " + types.of(one.type()))
                .toList());
    List<Term> row = rule.head().arguments();
    List<Integer> copied =
        new ArrayList<>(row.stream().map(rule.literals().getFirst().arguments()::indexOf).toList());
    for (String added : RowRules.ADDED_COLUMNS) {
      copied.add(columns.size());
      columns.add(added + ": int");
    }
    return new Source(
        statement.former(),
        columns,
        copied,
        deadline < 0 ? NEVER : millis(rules.constant(row.get(deadline))));
  }

  private static long millis(Optional<Value> deadline) {
    return deadline.orElse(null) instanceof Value.IntValue(long millis) ? millis : NEVER;
  }

  /** Reads the output of {@link #json}. */
  static Optional<ServiceTable> parse(String json) {
    try {
      return Optional.of(
          Json.MAPPER
              .readerFor(ServiceTable.class)
              .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
              .readValue(json));
    } catch (JsonProcessingException edited) {
      return Optional.empty();
    }
  }

  String json() {
    return Json.MAPPER.valueToTree(this).toString();
  }
}
