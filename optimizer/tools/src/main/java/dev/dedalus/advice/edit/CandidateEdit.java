package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.EditableProgram;
import dev.dedalus.advice.source.ProgramTexts;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParsedProgram;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A valid program after a sequence of edits.
 *
 * @param rescheduled whether timers wait for other rows than in the original program
 */
public record CandidateEdit(EditableProgram editable, List<Change> changes, boolean rescheduled) {
  public CandidateEdit {
    changes = List.copyOf(changes);
  }

  /** Returns the unedited program. */
  public static CandidateEdit of(CheckedProgram program, ProgramTexts texts) {
    return new CandidateEdit(new EditableProgram(program, texts), List.of(), false);
  }

  public CheckedProgram program() {
    return editable.checked();
  }

  /** The steps as one clause. */
  public String summary() {
    return changes.stream().map(Change::summary).collect(Collectors.joining("; "));
  }

  /** Whether some step rests on an unproved claim. */
  public boolean isClaim() {
    return changes.stream().anyMatch(Change::isClaim);
  }

  /** The known differences of all steps. */
  public List<String> differences() {
    return changes.stream().flatMap(change -> change.differences().stream()).distinct().toList();
  }

  /** Whether this sequence changes everything that another one changes. */
  public boolean includes(CandidateEdit other) {
    return other.changes.stream()
        .allMatch(step -> changes.stream().anyMatch(own -> own.subject().equals(step.subject())));
  }

  /** Applies a further edit that replaces the declarations; empty if the result has errors. */
  Optional<CandidateEdit> with(List<Declaration> declarations, Change change) {
    return editable.with(declarations).map(next -> then(next, change));
  }

  /** The same for an edit whose effects clients could all notice. */
  Optional<CandidateEdit> with(
      List<Declaration> declarations, String summary, List<String> differences) {
    return with(declarations, new Change(summary, differences, List.of()));
  }

  CandidateEdit then(EditableProgram next, Change change) {
    return new CandidateEdit(
        next,
        Stream.concat(
                changes.stream().filter(earlier -> !earlier.subject().equals(change.subject())),
                Stream.of(change))
            .toList(),
        rescheduled);
  }

  /** Analyzes the author's rules, without those of reliable channels. */
  ValueFlow flow() {
    return new ValueFlow(editable.withOrdinaryChannels());
  }

  ParsedProgram source() {
    return editable.tree();
  }

  /** Returns a copy that is marked as changing what timers wait for. */
  CandidateEdit withOtherTimers() {
    return new CandidateEdit(editable, changes, true);
  }

  Declaration.Component component(String name) {
    return source().declarations(Declaration.Component.class).stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  List<Declaration> statements(String component) {
    return component(component).body();
  }

  /** Returns all declarations, with another body for one component. */
  List<Declaration> replaced(String component, List<Declaration> statements) {
    return replaced(component(component).withBody(statements));
  }

  /** Returns all declarations, with another version of one component. */
  List<Declaration> replaced(Declaration.Component component) {
    return source().declarations().stream()
        .map(one ->
            one instanceof Declaration.Component old && old.name().equals(component.name())
                ? component
                : one)
        .toList();
  }
}
