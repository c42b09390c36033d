package dev.dedalus.syntax;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The comments of a program that silence intended warnings, such as {@code // allow DED-0904: the
 * log is kept forever}. They are comments so that they change neither the plan nor its hash.
 */
public final class AllowComments {
  private final FileAllowances own;
  private final Map<String, FileAllowances> included = new HashMap<>();

  /** Reads the comments of a program whose included files have been expanded. */
  public AllowComments(ParsedProgram program) {
    this.own = FileAllowances.ofProgram(program.file(), program.text());
    program.declarations().stream()
        .flatMap(one ->
            one instanceof Declaration.Component component
                ? component.body().stream()
                : Stream.of(one))
        .flatMap(statement -> statement.span().included().stream())
        .forEach(
            file -> included.computeIfAbsent(file.name(), _ -> FileAllowances.ofIncluded(file)));
  }

  /** Whether a comment silences this code at this place. */
  public boolean allows(DiagnosticCode code, Span place) {
    Optional<FileAllowances> file =
        place.included().isEmpty()
            ? Optional.of(own)
            : place.included().map(text -> included.get(text.name()));
    return own.allowsEverywhere(code) || file.filter(one -> one.allows(code, place)).isPresent();
  }

  /** The warnings about comments that name a code which cannot be silenced. */
  public List<Diagnostic> problems() {
    List<Diagnostic> problems = new ArrayList<>(own.problems());
    included.values().forEach(file -> problems.addAll(file.problems()));
    return problems;
  }
}
