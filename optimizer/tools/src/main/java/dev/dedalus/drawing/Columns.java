package dev.dedalus.drawing;

import java.util.List;

/** How far to the left each slot stands, so that wires are straight and nothing overlaps. */
final class Columns {
  private static final int SWEEPS = 300;
  private static final double GAP = 12;

  private Columns() {}

  /** Places all slots; the leftmost begins at 0. */
  static void settle(List<List<Slot>> rows) {
    for (List<Slot> row : rows) {
      double width = row.stream().mapToDouble(slot -> slot.width() + GAP).sum() - GAP;
      double left = -width / 2;
      for (Slot slot : row) {
        slot.left(left);
        left += slot.width() + GAP;
      }
    }
    for (int sweep = 0; sweep < SWEEPS; sweep++) {
      for (List<Slot> row : sweep % 2 == 0 ? rows : rows.reversed()) {
        boolean near = sweep < SWEEPS / 2;
        double[] wanted = row.stream().mapToDouble(slot -> slot.wanted(near)).toArray();
        double[] widths = row.stream().mapToDouble(slot -> slot.width() + GAP).toArray();
        double[] placed = place(wanted, widths);
        for (int i = 0; i < placed.length; i++) {
          row.get(i).left(placed[i]);
        }
      }
    }
    double least = rows.stream().flatMap(List::stream).mapToDouble(Slot::left).min().orElse(0);
    rows.forEach(row -> row.forEach(slot -> slot.left(slot.left() - least)));
  }

  /**
   * The places nearest to those that are wanted, by least squares, at which things of these widths
   * stand in their order side by side: things that would overlap are put together, and their group
   * where it is wanted on average (pool adjacent violators).
   */
  static double[] place(double[] wanted, double... widths) {
    int count = wanted.length;
    int[] sizes = new int[count];
    double[] means = new double[count];
    int groups = 0;
    double offset = 0;
    for (int i = 0; i < count; i++) {
      means[groups] = wanted[i] - offset;
      sizes[groups] = 1;
      groups++;
      offset += widths[i];
      while (groups > 1 && means[groups - 2] > means[groups - 1]) {
        groups--;
        int size = sizes[groups - 1] + sizes[groups];
        means[groups - 1] =
            (means[groups - 1] * sizes[groups - 1] + means[groups] * sizes[groups]) / size;
        sizes[groups - 1] = size;
      }
    }
    double[] placed = new double[count];
    offset = 0;
    for (int group = 0, i = 0; group < groups; group++) {
      for (int end = i + sizes[group]; i < end; i++) {
        placed[i] = means[group] + offset;
        offset += widths[i];
      }
    }
    return placed;
  }
}
