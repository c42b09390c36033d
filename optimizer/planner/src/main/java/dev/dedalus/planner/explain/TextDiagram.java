package dev.dedalus.planner.explain;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Route;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Draws a placement as text: a column of boxes for the clients and the parts, with a line from
 * every sender to every receiver of a relation. The box of the busiest node is drawn heavy.
 *
 * <pre>
 * ┌ clients, 1 router ──────────────────── 3.34 µs ┐
 * │ command                                   1.00 ├──┐
 * │ committed                                      │◀─│─┐
 * └────────────────────────────────────────────────┘  │ │
 * ┏ leader, 4 partitions ──────── busiest, 3.56 µs ┓  │ │
 * ┃ command by client, id                          ┃◀─┘ │
 * ┃ committed                                 1.00 ┠────┘
 * </pre>
 */
final class TextDiagram {
  private static final int WIDTH_MAX = 100;
  private static final int LANES_WIDTH = 3;

  private final SequencedMap<String, TextDiagramBox> boxes = new LinkedHashMap<>();
  private final List<TextDiagramLine> lines = new ArrayList<>();

  private TextDiagram(CostedPlacement costed) {
    Placement placement = costed.placement();
    boxes.put(Route.CLIENT, box(costed, Route.CLIENT, routers(costed.routers())));
    for (Part part : placement.parts()) {
      int instances = placement.program().component(part.component()).instances();
      boxes.put(part.name(), box(costed, part.name(), title(part, instances)));
    }
  }

  /** The picture's lines of text, none longer than 100 columns. */
  static List<String> of(CostedPlacement costed) {
    TextDiagram picture = new TextDiagram(costed);
    List<Route> routes = costed.routes();
    routes.forEach(route -> picture.addEnds(costed, route));
    picture.place();
    routes.forEach(picture::connect);
    return picture.draw();
  }

  private static TextDiagramBox box(CostedPlacement costed, String name, String title) {
    boolean busiest = costed.isBusiest(name);
    String load =
        String.format(Locale.ROOT, "%s%.2f µs", busiest ? "busiest, " : "", costed.micros(name));
    return new TextDiagramBox(title, load, busiest);
  }

  private static String routers(int routers) {
    return "clients, " + routers + (routers == 1 ? " router" : " routers");
  }

  private static String title(Part part, int instances) {
    String title = part.name() + (instances == 1 ? "" : " on " + instances + " instances");
    return part.partitions() == 1 ? title : title + ", " + part.partitions() + " partitions";
  }

  private void addEnds(CostedPlacement costed, Route route) {
    box(route.from()).send(route, String.format(Locale.ROOT, "%.2f", costed.messages(route)));
    box(route.to()).receive(route, costed.delivery(route));
  }

  private TextDiagramBox box(String name) {
    TextDiagramBox box = boxes.get(name);
    if (box == null) {
      throw new IllegalArgumentException("no part " + name);
    }
    return box;
  }

  private void place() {
    int row = 0;
    for (TextDiagramBox box : boxes.values()) {
      row = box.place(row);
    }
  }

  private void connect(Route route) {
    lines.add(
        new TextDiagramLine(
            box(route.from()).rowOfSend(route), box(route.to()).rowOfReceive(route)));
  }

  private List<String> draw() {
    Map<TextDiagramLine, Integer> lanes = lanes();
    int laneCount = lanes.values().stream().mapToInt(lane -> lane + 1).max().orElse(0);
    boolean fits = width(false) + LANES_WIDTH + 2 * laneCount <= WIDTH_MAX;
    List<StringBuilder> rows = new ArrayList<>();
    for (TextDiagramBox box : boxes.values()) {
      box.draw(width(!fits), !fits).forEach(line -> rows.add(new StringBuilder(line)));
    }
    if (fits) {
      TextDiagramLine.draw(rows, width(false), lanes, laneCount);
    }
    return rows.stream().map(row -> row.toString().stripTrailing()).toList();
  }

  private int width(boolean peers) {
    return boxes.values().stream().mapToInt(box -> box.width(peers)).max().orElse(0);
  }

  /** Which lane each line goes in; short lines lie inside. */
  private Map<TextDiagramLine, Integer> lanes() {
    List<TextDiagramLine> order = new ArrayList<>(lines);
    order.sort(
        Comparator.comparingInt(TextDiagramLine::length)
            .thenComparingInt(TextDiagramLine::from)
            .thenComparingInt(TextDiagramLine::to));
    Map<TextDiagramLine, Integer> lanes = new LinkedHashMap<>();
    for (TextDiagramLine line : order) {
      int lane = 0;
      while (isTaken(lanes, line, lane)) {
        lane++;
      }
      lanes.put(line, lane);
    }
    return lanes;
  }

  private static boolean isTaken(
      Map<TextDiagramLine, Integer> lanes, TextDiagramLine line, int lane) {
    return lanes.entrySet().stream()
        .anyMatch(other -> other.getValue() == lane && other.getKey().overlaps(line));
  }
}
