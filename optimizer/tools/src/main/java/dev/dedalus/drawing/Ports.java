package dev.dedalus.drawing;

import dev.dedalus.drawing.Grid.Course;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** Where wires begin and end at boxes: straight below or above their labels, if there is room. */
final class Ports {
  private static final double APART = 14;
  private static final double TRIFLE = 2;

  private final Map<Course, Double> upper = new HashMap<>();
  private final Map<Course, Double> lower = new HashMap<>();

  Ports(Grid grid) {
    for (List<Slot> row : grid.rows()) {
      for (Slot slot : row) {
        if (slot.box().isPresent()) {
          place(grid, slot, course -> course.slots().getFirst() == slot, 1, upper);
          place(grid, slot, course -> course.slots().getLast() == slot, -2, lower);
        }
      }
    }
  }

  /** The wire's distance from the left in each of its slots; it does not bend for a trifle. */
  List<Double> columns(Course course) {
    int last = course.slots().size() - 1;
    List<Double> columns = new ArrayList<>(List.of(upper.getOrDefault(course, 0.0)));
    for (int i = 1; i <= last; i++) {
      double next = i == last ? lower.getOrDefault(course, 0.0) : course.slots().get(i).wire();
      double before = columns.getLast();
      columns.add(Math.abs(next - before) < TRIFLE ? before : next);
    }
    return columns;
  }

  private static void place(
      Grid grid, Slot box, Predicate<Course> which, int next, Map<Course, Double> ends) {
    ToDoubleFunction<Course> other =
        course -> course.slots().get(next < 0 ? course.slots().size() + next : next).wire();
    List<Course> courses =
        grid.courses().stream().filter(which).sorted(Comparator.comparingDouble(other)).toList();
    if (courses.isEmpty()) {
      return;
    }
    double first = box.end(Double.NEGATIVE_INFINITY);
    double last = box.end(Double.POSITIVE_INFINITY);
    double apart = Math.min(APART, (last - first) / Math.max(1, courses.size() - 1));
    double[] wanted = courses.stream().mapToDouble(other).map(box::end).toArray();
    double[] widths = new double[wanted.length];
    java.util.Arrays.fill(widths, apart);
    double[] placed = Columns.place(wanted, widths);
    for (int i = 0; i < placed.length; i++) {
      double least = first + i * apart;
      double most = last - (placed.length - 1 - i) * apart;
      ends.put(courses.get(i), Math.max(least, Math.min(most, placed[i])));
    }
  }
}
