package dev.dedalus.cli;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Draws the performance page's table of speed-ups from rewrites as an SVG plot against pods. */
final class ThroughputPlot {
  private static final String HEADER = "| Sample | `maxPods` | Pods | Speed-up | Predicted |";
  private static final Pattern CELL_BORDER = Pattern.compile("`? *\\| *`?");

  private static final int LEFT = 60;
  private static final int RIGHT = 540;
  private static final int TOP = 50;
  private static final int BOTTOM = 350;
  private static final int PODS_PER_TICK = 5;
  private static final int SPEED_UP_PER_TICK = 2;

  /** Colours of Okabe and Ito's palette, which colour-blind readers can tell apart. */
  private static final List<String> COLOURS =
      List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000");

  private static final String HEAD =
      """
      <svg xmlns="http://www.w3.org/2000/svg" role="img" width="740" height="405" viewBox="0 0 740 405"
        font-family="system-ui, sans-serif" font-size="13" fill="#1f2328">
      <title>Throughput against pods</title>
      <rect width="740" height="405" fill="#ffffff"/>
      <text x="60" y="28">Without a WAL; nodes as threads of one JVM, under equal CPU quotas</text>
      <text x="300" y="392" text-anchor="middle">Pods, including routers</text>
      <text transform="translate(22 200) rotate(-90)" text-anchor="middle">Throughput (unoptimized = 1)</text>
      """;

  /** One measured plan. */
  record Point(String sample, int pods, double speedUp) {}

  private final List<Point> points;
  private final int podsMax;
  private final int speedUpMax;

  ThroughputPlot(List<Point> points) {
    this.points = List.copyOf(points);
    int pods = points.stream().mapToInt(Point::pods).max().orElseThrow();
    double speedUp = points.stream().mapToDouble(Point::speedUp).max().orElseThrow();
    this.podsMax = PODS_PER_TICK * Math.ceilDiv(pods, PODS_PER_TICK);
    this.speedUpMax = SPEED_UP_PER_TICK * (int) Math.ceil(speedUp / SPEED_UP_PER_TICK);
  }

  /** Reads the rows of the table from the lines of the page. */
  static List<Point> read(List<String> page) {
    int header = page.indexOf(HEADER);
    if (header < 0) {
      throw new IllegalArgumentException("the page has no table with the header " + HEADER);
    }
    return page.stream()
        .skip(header + 2L)
        .takeWhile(line -> line.startsWith("|"))
        .map(ThroughputPlot::point)
        .toList();
  }

  private static Point point(String row) {
    String[] cells = CELL_BORDER.split(row, -1);
    return new Point(cells[1], Integer.parseInt(cells[3]), Double.parseDouble(cells[4]));
  }

  /** Returns the plot, with a line for each sample that has more than one point. */
  String svg() {
    StringBuilder svg = new StringBuilder(HEAD);
    axes(svg);
    Map<String, List<Point>> samples =
        points.stream().collect(groupingBy(Point::sample, LinkedHashMap::new, toList()));
    List<List<Point>> lines = samples.values().stream().filter(line -> line.size() > 1).toList();
    for (int i = 0; i < lines.size(); i++) {
      line(svg, lines.get(i), COLOURS.get(i), TOP + 10 + 22 * i);
    }
    return svg.append("</svg>\n").toString();
  }

  private void axes(StringBuilder svg) {
    for (int speedUp = 0; speedUp <= speedUpMax; speedUp += SPEED_UP_PER_TICK) {
      long y = y(speedUp);
      add(svg, "<path stroke='#d8dadd' d='M%d %dH%d'/>".formatted(LEFT, y, RIGHT));
      add(
          svg,
          "<text x='%d' y='%d' text-anchor='end'>%d</text>".formatted(LEFT - 8, y + 4, speedUp));
    }
    for (int pods = 0; pods <= podsMax; pods += PODS_PER_TICK) {
      add(svg, "<path stroke='#57606a' d='M%d %dv5'/>".formatted(x(pods), BOTTOM));
      add(
          svg,
          "<text x='%d' y='%d' text-anchor='middle'>%d</text>"
              .formatted(x(pods), BOTTOM + 20, pods));
    }
    add(
        svg,
        "<path stroke='#57606a' fill='none' d='M%d %dV%dH%d'/>"
            .formatted(LEFT, TOP, BOTTOM, RIGHT));
  }

  private void line(StringBuilder svg, List<Point> line, String colour, int legendY) {
    String corners =
        line.stream().map(p -> x(p.pods()) + "," + y(p.speedUp())).collect(joining(" "));
    add(svg, "<g stroke='%s' fill='%s' stroke-width='2'>".formatted(colour, colour));
    add(svg, "<polyline fill='none' points='%s'/>".formatted(corners));
    for (Point point : line) {
      add(svg, "<circle cx='%d' cy='%d' r='2.5'/>".formatted(x(point.pods()), y(point.speedUp())));
    }
    add(svg, "<path stroke-width='4' d='M%d %dh20'/></g>".formatted(RIGHT + 16, legendY - 4));
    add(
        svg,
        "<text x='%d' y='%d'>%s</text>".formatted(RIGHT + 44, legendY, line.getFirst().sample()));
  }

  private long x(int pods) {
    return LEFT + Math.round((double) pods / podsMax * (RIGHT - LEFT));
  }

  private long y(double speedUp) {
    return BOTTOM - Math.round(speedUp / speedUpMax * (BOTTOM - TOP));
  }

  private static void add(StringBuilder svg, String element) {
    svg.append(element).append('\n');
  }
}
