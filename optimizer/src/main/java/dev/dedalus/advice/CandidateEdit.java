package dev.dedalus.advice;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParsedProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An edited program that passes all checks.
 *
 * @param changes one clause for each edit, such as {@code carry `user` in `passed`}
 * @param meanings one sentence for each side effect of the edits
 * @param rescheduled whether timers wait for other rows than in the original program
 */
record CandidateEdit(
    CheckedProgram program, List<String> changes, List<String> meanings, boolean rescheduled) {
  CandidateEdit {
    changes = List.copyOf(changes);
    meanings = List.copyOf(meanings);
  }

  /** The unedited program. */
  static CandidateEdit of(CheckedProgram program) {
    return new CandidateEdit(program, List.of(), List.of(), false);
  }

  /**
   * Applies a further edit that replaces the declarations; empty if the result has errors. Tests
   * that no longer compile are left out.
   */
  Optional<CandidateEdit> with(
      List<Declaration> declarations, String change, List<String> meaning) {
    List<String> longer = new ArrayList<>(changes);
    longer.add(change);
    List<String> more = new ArrayList<>(meanings);
    more.addAll(meaning);
    return checked(declarations)
        .or(() -> withCompilingTests(declarations))
        .map(next ->
            new CandidateEdit(
                program.durable() ? next.logged() : next.ephemeral(), longer, more, rescheduled));
  }

  private Optional<CheckedProgram> withCompilingTests(List<Declaration> declarations) {
    List<Declaration> tests =
        declarations.stream().filter(Declaration.Test.class::isInstance).toList();
    List<Declaration> others =
        declarations.stream().filter(one -> !(one instanceof Declaration.Test)).toList();
    if (tests.isEmpty() || checked(others).isEmpty()) {
      return Optional.empty();
    }
    Stream<Declaration> compiling =
        tests.stream()
            .filter(test ->
                checked(Stream.concat(others.stream(), Stream.of(test)).toList()).isPresent());
    return checked(Stream.concat(others.stream(), compiling).toList());
  }

  private Optional<CheckedProgram> checked(List<Declaration> declarations) {
    return Checker.check(source().withDeclarations(declarations), program.parameters()).program();
  }

  /** Returns the text that the author can edit, which is not the expansion of a service. */
  ParsedProgram source() {
    return program.service().map(ReplicatedService::written).orElse(program.source());
  }

  /** Returns a copy that is marked as changing what timers wait for. */
  CandidateEdit withOtherTimers() {
    return new CandidateEdit(program, changes, meanings, true);
  }

  /** The statements of a component. */
  List<Declaration> statements(String component) {
    return program.source().declarations().stream()
        .filter(Declaration.Component.class::isInstance)
        .map(Declaration.Component.class::cast)
        .filter(candidate -> candidate.name().equals(component))
        .findFirst()
        .orElseThrow()
        .body();
  }

  /** All statements, those of one component replaced. */
  List<Declaration> replaced(String component, List<Declaration> statements) {
    return program.source().declarations().stream()
        .map(declaration ->
            declaration instanceof Declaration.Component one && one.name().equals(component)
                ? withBody(one, statements)
                : declaration)
        .toList();
  }

  static Declaration.Component withBody(
      Declaration.Component component, List<Declaration> statements) {
    return new Declaration.Component(
        component.name(),
        component.instances(),
        component.survives(),
        component.keeps(),
        component.ready(),
        statements,
        component.nameSpan(),
        component.span());
  }
}
