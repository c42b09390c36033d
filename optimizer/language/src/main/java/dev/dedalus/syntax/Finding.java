package dev.dedalus.syntax;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * An error or a warning about a program, a manifest or a list of steps.
 *
 * @param source the text that contains it
 * @param code a stable code such as {@code DED-0142}, which has a page under docs/errors/
 * @param error true for an error, and false for a warning
 * @param span its position; {@link Span#NONE} for the text as a whole
 * @param path the field of a manifest; empty elsewhere
 * @param message what is wrong, one sentence
 * @param help what is allowed or what to do instead
 * @param related other positions that explain it
 */
public record Finding(
    SourceText source,
    String code,
    boolean error,
    Span span,
    String path,
    String message,
    Optional<String> help,
    List<Related> related) {
  public Finding {
    related = List.copyOf(related);
  }

  /** Another position that explains a finding. */
  public record Related(SourceText source, Span span, String message) {}

  /** Converts the diagnostics of the program {@code source}. */
  public static List<Finding> of(SourceText source, List<Diagnostic> diagnostics) {
    return diagnostics.stream().map(diagnostic -> of(source, diagnostic)).toList();
  }

  /** Converts a diagnostic of the program {@code source}. */
  public static Finding of(SourceText source, Diagnostic diagnostic) {
    return new Finding(
        source(source, diagnostic.span()),
        diagnostic.code().code(),
        diagnostic.isError() || diagnostic.isRefusal(),
        diagnostic.span(),
        "",
        diagnostic.message(),
        diagnostic.help(),
        diagnostic.related().stream()
            .map(related ->
                new Related(source(source, related.span()), related.span(), related.message()))
            .toList());
  }

  /** Returns the text that contains a position, which may be that of an included file. */
  private static SourceText source(SourceText program, Span span) {
    return span.included().map(file -> new SourceText(file.name(), file.text())).orElse(program);
  }

  /** Whether its code is one that keeps only a new program from running. */
  public boolean isRefusal() {
    return Arrays.stream(DiagnosticCode.values())
        .anyMatch(
            one -> one.severity() == DiagnosticCode.Severity.REFUSAL && one.code().equals(code));
  }

  /** Returns this finding as a warning. */
  public Finding asWarning() {
    return new Finding(source, code, false, span, path, message, help, related);
  }

  /** An error without related places. */
  public static Finding error(
      SourceText source, String code, Span span, String path, String message, String help) {
    Optional<String> remedy = help.isEmpty() ? Optional.empty() : Optional.of(help);
    return new Finding(source, code, true, span, path, message, remedy, List.of());
  }
}
