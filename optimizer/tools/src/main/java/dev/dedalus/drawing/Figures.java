package dev.dedalus.drawing;

import static dev.dedalus.drawing.Markup.number;

import java.util.ArrayList;
import java.util.List;

/** Boxes and labels: how large they are, and what they look like. */
final class Figures {
  private static final double SMALL = 11;
  private static final double LINE = 14;

  /** Between a wire and its label. */
  private static final double ASIDE = 8;

  private static final double LABEL_MOST = 150;

  private static final double NAME = 14.5;
  private static final double PADDING = 11;
  private static final double BOX_LEAST = 176;
  private static final double BOX_MOST = 250;

  /** Name, size and load, bar. */
  private static final double BOX_HEIGHT = 52;

  /** Many nodes are a stack of at most so many sheets. */
  private static final int SHEETS_MOST = 3;

  private static final double SHEET = 3;

  private Figures() {}

  static Slot slot(Wire wire) {
    double widest =
        wire.label().stream()
            .mapToDouble(line -> TextWidth.of(text(line, LABEL_MOST), SMALL))
            .max()
            .orElse(0);
    return Slot.ofWire(widest + 2 * ASIDE, wire.label().size() * LINE, ASIDE / 2);
  }

  static Slot slot(Box box) {
    double widest =
        Math.max(
            TextWidth.of(box.heading(), NAME),
            TextWidth.of(box.size() + box.load(), SMALL) + PADDING);
    for (Wire.Line line : box.lines()) {
      widest = Math.max(widest, TextWidth.of(text(line, LABEL_MOST), SMALL) + LINE);
    }
    double width = Math.clamp(widest + 2 * PADDING, BOX_LEAST, BOX_MOST) + stack(box);
    return Slot.of(box, width, BOX_HEIGHT + LINE * box.lines().size() + stack(box));
  }

  /** How far the sheets of a stack stand out. */
  private static double stack(Box box) {
    return SHEET * (Math.min(box.nodes(), SHEETS_MOST) - 1);
  }

  private static String text(Wire.Line line, double most) {
    String rate = line.rate().isEmpty() ? "" : " " + line.rate();
    return TextWidth.shortened(line.text(), SMALL, most - TextWidth.of(rate, SMALL)) + rate;
  }

  /** The label of a wire that runs at a distance from the left. */
  static List<Markup> label(Wire wire, double left, double top) {
    List<Markup> lines = new ArrayList<>();
    double y = top;
    for (Wire.Line line : wire.label()) {
      lines.add(line(line, left + ASIDE, y + SMALL, LABEL_MOST));
      y += LINE;
    }
    return lines;
  }

  private static Markup line(Wire.Line line, double x, double y, double most) {
    String text = text(line, most);
    String words = text.substring(0, text.length() - line.rate().length());
    Markup label = Markup.of("text", "x", number(x), "y", number(y)).text(words);
    return line.rate().isEmpty()
        ? label
        : label.add(Markup.of("tspan", "class", "rate").text(line.rate()));
  }

  /** A box of at least the size that its slot has. */
  static Markup box(Box box, double left, double top, double outerWidth, double outerHeight) {
    double width = outerWidth - stack(box);
    double height = outerHeight - stack(box);
    Markup group = Markup.of("g", "class", box.busiest() ? "part busiest" : "part");
    group.add(Markup.of("title").text(box.title()));
    for (double out = stack(box); out >= 0; out -= SHEET) {
      group.add(card(left + out, top + out, width, height));
    }
    double x = left + PADDING;
    double inner = width - 2 * PADDING;
    String name = TextWidth.shortened(box.heading(), NAME, inner);
    group.add(
        Markup.of("text", "class", "name", "x", number(x), "y", number(top + 19)).text(name),
        Markup.of("text", "x", number(x), "y", number(top + 34)).text(box.size()),
        Markup.of(
                "text",
                "class",
                "load",
                "text-anchor",
                "end",
                "x",
                number(x + inner),
                "y",
                number(top + 34))
            .text(box.load()),
        bar("track", x, top + 40, inner),
        bar("bar", x, top + 40, inner * box.share()));
    double y = top + BOX_HEIGHT + SMALL - 4;
    for (Wire.Line line : box.lines()) {
      group.add(line(line, x + LINE, y, LABEL_MOST));
      y += LINE;
    }
    return box.lines().isEmpty()
        ? group
        : group.add(circle(x + 4, top + BOX_HEIGHT + SMALL / 2 - 2));
  }

  private static Markup card(double left, double top, double width, double height) {
    return box("card", left, top, width, height, 7);
  }

  private static Markup bar(String kind, double left, double top, double width) {
    return box(kind, left, top, width, 5, 2.5);
  }

  private static Markup box(
      String kind, double left, double top, double width, double height, double corner) {
    return Markup.of(
        "rect",
        "class",
        kind,
        "x",
        number(left),
        "y",
        number(top),
        "width",
        number(width),
        "height",
        number(height),
        "rx",
        number(corner));
  }

  /** An arrow in a circle: what follows is sent among the nodes of the part itself. */
  private static Markup circle(double x, double y) {
    String path =
        "M%s %sa3.6 3.6 0 1 1-3.2-2M%s %sl2.6-.4-1.6-2.2"
            .formatted(number(x + 3.6), number(y), number(x - .6), number(y - 1.4));
    return Markup.of("path", "class", "among", "d", path);
  }
}
