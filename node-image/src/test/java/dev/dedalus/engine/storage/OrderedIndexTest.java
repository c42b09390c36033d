package dev.dedalus.engine.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OrderedIndexTest {
  private final Table table = new Table(1);
  private final Index hashed = new Index(table, new int[0]);
  private final OrderedIndex index =
      hashed.orderedBy(
          List.of(
              new RowOrder.Sorted(
                  0, LeafColumn.of(Type.Basic.INT).getFirst(), RowOrder.Direction.ASCENDING)),
          new LeafCodec(
              new NodeDictionary(
                  Checker.check(
                          Parser.parse("p.ded", "program p; component c {}")
                              .program()
                              .orElseThrow(),
                          Map.of())
                      .program()
                      .orElseThrow()),
              new BlobPool()));
  private long least;
  private long next;

  @BeforeEach
  void serveTopRows() {
    index.makeEager();
  }

  private void insert(int rows) {
    for (int i = 0; i < rows; i++) {
      hashed.add(table.add(new long[] {next++}, 0));
    }
  }

  private void replaceOldest(int rows) {
    for (int i = 0; i < rows; i++) {
      int row = table.find(new long[] {least++}, 0);
      hashed.remove(row);
      table.remove(row);
      insert(1);
    }
  }

  @Test
  void aSmallTableIsSortedOnlyWhileScansUseTheOrder() {
    insert(10_000);
    assertEquals(0, index.allocatedBytes());
    assertEquals(least, table.cell(index.first(), 0));
    replaceOldest(30_000);
    assertTrue(index.allocatedBytes() > 0);
    replaceOldest(20_000);
    assertEquals(0, index.allocatedBytes());
    assertEquals(least, table.cell(index.first(), 0));
    assertEquals(2, index.visited());
  }

  @Test
  void aLargeTableStaysSortedWithoutScans() {
    insert(2 * OrderedIndex.EAGER_ROWS);
    replaceOldest(10 * OrderedIndex.EAGER_ROWS);
    long bytes = index.allocatedBytes();
    assertEquals(least, table.cell(index.first(), 0));
    assertEquals(bytes, index.allocatedBytes());
    assertEquals(1, index.visited());
  }
}
