package dev.dedalus.planner.explain;

import java.util.ArrayList;
import java.util.List;

/** The rewrites of a plan in lines: what each changes, with the text of the rules that move. */
final class StepLines {
  private StepLines() {}

  static List<String> of(List<ExplainedStep> steps) {
    List<String> lines = new ArrayList<>();
    for (ExplainedStep step : steps) {
      lines.addAll(Paragraph.of(String.format("%3d  ", step.number()), step.words()));
      step.rules().forEach((id, text) -> lines.addAll(Paragraph.of("       " + id + "  ", text)));
    }
    return lines;
  }
}
