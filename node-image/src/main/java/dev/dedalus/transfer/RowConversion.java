package dev.dedalus.transfer;

import dev.dedalus.library.RaftSchema;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TableMigration;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.wal.SegmentHeader.DurableRelation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Turns the rows of one source relation into those of the node's program.
 *
 * @param target the relation that the rows belong to afterwards
 * @param change empty if their values stay the same
 * @param isManyToOne whether different rows can become the same row
 * @param copied for each new column, the source column with the same value, or -1; empty if that is
 *     not known
 */
record RowConversion(
    DurableRelation target, Optional<Change> change, boolean isManyToOne, List<Integer> copied) {
  /** Computes a new row, or refuses the source row. */
  interface Change {
    Row apply(Row row) throws IOException;
  }

  /**
   * Returns the conversion of a relation.
   *
   * @throws IOException if the coordinator's conversion does not fit the source or the program
   */
  static RowConversion of(RowAssignment assignment, DurableRelation source, Conversion conversion)
      throws IOException {
    Conversion.Table table =
        conversion.tables().get(DurableSchema.name(assignment.component(), source.name()));
    RowConversion rows =
        table == null
            ? new RowConversion(
                source,
                Optional.empty(),
                false,
                IntStream.range(0, source.columns().size()).boxed().toList())
            : assignment
                .relation(table.name())
                .flatMap(relation -> into(relation, source, table, assignment.serviceRows()))
                .filter(found -> assignment.isKeptByAny(found.target()))
                .orElseThrow(() ->
                    new IOException(
                        "the rows of %s(%s) cannot be converted to the table %s of this program"
                            .formatted(
                                source.name(), String.join(", ", source.columns()), table.name())));
    boolean mayNameRemoved =
        conversion.cloned().isPresent()
            && source.columns().stream().anyMatch(type -> type.contains("node"));
    return (mayNameRemoved ? rows.withoutRemovedNodes(assignment) : rows).withChecks(assignment);
  }

  private RowConversion withChecks(RowAssignment assignment) {
    ServiceRows service = assignment.serviceRows();
    return assignment
        .relation(target.name())
        .filter(service::hasChecks)
        .map(table ->
            new RowConversion(
                target,
                Optional.of(row -> service.checked(table, apply(row))),
                isManyToOne,
                copied))
        .orElse(this);
  }

  private static Optional<RowConversion> into(
      Relation relation, DurableRelation source, Conversion.Table table, ServiceRows service) {
    List<String> types = relation.columns().stream().map(one -> one.type().toString()).toList();
    DurableRelation target = new DurableRelation(relation.name(), types);
    TableMigration declared = TableMigration.of(relation);
    if (table.columns().isEmpty()) {
      return declared
          .replacement()
          .map(row -> new RowConversion(target, Optional.of(_ -> row), true, List.of()));
    }
    List<Integer> columns = table.columns().get();
    if (table.statement().isPresent()) {
      // The key and the added columns are copied, so different rows stay different.
      return service
          .conversion(relation, table.statement().getAsInt(), source.columns(), columns)
          .map(change -> new RowConversion(target, Optional.of(change), false, columns));
    }
    // Stored replies lose their key, and still differ in the index of their log entry.
    int first = source.name().equals(RaftSchema.REPLIES.qualified()) ? 1 : 0;
    List<Integer> kept = IntStream.range(first, source.columns().size()).boxed().toList();
    if (columns.size() != types.size()
        || !columns.stream().filter(index -> index >= 0).toList().equals(kept)) {
      return Optional.empty();
    }
    List<Value> defaults = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      Value value = declared.defaults().get(relation.columns().get(i).name());
      if (columns.get(i) < 0 && value != null) {
        defaults.add(value);
      } else if (columns.get(i) < 0 || !source.columns().get(columns.get(i)).equals(types.get(i))) {
        return Optional.empty();
      }
    }
    return Optional.of(
        new RowConversion(
            target,
            defaults.isEmpty() && first == 0
                ? Optional.empty()
                : Optional.of(row -> rearranged(row, columns, defaults)),
            false,
            columns));
  }

  private static Row rearranged(Row row, List<Integer> columns, List<Value> defaults) {
    Value[] values = new Value[columns.size()];
    int added = 0;
    for (int i = 0; i < values.length; i++) {
      values[i] = columns.get(i) < 0 ? defaults.get(added++) : row.get(columns.get(i));
    }
    return Row.wrap(values);
  }

  /** The node could not decode the address of a removed node, but must retain its row. */
  private RowConversion withoutRemovedNodes(RowAssignment assignment) {
    Change rewrite =
        row -> Row.of(apply(row).values().stream().map(one -> erased(one, assignment)).toList());
    return new RowConversion(target, Optional.of(rewrite), true, List.of());
  }

  private static Value erased(Value value, RowAssignment assignment) {
    if (value instanceof Value.TupleValue(List<Value> elements)) {
      return new Value.TupleValue(elements.stream().map(one -> erased(one, assignment)).toList());
    }
    return value instanceof Value.NodeValue && assignment.namesRemovedNode(value)
        ? Value.NodeValue.NOBODY
        : value;
  }

  /** Returns the row that a source row becomes. */
  Row apply(Row row) throws IOException {
    return change.isPresent() ? change.get().apply(row) : row;
  }

  /**
   * Returns one column of that row. A copied one needs no conversion, which may refuse a row that
   * the node drops anyway.
   */
  Value column(Row row, int column) throws IOException {
    return copied.isEmpty() || copied.get(column) < 0
        ? apply(row).get(column)
        : row.get(copied.get(column));
  }
}
