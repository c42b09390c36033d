package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.wal.ChangeBuffer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeWalIT {
  private static final String SEAT =
      """
      program seat;
      request take(id: int);
      component shelf {
        table free(n: int) init (7) until taken(n);
        taken(n) :- take(_, _), free(n).
      }
      """;

  private final Placement placement =
      Placement.asWritten(
          Checker.check(Parser.parse("seat.ded", SEAT).program().orElseThrow(), Map.of())
              .program()
              .orElseThrow());
  private final PhysicalNode node = placement.nodes().getFirst();

  /**
   * Begins a life of the node.
   *
   * @param takes whether the seat is taken in it
   * @return what it begins with
   */
  private List<String> live(Path folder, boolean takes) throws IOException {
    NodeWal log = NodeWal.open(folder, placement, node, "plan", line -> {});
    try {
      log.begin(0);
      List<String> rows = new ArrayList<>();
      log.restore((relation, comes, row) ->
          rows.add(
              (comes ? "+" : "-")
                  + log.schema().orElseThrow().relations().get(relation).rows().row(row)));
      if (takes) {
        ChangeBuffer changes = log.changes().orElseThrow();
        log.schema()
            .orElseThrow()
            .relations()
            .getFirst()
            .rows()
            .write(changes.begin(0, false), Row.of(Value.of(7)));
        changes.end();
        log.begin(0);
      }
      return rows;
    } finally {
      log.close();
    }
  }

  @Test
  void theRowsOfInitStandOnce(@TempDir Path folder) throws IOException {
    assertEquals(List.of("+(7)"), live(folder, false));
    assertEquals(List.of("+(7)"), live(folder, true));
    assertEquals(List.of("+(7)", "-(7)"), live(folder, false));
  }
}
