package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.DueRowsException;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Counts the imported rows that a {@linkplain Conversion#deadlines changed deadline} would delete
 * at once.
 */
final class DueRows {
  private final Conversion conversion;
  private final long nowMillis;
  private final SequencedMap<Conversion.Deadline, Long> counts = new LinkedHashMap<>();

  DueRows(Conversion conversion, long nowMillis) {
    this.conversion = conversion;
    this.nowMillis = nowMillis;
  }

  /** Whether any deadline is checked. */
  boolean isNeeded() {
    return !conversion.deadlines().isEmpty();
  }

  /** Counts a stored row of a source relation, if it becomes due. */
  void add(RowAssignment node, String relation, RowConversion change, Row stored)
      throws IOException {
    for (Conversion.Deadline deadline : conversion.deadlines()) {
      if (deadline.relation().equals(DurableSchema.name(node.component(), relation))) {
        int column =
            node.relation(change.target().name()).stream()
                .flatMap(table -> table.columns().stream())
                .map(Relation.Column::name)
                .toList()
                .indexOf(deadline.column());
        long next = millis(change.apply(stored), column, deadline);
        long former =
            deadline.former() < 0 ? Long.MAX_VALUE : millis(stored, deadline.former(), deadline);
        // The old program would have removed the row too, unless its time becomes earlier.
        if (next <= nowMillis + Conversion.Deadline.MARGIN_MILLIS
            && former > Math.max(next, nowMillis)) {
          counts.merge(deadline, 1L, Long::sum);
        }
      }
    }
  }

  private static long millis(Row row, int column, Conversion.Deadline deadline) throws IOException {
    if (column >= 0
        && column < row.arity()
        && row.get(column) instanceof Value.IntValue(long millis)) {
      return millis;
    }
    throw new IOException(
        "the deadline " + deadline.name() + " does not fit the rows of this program");
  }

  /**
   * Refuses the first deadline with due rows.
   *
   * @param hasAllRows whether the rows of all shards were counted
   */
  void requireNone(boolean hasAllRows) throws DueRowsException {
    if (counts.isEmpty()) {
      return;
    }
    Conversion.Deadline deadline = counts.firstEntry().getKey();
    long rows = counts.firstEntry().getValue();
    throw new DueRowsException(
        ("%s%d stored %s of %s would expire or fire within a minute, at `%s`, which deletes a row"
                + " unless a rule writes it again; give the rows a later time in milliseconds since 1970,"
                + " with a default or `converts`, or accept this with spec.plan.discard: [%s]")
            .formatted(
                hasAllRows ? "" : "at least ",
                rows,
                rows == 1 ? "row" : "rows",
                deadline.relation(),
                deadline.column(),
                deadline.name()));
  }
}
