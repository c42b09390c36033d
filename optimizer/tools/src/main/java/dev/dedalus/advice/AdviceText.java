package dev.dedalus.advice;

import dev.dedalus.planner.explain.Paragraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The short form of a search's results, without the diffs. */
public final class AdviceText {
  private static final String INDENTATION = "         ";

  private AdviceText() {}

  /** Returns a section with its title; empty if a complete search has found nothing. */
  public static String of(Tuning tuning) {
    List<String> paragraphs = new ArrayList<>();
    if (!tuning.advice().isEmpty()) {
      paragraphs.add(
          "Suggested edits, with predicted speed-ups over the unoptimized program;"
              + " `dedalus tune` shows and applies them");
    }
    for (Advice one : tuning.advice()) {
      List<String> lines =
          new ArrayList<>(
              Paragraph.of(
                  String.format(Locale.ROOT, "%5.1f x  ", one.speed().speedUp()), one.change()));
      lines.addAll(Paragraph.of(INDENTATION, one.effects().text()));
      paragraphs.add(String.join("\n", lines));
    }
    if (!tuning.isComplete()) {
      paragraphs.add("The search for edits ran out of time; `dedalus tune` searches longer.");
    }
    return paragraphs.stream().map(text -> text + "\n").collect(Collectors.joining("\n"));
  }
}
