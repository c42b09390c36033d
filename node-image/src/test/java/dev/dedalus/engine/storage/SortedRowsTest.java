package dev.dedalus.engine.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** Compares the tree with a sorted list while its blocks split, merge and disappear. */
class SortedRowsTest {
  private static final int ROWS = 12 * SortedRows.BLOCK_ROWS;

  private final SplittableRandom random = new SplittableRandom(1);
  private final CheckedProgram program =
      Checker.check(
              Parser.parse("p", "program p; component c {}").program().orElseThrow(),
              Map.of(),
              new LibraryFiles())
          .program()
          .orElseThrow();
  private final LeafCodec codec = new LeafCodec(new NodeDictionary(program), new BlobPool());
  private final Table table = new Table(2);
  private final SortedRows tree =
      new SortedRows(
          new RowOrder(
              table,
              new int[0],
              List.of(
                  new RowOrder.Sorted(
                      0, LeafColumn.of(Type.Basic.INT).getFirst(), RowOrder.Direction.ASCENDING)),
              codec));
  private final List<Integer> rows = new ArrayList<>();

  @Test
  void keepsRowsSortedAndTiesInTheOrderOfInsertion() {
    List<LongUnaryOperator> values =
        List.of(i -> i, i -> -i, i -> 7, i -> random.nextInt(5), i -> random.nextInt(ROWS));
    long serial = 0;
    for (LongUnaryOperator value : values) {
      for (int i = 0; i < ROWS; i++) {
        table.key[0] = value.applyAsLong(i);
        table.key[1] = serial++;
        rows.add(table.add());
        tree.add(rows.getLast());
      }
      check();
      removeUntil(ROWS / 2, true);
      removeUntil(ROWS / 20, false);
    }
    removeUntil(0, true);
  }

  @Test
  void findsRowsAmongHundredsOfBlocks() {
    int size = 300 * SortedRows.BLOCK_ROWS;
    for (long i = 0; i < size; i++) {
      table.key[0] = i * 7919 % size;
      tree.add(table.add());
    }
    for (long bound = 0; bound < size; bound += 37) {
      assertEquals(bound, value(tree.first(new long[] {bound})));
    }
  }

  private void removeUntil(int size, boolean least) {
    while (rows.size() > size) {
      int row = rows.remove(/* index */ least ? 0 : random.nextInt(rows.size()));
      tree.remove(row);
      table.remove(row);
    }
    check();
  }

  private void check() {
    rows.sort(Comparator.comparingLong(this::value).thenComparingLong(row -> table.cell(row, 1)));
    assertEquals(rows, from(Long.MIN_VALUE, false));
    for (int i = 0; i < rows.size(); i += SortedRows.BLOCK_ROWS) {
      long bound = value(rows.get(i));
      assertEquals(rows.stream().filter(row -> value(row) >= bound).toList(), from(bound, false));
      assertEquals(rows.stream().filter(row -> value(row) > bound).toList(), from(bound, true));
    }
  }

  private long value(int row) {
    return table.cell(row, 0);
  }

  private List<Integer> from(long bound, boolean after) {
    SortedRows.Cursor cursor = new SortedRows.Cursor();
    List<Integer> found = new ArrayList<>();
    for (tree.seek(cursor, new long[] {bound}, false, after); cursor.row() >= 0; cursor.advance()) {
      found.add(cursor.row());
    }
    return found;
  }
}
