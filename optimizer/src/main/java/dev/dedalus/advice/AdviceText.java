package dev.dedalus.advice;

import dev.dedalus.plan.explain.Paragraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Advice for people, in lines of at most 100 columns but for rules, which stay whole. */
public final class AdviceText {
  private static final String INDENTATION = "         ";

  private AdviceText() {}

  /** A section with its title; empty if there is no advice. */
  public static String of(List<Advice> advice) {
    if (advice.isEmpty()) {
      return "";
    }
    List<String> lines = new ArrayList<>();
    lines.add("Suggested changes to the program, each with its predicted speed-up");
    for (Advice one : advice) {
      lines.add("");
      lines.addAll(
          Paragraph.of(
              String.format(Locale.ROOT, "  %3.1f x  ", one.gain()),
              one.component() + ": " + one.change()));
      lines.addAll(Paragraph.of(INDENTATION, one.meaning()));
      if (!one.tests().text().isEmpty()) {
        lines.addAll(Paragraph.of(INDENTATION, one.tests().text()));
      }
      for (Advice.Line line : one.lines()) {
        lines.add(String.format(Locale.ROOT, "%s%-9s %s", INDENTATION, line.place(), line.text()));
      }
    }
    return String.join("\n", lines) + "\n";
  }
}
