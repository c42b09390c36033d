package dev.dedalus.transfer;

import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.semantics.RowRules;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.value.Row;
import dev.dedalus.wal.SegmentHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Converts rows in memory with the code of a migration, between two programs that run as one node.
 */
public final class MemoryConversion {
  private MemoryConversion() {}

  /**
   * Returns the rows of each durable relation that the next program takes over.
   *
   * @throws IOException if a row cannot be converted, violates a check, or becomes due
   */
  public static Map<String, List<Row>> apply(
      Placement from,
      Placement to,
      Conversion conversion,
      long nowMillis,
      Function<String, List<Row>> rows)
      throws IOException {
    PhysicalNode source = from.nodes().getFirst();
    RowAssignment assignment = new RowAssignment(to, to.nodes().getFirst(), "");
    DueRows due = new DueRows(conversion, nowMillis);
    RowRules before = Checker.rowRules(from.program());
    RowRules after = Checker.rowRules(to.program());
    Map<String, List<Row>> converted = new LinkedHashMap<>();
    for (SegmentHeader.DurableRelation relation :
        WalSchema.of(from, source, "").owner().relations()) {
      if (!conversion.discard().contains(DurableSchema.name(source.component(), relation.name()))) {
        RowConversion change = RowConversion.of(assignment, relation, conversion);
        List<Row> target =
            converted.computeIfAbsent(change.target().name(), _ -> new ArrayList<>());
        boolean isUnchanged =
            !conversion
                    .tables()
                    .containsKey(DurableSchema.name(source.component(), relation.name()))
                && before.checksOf(relation.name()).equals(after.checksOf(relation.name()));
        for (Row row : rows.apply(relation.name())) {
          target.add(isUnchanged ? row : change.apply(row));
          due.add(assignment, relation.name(), change, row);
        }
      }
    }
    due.requireNone(true);
    return converted;
  }
}
