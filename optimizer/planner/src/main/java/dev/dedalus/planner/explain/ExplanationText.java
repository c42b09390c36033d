package dev.dedalus.planner.explain;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The explanation of a plan as text, in lines of at most 100 columns. */
public final class ExplanationText {
  private final ExplainedPlan plan;
  private final List<String> lines = new ArrayList<>();

  private ExplanationText(ExplainedPlan plan) {
    this.plan = plan;
  }

  /** Returns the plan, its speed-up, its bottleneck, and what would make it faster. */
  public static String summary(ExplainedPlan plan) {
    return String.join("\n", PlanSummary.of(plan)) + "\n";
  }

  /**
   * Returns the summary, followed by the dataflow before and after, the load of each part with its
   * cost terms, the rewrites, and the refusals.
   */
  public static String of(ExplainedPlan plan) {
    ExplanationText text = new ExplanationText(plan);
    text.explain();
    return summary(plan) + "\n" + String.join("\n", text.lines) + "\n";
  }

  private void explain() {
    Optional<CostedPlacement> after = plan.after();
    String before = (after.isPresent() ? "Before: " : "Unoptimized: ") + plan.before().summary();
    section(before, TextDiagram.of(plan.before()));
    after.ifPresent(shown -> section("After: " + shown.summary(), TextDiagram.of(shown)));
    section(
        "CPU time per request on one node, in µs, and utilization at peak throughput",
        LoadTable.of(plan));
    section("Rewrites", StepLines.of(plan.steps()));
    section(
        "Gates",
        GateNotes.of(plan.shown()).stream()
            .flatMap(note -> Paragraph.of("  ", note).stream())
            .toList());
    section("Shards", shards(plan.plan().placement()));
    section("Refused (* would have helped)", RefusalLines.of(plan.obstacles()));
    lines.removeLast();
  }

  private void section(String title, List<String> content) {
    if (!content.isEmpty()) {
      lines.add(title);
      lines.add("");
      lines.addAll(content);
      lines.add("");
    }
  }

  private static List<String> shards(Placement placement) {
    List<String> lines = new ArrayList<>();
    ShardNotes.of(placement).forEach(note -> lines.addAll(Paragraph.of("  ", note)));
    if (placement.shards() > 1) {
      lines.add("");
      for (Part part : placement.parts()) {
        lines.add(
            "  Each node of "
                + part.name()
                + " hosts "
                + ShardNotes.perNode(placement, part)
                + ".");
      }
    }
    return lines;
  }
}
