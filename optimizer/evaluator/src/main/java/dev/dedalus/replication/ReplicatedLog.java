package dev.dedalus.replication;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TableMigration;
import dev.dedalus.semantics.TableRoles;
import dev.dedalus.syntax.Declaration.Role;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A log whose entries all instances of a component apply in the same order. It lists only durable
 * tables.
 *
 * @param component the component of the replicas
 * @param position the table that says how far a replica has applied the log
 * @param initial the position of a blank replica
 * @param transfers the tables that have a row while a replica's state does not match its position
 * @param starts the tables, of any component, that say where a node's copy of the log starts
 * @param state the tables that are equal on replicas at equal positions
 */
public record ReplicatedLog(
    String component,
    String position,
    long initial,
    List<String> transfers,
    List<Start> starts,
    List<String> state) {
  /**
   * A table whose smallest value in the first column is the start of a node's log.
   *
   * @param isTrimPoint true if the table has only that value, and false if it is the log itself
   */
  public record Start(String component, String table, boolean isTrimPoint) {}

  private record Named(Component component, String table) {
    Relation relation() {
      return Objects.requireNonNull(component.relations().get(table));
    }

    boolean startsWithInt() {
      return relation().arity() > 0 && relation().columns().getFirst().type() == Type.Basic.INT;
    }

    List<Row> init() {
      return relation().table().orElseThrow().init();
    }
  }

  public ReplicatedLog {
    transfers = List.copyOf(transfers);
    starts = List.copyOf(starts);
    state = List.copyOf(state);
  }

  /** Returns the logs of a program whose positions are durable. */
  public static List<ReplicatedLog> of(CheckedProgram program) {
    // The checker has not seen the shape of a table that is recognized by its name.
    List<Named> positions =
        tables(program, Role.POSITION)
            .filter(one -> one.startsWithInt() && one.init().size() == 1)
            .toList();
    return positions.stream().map(position -> of(program, position, positions)).toList();
  }

  private static ReplicatedLog of(CheckedProgram program, Named position, List<Named> positions) {
    Predicate<Named> belongs = table -> nearest(table, positions).contains(position);
    Predicate<Named> isLocal = belongs.and(table -> table.component().equals(position.component()));
    List<String> state = tables(program, Role.STATE).filter(isLocal).map(Named::table).toList();
    return new ReplicatedLog(
        position.component().name(),
        position.table(),
        ((Value.IntValue) position.init().getFirst().get(0)).value(),
        tables(program, Role.TRANSFER).filter(isLocal).map(Named::table).toList(),
        tables(program, Role.START)
            .filter(belongs.and(Named::startsWithInt))
            .map(one -> new Start(one.component().name(), one.table(), one.relation().arity() == 1))
            .toList(),
        state.isEmpty() ? tablesOfIncluder(position) : state);
  }

  private static Stream<Named> tables(CheckedProgram program, Role role) {
    return program.components().stream()
        .filter(_ -> program.durable())
        .flatMap(component ->
            TableRoles.of(program, component.name()).with(role).stream()
                .filter(component::keeps)
                .map(table -> new Named(component, table)));
  }

  /** Among several logs, a table belongs to those of its component, and then of its prefix. */
  private static List<Named> nearest(Named table, List<Named> positions) {
    String prefix = TableRoles.prefix(table.table());
    return preferring(
        preferring(positions, position -> position.component().equals(table.component())),
        position -> TableRoles.prefix(position.table()).equals(prefix));
  }

  private static List<Named> preferring(List<Named> all, Predicate<Named> preferred) {
    return all.stream().anyMatch(preferred) ? all.stream().filter(preferred).toList() : all;
  }

  /** Returns the durable tables outside the included file that declares a position. */
  private static List<String> tablesOfIncluder(Named position) {
    return position.component().relations().values().stream()
        .filter(relation -> relation.table().isPresent())
        .map(Relation::name)
        .filter(position.component()::keeps)
        .filter(name -> !name.startsWith(TableRoles.prefix(position.table())))
        .toList();
  }

  /**
   * Returns the forms in which an earlier program may have stored this log: with the position under
   * its current and its former name, and with the other tables under both.
   *
   * @param program the program that declares this log
   */
  public Stream<ReplicatedLog> underFormerNames(CheckedProgram program) {
    List<String> allTransfers =
        transfers.stream().flatMap(table -> names(program, component, table)).toList();
    List<Start> allStarts =
        starts.stream()
            .flatMap(start ->
                names(program, start.component(), start.table())
                    .map(name -> new Start(start.component(), name, start.isTrimPoint())))
            .toList();
    return names(program, component, position)
        .map(name -> new ReplicatedLog(component, name, initial, allTransfers, allStarts, state));
  }

  private static Stream<String> names(CheckedProgram program, String component, String table) {
    Relation relation = new Named(program.component(component), table).relation();
    return Stream.concat(Stream.of(table), TableMigration.of(relation).formerName().stream());
  }

  /** Returns the role of a table as the start of a node's log, if it has that role. */
  public Optional<Start> start(String ofComponent, String table) {
    return starts.stream()
        .filter(one -> one.component().equals(ofComponent) && one.table().equals(table))
        .findFirst();
  }
}
