package dev.dedalus.advice.edit;

import java.util.List;

/**
 * One step in a sequence of edits.
 *
 * @param subject what the step changes; a later step with the same subject supersedes it
 * @param summary an imperative clause
 * @param differences sentences on what clients could notice, even if no comparison finds it
 * @param notes sentences on other effects
 * @param isClaim whether the step is correct only if an unproved claim about the program holds
 */
public record Change(
    String subject, String summary, List<String> differences, List<String> notes, boolean isClaim) {
  public Change {
    differences = List.copyOf(differences);
    notes = List.copyOf(notes);
  }

  Change(String subject, String summary, List<String> differences, List<String> notes) {
    this(subject, summary, differences, notes, false);
  }

  Change(String summary, List<String> differences, List<String> notes) {
    this(summary, summary, differences, notes);
  }
}
