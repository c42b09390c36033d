package dev.dedalus.query;

import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.replication.RuleChange;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.RowRules;
import dev.dedalus.semantics.TableMigration;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.TypeName;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table as a query sees it.
 *
 * @param name qualified with its component if another component has a table of the same name
 * @param stored its name within the component
 * @param columns without those that an expansion adds
 * @param log present if all instances have the same rows at the same position of this log
 * @param isPerNode whether several instances have rows of their own. The first column is then their
 *     node.
 * @param deadline the column of {@code expires at}
 */
public record QueryTable(
    String name,
    String component,
    String stored,
    List<Declaration.Column> columns,
    List<DeclaredType> types,
    Optional<ReplicatedLog> log,
    boolean isPerNode,
    OptionalInt deadline) {
  /** Returns the tables of a program, without those of its consensus protocol. */
  public static List<QueryTable> of(CheckedProgram program) {
    return of(program, name -> !name.matches("(raft|paxos|self)::.*"));
  }

  /** Returns the tables with the pending messages and the dead letters of a service. */
  static List<QueryTable> letters(CheckedProgram program) {
    return ServiceContract.isService(program)
        ? of(program, name -> name.startsWith(RouterProtocol.LETTERS))
        : List.of();
  }

  private static List<QueryTable> of(CheckedProgram program, Predicate<String> isWanted) {
    List<String> names =
        program.components().stream()
            .flatMap(one -> declarations(program, one, isWanted))
            .map(Declaration.Table::name)
            .toList();
    List<ReplicatedLog> logs = ReplicatedLog.of(program);
    Set<String> deadlines = RuleChange.deadlines(program);
    DeclaredTypes types = new DeclaredTypes(program.source().declarations());
    List<QueryTable> tables = new ArrayList<>();
    for (Component component : program.components()) {
      for (Declaration.Table table : declarations(program, component, isWanted).toList()) {
        String name = table.name();
        Optional<ReplicatedLog> log =
            logs.stream()
                .filter(
                    one -> one.component().equals(component.name()) && one.state().contains(name))
                .findFirst();
        boolean isPerNode = log.isEmpty() && component.instances() > 1;
        List<Declaration.Column> columns =
            columns(table, ServiceContract.isService(program), isPerNode);
        tables.add(
            new QueryTable(
                Collections.frequency(names, name) > 1 ? component.name() + "::" + name : name,
                component.name(),
                name,
                columns,
                types.of(columns),
                log,
                isPerNode,
                IntStream.range(0, columns.size())
                    .filter(i -> deadlines.contains(name + "." + columns.get(i).name()))
                    .findFirst()));
      }
    }
    return tables;
  }

  private static Stream<Declaration.Table> declarations(
      CheckedProgram program, Component component, Predicate<String> isWanted) {
    return program.source().statements(component.name(), Declaration.Table.class).stream()
        .filter(table -> isWanted.test(table.name()));
  }

  private static List<Declaration.Column> columns(
      Declaration.Table table, boolean isExpanded, boolean isPerNode) {
    List<Declaration.Column> columns = new ArrayList<>(table.columns());
    columns.removeIf(one -> isExpanded && RowRules.ADDED_COLUMNS.contains(one.name()));
    if (isPerNode) {
      boolean isTaken = columns.stream().anyMatch(one -> one.name().equals("node"));
      columns.addFirst(
          new Declaration.Column(
              isTaken ? "_node" : "node", new TypeName.Simple("node", Span.NONE), Span.NONE));
    }
    return columns;
  }

  /** Returns the columns that determine a row, if the program declares them. */
  Optional<List<String>> key(CheckedProgram program) {
    return declarations(program, program.component(component), stored::equals)
        .findFirst()
        .flatMap(Declaration.Table::key)
        .or(() ->
            Optional.ofNullable(program.component(component).relations().get(stored))
                .flatMap(table -> TableMigration.of(table).key()))
        .map(
            key -> Stream.concat(names().stream().limit(isPerNode ? 1 : 0), key.stream()).toList());
  }

  /** Returns the names of the columns. */
  public List<String> names() {
    return columns.stream().map(Declaration.Column::name).toList();
  }

  /** Returns a stored row of a node with the columns of this table. */
  public Row shown(NodeValue node, Row row) {
    return isPerNode
        ? Row.of(Stream.concat(Stream.of(node), row.values().stream()).toList())
        : row.slice(0, columns.size());
  }

  /** Whether a row with the columns of this table has expired. */
  public boolean hasExpired(Row row, long nowMillis) {
    return deadline.isPresent()
        && ((Value.IntValue) row.get(deadline.getAsInt())).value() <= nowMillis;
  }
}
