package dev.dedalus.drawing;

import static dev.dedalus.drawing.Markup.number;

import dev.dedalus.planner.explain.CostedPlacement;
import dev.dedalus.planner.explain.ExplainedPlan;
import dev.dedalus.planner.explain.ShardNotes;
import java.util.ArrayList;
import java.util.List;

/** The dataflow before and after as one picture, a file of its own. */
public final class ExplanationSvg {
  private static final double MARGIN = 24;
  private static final double HEADING = 56;
  private static final double LINE = 16;
  private static final double BESIDE_MOST = 1400;

  private ExplanationSvg() {}

  /** The SVG document: the same plan gives the same bytes. */
  public static String of(ExplainedPlan plan) {
    List<Markup> panels = new ArrayList<>();
    Diagram.Drawn before = Diagram.of(plan.before(), false);
    double width = width(plan.before(), before);
    double height = HEADING + before.height();
    String name = plan.plan().program().source().name();
    String first = plan.after().isPresent() ? "Before" : "Unoptimized";
    panels.add(panel(first, plan.before(), before, MARGIN, MARGIN));
    if (plan.after().isPresent()) {
      CostedPlacement shown = plan.after().get();
      Diagram.Drawn after = Diagram.of(shown, false);
      boolean beside = width + width(shown, after) <= BESIDE_MOST;
      double left = beside ? width + 2 * MARGIN : 0;
      double top = beside ? 0 : height + 2 * MARGIN;
      panels.add(panel("After", shown, after, left + MARGIN, top + MARGIN));
      width = Math.max(width, left + width(shown, after));
      height = Math.max(height, top + HEADING + after.height());
    }
    height += 2 * MARGIN - LINE;
    List<Markup> legend = new ArrayList<>();
    for (String line : legend(plan)) {
      width = Math.max(width, TextWidth.of(line, 11));
      height += LINE;
      legend.add(Markup.of("text", "x", number(MARGIN), "y", number(height)).text(line));
    }
    String right = number(width + 2 * MARGIN);
    String bottom = number(height + MARGIN);
    return Markup.of(
                "svg",
                "xmlns",
                "http://www.w3.org/2000/svg",
                "class",
                "dataflow",
                "role",
                "group",
                "width",
                right,
                "height",
                bottom,
                "viewBox",
                "0 0 " + right + " " + bottom)
            .add(Markup.of("title").text("How requests go through " + name))
            .add(Markup.of("style").text(Resources.text("dataflow.css")))
            .add(Markup.of("rect", "class", "page", "width", "100%", "height", "100%"))
            .add(panels)
            .add(legend)
        + "\n";
  }

  private static List<String> legend(ExplainedPlan plan) {
    return plan.plan().placement().shards() == 1
        ? List.of(Diagram.LEGEND)
        : List.of(Diagram.LEGEND, ShardNotes.basis(plan.plan().program()), ShardNotes.NEVER_FALLS);
  }

  private static double width(CostedPlacement costed, Diagram.Drawn drawn) {
    return Math.max(drawn.width(), TextWidth.of(costed.summary(), 12));
  }

  private static Markup panel(
      String title, CostedPlacement costed, Diagram.Drawn drawn, double left, double top) {
    return Markup.of("g", "transform", "translate(%s %s)".formatted(number(left), number(top)))
        .add(Markup.of("text", "class", "heading", "y", "14").text(title))
        .add(Markup.of("text", "class", "summary", "y", "33").text(costed.summary()))
        .add(
            Markup.of("g", "transform", "translate(0 %s)".formatted(number(HEADING)))
                .add(drawn.content()));
  }
}
