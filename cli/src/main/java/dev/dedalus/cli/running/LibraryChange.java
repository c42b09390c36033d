package dev.dedalus.cli.running;

import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.LibraryUse;
import dev.dedalus.library.RaftSchema;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Span;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a new library revision from an edit by the user. A plan file records only the expanded
 * program, and not the revision.
 */
final class LibraryChange {
  private LibraryChange() {}

  static boolean isLibraryProgram(Inputs inputs) {
    return LibraryUse.isLibraryProgram(inputs.program());
  }

  /**
   * Whether the program differs from that of a plan because of the library, and shows no edit. Two
   * kinds of edit go unnoticed if they come together with a new revision: a statement that is
   * deleted beside those of the library, and a changed rule of a service, for which each revision
   * generates other rules.
   */
  static boolean explains(Plan stored, Inputs inputs) {
    ParsedProgram before = stored.program().source();
    ParsedProgram after = inputs.program().source();
    if (!before.name().equals(after.name())) {
      return false;
    }
    if (isLibraryProgram(inputs)) {
      return !stored.programText().equals(ProgramText.of(inputs.program()));
    }
    Set<String> known = statements(before).map(Printer::print).collect(Collectors.toSet());
    List<Declaration> added =
        statements(after).filter(statement -> !known.contains(Printer.print(statement))).toList();
    Stream<Declaration> edits = added.stream().filter(statement -> isOwn(statement.span()));
    if (inputs.program().service().isPresent()) {
      edits = edits.filter(statement -> isNewTable(statement, before));
    }
    return added.stream().anyMatch(statement -> LibraryUse.isInLibrary(statement.span()))
        && edits.findAny().isEmpty()
        && !hasLostStatements(before, after);
  }

  /** Whether a component that includes nothing of the library has become shorter. */
  private static boolean hasLostStatements(ParsedProgram before, ParsedProgram after) {
    return after.declarations(Declaration.Component.class).stream()
        .filter(now -> now.body().stream().noneMatch(one -> LibraryUse.isInLibrary(one.span())))
        .anyMatch(now ->
            before.declarations(Declaration.Component.class).stream()
                .anyMatch(
                    old -> old.name().equals(now.name()) && old.body().size() > now.body().size()));
  }

  private static boolean isNewTable(Declaration statement, ParsedProgram before) {
    return statement instanceof Declaration.Table table
        && !table.name().startsWith(RaftSchema.PREFIX)
        && statements(before)
            .noneMatch(
                old -> old instanceof Declaration.Table other && other.name().equals(table.name()));
  }

  /** Returns the statements at both levels, and each component without its body. */
  private static Stream<Declaration> statements(ParsedProgram program) {
    return program.declarations().stream()
        .filter(declaration -> !(declaration instanceof Declaration.Test))
        .flatMap(declaration ->
            declaration instanceof Declaration.Component component
                ? Stream.concat(Stream.of(component.withBody(List.of())), component.body().stream())
                : Stream.of(declaration));
  }

  private static boolean isOwn(Span span) {
    return span.line() > 0 && !LibraryUse.isInLibrary(span);
  }
}
