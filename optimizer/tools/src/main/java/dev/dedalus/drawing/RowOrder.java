package dev.dedalus.drawing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Which slot stands beside which, so that few wires cross: each goes where those are that it is
 * connected with, row by row, down and up again (Sugiyama, Tagawa and Toda 1981).
 */
final class RowOrder {
  private static final int SWEEPS = 24;

  private RowOrder() {}

  /** Reorders the rows. */
  static void arrange(List<List<Slot>> rows) {
    rows.forEach(RowOrder::number);
    List<List<Slot>> best = copy(rows);
    int fewest = crossings(rows);
    for (int sweep = 0; sweep < SWEEPS && fewest > 0; sweep++) {
      boolean down = sweep % 2 == 0;
      for (List<Slot> row : down ? rows : rows.reversed()) {
        Map<Slot, Double> pull = new HashMap<>();
        row.forEach(slot -> pull.put(slot, pull(slot, down ? slot.above() : slot.below())));
        row.sort(Comparator.comparingDouble(slot -> pull.getOrDefault(slot, 0.0)));
        number(row);
      }
      int crossings = crossings(rows);
      if (crossings < fewest) {
        fewest = crossings;
        best = copy(rows);
      }
    }
    for (int row = 0; row < rows.size(); row++) {
      rows.set(row, best.get(row));
      number(best.get(row));
    }
  }

  /** Puts all on the other side; as many wires cross. */
  static void mirror(List<List<Slot>> rows) {
    for (List<Slot> row : rows) {
      Collections.reverse(row);
      number(row);
    }
  }

  private static List<List<Slot>> copy(List<List<Slot>> rows) {
    List<List<Slot>> copy = new ArrayList<>();
    rows.forEach(row -> copy.add(new ArrayList<>(row)));
    return copy;
  }

  private static void number(List<Slot> row) {
    for (int i = 0; i < row.size(); i++) {
      row.get(i).number(i);
    }
  }

  private static double pull(Slot slot, List<Slot> others) {
    return others.stream().mapToInt(Slot::number).average().orElse(slot.number());
  }

  private static int crossings(List<List<Slot>> rows) {
    int crossings = 0;
    for (List<Slot> row : rows) {
      for (Slot left : row) {
        for (Slot right : row.subList(left.number() + 1, row.size())) {
          for (Slot end : left.below()) {
            crossings +=
                (int) right.below().stream().filter(other -> other.number() < end.number()).count();
          }
        }
      }
    }
    return crossings;
  }
}
