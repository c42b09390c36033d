package dev.dedalus.drawing;

import static dev.dedalus.drawing.Markup.number;

import dev.dedalus.drawing.Grid.Course;
import dev.dedalus.planner.explain.CostedPlacement;
import java.util.ArrayList;
import java.util.List;

/** The picture of a placement: clients above, each part below those that requests reach first. */
final class Diagram {
  /** What the numbers are. */
  static final String LEGEND =
      "Arrows: messages per request. Parts: CPU µs per request on the busiest node.";

  private static final double SPACE_LEAST = 16;
  private static final double SPACE_MOST = 48;
  private static final double TIP = 8;
  private static final double MARGIN = 2;

  /** What has nearly as many messages as the busiest wire is as busy. */
  private static final double MOST = 0.95;

  private final Grid grid;
  private final Ports ports;
  private final double busiest;
  private final double[] tops;
  private final double[] bottoms;

  private Diagram(Dataflow flow) {
    grid = Grid.of(flow);
    ports = new Ports(grid);
    busiest = flow.wires().stream().mapToDouble(Wire::messages).max().orElse(0);
    tops = new double[grid.rows().size()];
    bottoms = new double[tops.length];
    double y = MARGIN;
    for (int row = 0; row < tops.length; row++) {
      tops[row] = y;
      bottoms[row] = y + grid.rows().get(row).stream().mapToDouble(Slot::height).max().orElse(0);
      y = bottoms[row] + space(row);
    }
  }

  /**
   * A picture that is part of another.
   *
   * @param content with its corner at 0, 0
   */
  record Drawn(double width, double height, List<Markup> content) {}

  /**
   * Draws a placement.
   *
   * @param linked whether each box leads to what a page says about the part
   */
  static Drawn of(CostedPlacement costed, boolean linked) {
    Diagram diagram = new Diagram(Dataflow.of(costed));
    List<Markup> content = new ArrayList<>();
    diagram.grid.courses().forEach(course -> content.add(diagram.wire(course)));
    double width = 0;
    for (int row = 0; row < diagram.tops.length; row++) {
      for (Slot slot : diagram.grid.rows().get(row)) {
        int at = row;
        slot.box().ifPresent(box -> content.add(diagram.box(box, slot, at, linked)));
        width = Math.max(width, slot.left() + slot.width());
      }
    }
    return new Drawn(
        width + 2 * MARGIN, diagram.bottoms[diagram.bottoms.length - 1] + MARGIN, content);
  }

  /** Below a row: the more, the further a wire has to go aside there. */
  private double space(int row) {
    double aside = 0;
    for (Course course : grid.courses()) {
      int at = row - first(course);
      if (at >= 0 && at + 1 < course.slots().size()) {
        List<Double> columns = ports.columns(course);
        aside = Math.max(aside, Math.abs(columns.get(at) - columns.get(at + 1)));
      }
    }
    return Math.clamp(aside / 3, SPACE_LEAST, SPACE_MOST);
  }

  private int first(Course course) {
    int row = 0;
    while (!grid.rows().get(row).contains(course.slots().getFirst())) {
      row++;
    }
    return row;
  }

  private Markup box(Box box, Slot slot, int row, boolean linked) {
    Markup drawn =
        Figures.box(box, slot.left() + MARGIN, tops[row], slot.width(), bottoms[row] - tops[row]);
    return linked ? Markup.of("a", "href", "#part-" + box.name()).add(drawn) : drawn;
  }

  private Markup wire(Course course) {
    Wire wire = course.wire();
    double share = busiest == 0 ? 0 : wire.messages() / busiest;
    String kind = wire.isRare() ? " rare" : share > MOST ? " most" : "";
    int row = first(course) + course.slots().indexOf(course.label());
    double aside = (bottoms[row] - tops[row] - course.label().height()) / 2;
    String path = path(course);
    Markup group =
        Markup.of("g", "class", "wire" + kind + (wire.gate().isPresent() ? " gate" : ""));
    group.add(Markup.of("title").text(wire.title()));
    group.add(Markup.of("path", "d", path, "stroke-width", number(1 + 2.5 * Math.sqrt(share))));
    if (wire.gate().isPresent()) {
      group.add(Markup.of("path", "class", "inside", "d", path));
    }
    return group
        .add(Markup.of("path", "class", "tip", "d", tip(course)))
        .add(Figures.label(wire, course.label().wire() + MARGIN, tops[row] + aside));
  }

  private String path(Course course) {
    List<Double> columns = ports.columns(course);
    int row = first(course);
    double y = bottoms[row] + (course.down() ? 0 : TIP - 2);
    StringBuilder path = new StringBuilder("M" + point(columns.getFirst(), y));
    for (int i = 1; i < columns.size(); i++) {
      boolean isLast = i + 1 == columns.size();
      double end = tops[row + i] - (isLast && course.down() ? TIP - 2 : 0);
      double middle = (y + end) / 2;
      path.append(
          columns.get(i - 1).equals(columns.get(i))
              ? "V" + number(end)
              : "C"
                  + point(columns.get(i - 1), middle)
                  + " "
                  + point(columns.get(i), middle)
                  + " "
                  + point(columns.get(i), end));
      if (!isLast) {
        path.append("V").append(number(bottoms[row + i]));
      }
      y = bottoms[row + i];
    }
    return path.toString();
  }

  private String tip(Course course) {
    int row = first(course);
    List<Double> columns = ports.columns(course);
    return course.down()
        ? "M" + point(columns.getLast(), tops[row + columns.size() - 1]) + "l-4-8h8z"
        : "M" + point(columns.getFirst(), bottoms[row]) + "l-4 8h8z";
  }

  private static String point(double x, double y) {
    return number(x + MARGIN) + " " + number(y);
  }
}
