package dev.dedalus.syntax;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Prints diagnostics as text: the position in the form that editors recognize, the underlined
 * source line, related positions, and help.
 *
 * <pre>
 * voting.ded:14:29: error DED-0101: unknown relation `vots`
 *  14 |   tally(c, id, count(s)) :- vots(s, c, id, _).
 *     |                             ^^^^^^^^^^^^^^^^^
 * help: did you mean `votes`?
 * </pre>
 */
public final class DiagnosticText {
  private final StringBuilder out = new StringBuilder();
  private final Map<SourceText, QuotedLines> lines = new HashMap<>();

  private DiagnosticText() {}

  /** Returns the findings in order, separated by empty lines. */
  public static String print(List<Finding> findings) {
    DiagnosticText printer = new DiagnosticText();
    findings.forEach(printer::append);
    return printer.out.toString();
  }

  /** Returns the diagnostics of a program, given the name and the content of its file. */
  public static String print(String file, String text, List<Diagnostic> diagnostics) {
    return print(Finding.of(new SourceText(file, text), diagnostics));
  }

  private void append(Finding finding) {
    out.append(out.isEmpty() ? "" : "\n");
    String label = (finding.error() ? "error " : "warning ") + finding.code();
    append(finding.source(), finding.span(), label + ": " + finding.message());
    for (Finding.Related related : finding.related()) {
      append(related.source(), related.span(), related.message());
    }
    finding.help().ifPresent(help -> out.append("help: ").append(help).append('\n'));
  }

  private void append(SourceText source, Span span, String message) {
    out.append(source.name()).append(':');
    if (span.line() > 0) {
      out.append(span.line()).append(':').append(span.column()).append(':');
    }
    out.append(' ').append(message).append('\n');
    lines.computeIfAbsent(source, _ -> new QuotedLines(source.text())).quote(span, out);
  }
}
