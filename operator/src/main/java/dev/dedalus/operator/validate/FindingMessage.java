package dev.dedalus.operator.validate;

import dev.dedalus.syntax.Finding;
import java.util.List;
import java.util.stream.Collectors;

/** Formats findings as a condition's message: code, location, problem and remedy. */
public final class FindingMessage {
  private static final int SHOWN_MAX = 5;

  private FindingMessage() {}

  /** Of the first few, and how many more there are. */
  static String of(List<Finding> findings) {
    String shown =
        findings.stream()
            .limit(SHOWN_MAX)
            .map(FindingMessage::of)
            .collect(Collectors.joining("\n"));
    int more = findings.size() - SHOWN_MAX;
    return more > 0 ? shown + "\nand " + more + " more" : shown;
  }

  /** Of one: {@code DED-0142 at line 12, column 5: ...; help: ...}. */
  public static String of(Finding finding) {
    StringBuilder text = new StringBuilder(finding.code());
    if (!finding.path().isEmpty()) {
      text.append(" at ").append(finding.path());
    } else if (finding.span().line() > 0) {
      text.append(" in ").append(finding.source().name());
      text.append(" at line ").append(finding.span().line());
      text.append(", column ").append(finding.span().column());
    }
    text.append(": ").append(finding.message());
    finding.help().ifPresent(help -> text.append("; ").append(help));
    return text.toString();
  }
}
