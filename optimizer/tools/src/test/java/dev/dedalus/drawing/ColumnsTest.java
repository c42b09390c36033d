package dev.dedalus.drawing;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import org.junit.jupiter.api.Test;

class ColumnsTest {
  @Test
  void whatDoesNotOverlapStandsWhereItIsWanted() {
    assertPlaced(new double[] {0, 10, 50}, new double[] {0, 10, 50}, 10, 10, 10);
  }

  /** The first two are 6 too near, and share that; the third is pushed by them. */
  @Test
  void whatOverlapsMovesAsLittleAsPossible() {
    assertPlaced(new double[] {-3, 7, 50}, new double[] {0, 4, 50}, 10, 10, 10);
    assertPlaced(new double[] {-6, 4, 14}, new double[] {0, 4, 8}, 10, 10, 10);
  }

  @Test
  void theOrderStays() {
    assertPlaced(new double[] {45, 55}, new double[] {100, 0}, 10, 10);
  }

  private static void assertPlaced(double[] expected, double[] wanted, double... widths) {
    assertArrayEquals(expected, Columns.place(wanted, widths), 1e-9);
  }
}
