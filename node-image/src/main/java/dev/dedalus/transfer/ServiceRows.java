package dev.dedalus.transfer;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.frame.WireText;
import dev.dedalus.function.FunctionException;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.RowRules;
import dev.dedalus.semantics.StrictMatcher;
import dev.dedalus.semantics.TableMigration;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Applies the {@code converts} statements and {@code check} clauses of a service to the rows that a
 * node imports.
 */
final class ServiceRows {
  /** The limit of a key's text in an error. */
  private static final int KEY_BYTES_MAX = 200;

  private static final int ADDED = RowRules.ADDED_COLUMNS.size();

  private final CheckedProgram program;
  private final String component;
  private final RowRules rules;
  private final DeclaredTypes types;

  ServiceRows(CheckedProgram program, String component) {
    this.program = program;
    this.component = component;
    this.rules = Checker.rowRules(program);
    this.types = new DeclaredTypes(program.source().declarations());
  }

  /**
   * Returns the change that a statement makes, or empty if the statement does not exist or fit the
   * source.
   */
  Optional<RowConversion.Change> conversion(
      Relation table, int statement, List<String> sourceTypes, List<Integer> copied) {
    List<String> stored = sourceTypes.subList(0, Math.max(0, sourceTypes.size() - ADDED));
    List<DeclaredType> declared =
        program.source().statements(component, Declaration.Table.class).stream()
            .filter(one -> one.name().equals(table.name()))
            .flatMap(one -> types.of(one.columns()).stream())
            .toList();
    return program.source().statements(component, Declaration.Convert.class).stream()
        .filter(one -> one.rule().head().relation().equals(table.name()))
        .skip(statement)
        .findFirst()
        .filter(one ->
            types.of(one.columns()).stream()
                .map(type -> type.stored().toString())
                .toList()
                .equals(stored))
        .map(_ -> rules.conversionsTo(table.name()).get(statement))
        .map(rule ->
            row ->
                converted(
                    row,
                    rule,
                    table,
                    declared,
                    cause ->
                        refusal(table, row, copied::get, "cannot be converted, because " + cause)));
  }

  private Row converted(
      Row row,
      Rule rule,
      Relation table,
      List<DeclaredType> declared,
      Function<String, IOException> refusal)
      throws IOException {
    List<Value> values;
    try {
      values = new ArrayList<>(rules.convert(rule, own(row)));
    } catch (RowRules.UnconvertibleException
        | FunctionException
        | StrictMatcher.LimitException failed) {
      throw refusal.apply(String.valueOf(failed.getMessage()));
    }
    for (int i = 0; i < values.size(); i++) {
      if (!declared.get(i).accepts(values.get(i))) {
        throw refusal.apply("column " + (i + 1) + " would not be a valid " + declared.get(i));
      }
    }
    if (CanonicalBytes.ofKey(values).length > ReplicatedService.ROW_BYTES_MAX) {
      throw refusal.apply("the new row exceeds 2 MiB");
    }
    if (isOversizedMessage(table, values)) {
      throw refusal.apply("the new message exceeds 1 MiB");
    }
    values.addAll(row.values().subList(row.arity() - ADDED, row.arity()));
    return Row.of(values);
  }

  /** A letter with a negative target is at its receiver, and need not fit into a delivery. */
  private static boolean isOversizedMessage(Relation table, List<Value> row) {
    List<String> names = table.columns().stream().map(Relation.Column::name).toList();
    return table.name().startsWith(RouterProtocol.LETTERS)
        && row.get(names.indexOf("raft_target")).compareTo(Value.of(0)) >= 0
        && CanonicalBytes.ofKey(row.subList(0, names.indexOf("raft_home"))).length
            > ReplicatedService.REQUEST_BYTES_MAX;
  }

  boolean hasChecks(Relation table) {
    return !rules.checksOf(table.name()).isEmpty();
  }

  /** Returns a row that satisfies the checks of its table. */
  Row checked(Relation table, Row row) throws IOException {
    Optional<String> problem;
    try {
      problem =
          rules.violated(table.name(), own(row)).map(check -> "violates " + RowRules.shown(check));
    } catch (FunctionException | StrictMatcher.LimitException failed) {
      problem = Optional.of("cannot be checked, because " + failed.getMessage());
    }
    if (problem.isPresent()) {
      throw refusal(table, row, column -> column, problem.get());
    }
    return row;
  }

  private static List<Value> own(Row row) {
    return row.values().subList(0, row.arity() - ADDED);
  }

  /**
   * Names only the key, because the message reaches logs and the status, whose readers may not read
   * the data.
   */
  private static IOException refusal(
      Relation table, Row row, IntUnaryOperator position, String predicate) {
    List<String> key = TableMigration.of(table).key().orElse(List.of());
    String values =
        IntStream.range(0, table.arity())
            .filter(i -> key.contains(table.columns().get(i).name()) && position.applyAsInt(i) >= 0)
            .mapToObj(i -> table.columns().get(i).name() + ": " + row.get(position.applyAsInt(i)))
            .collect(Collectors.joining(", "));
    return new IOException(
        "the stored row %s{%s} %s; correct the row or the program"
            .formatted(table.name(), WireText.truncate(values, KEY_BYTES_MAX), predicate));
  }
}
