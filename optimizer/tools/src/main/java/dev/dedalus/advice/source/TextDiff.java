package dev.dedalus.advice.source;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import java.util.List;
import java.util.regex.Pattern;

/** Two versions of a named text. */
public record TextDiff(String name, String before, String after) {
  private static final int CONTEXT_LINES = 3;

  /**
   * Lines that replace others.
   *
   * @param start the index of the first replaced line, from 0
   * @param added the new lines, with their terminators
   */
  public record Hunk(int start, int removed, List<String> added) {}

  /** Splits a text into lines that keep their terminators. */
  public static List<String> lines(String text) {
    return Pattern.compile("(?<=\n)").splitAsStream(text).toList();
  }

  /** Returns the line terminator that a text uses. */
  public static String newline(String text) {
    return text.contains("\r\n") ? "\r\n" : "\n";
  }

  /** Lists the changes in the order of the text. */
  public List<Hunk> hunks() {
    return DiffUtils.diff(lines(before), lines(after)).getDeltas().stream()
        .map(delta ->
            new Hunk(
                delta.getSource().getPosition(),
                delta.getSource().size(),
                delta.getTarget().getLines()))
        .toList();
  }

  /** Returns a unified diff for {@code patch -p0}. */
  public String unified() {
    // Without the tab, `patch` ends a name at its first space.
    String label = name.contains(" ") ? name + "\t" : name;
    List<String> diff =
        UnifiedDiffUtils.generateUnifiedDiff(
            label,
            label,
            lines(before),
            DiffUtils.diff(lines(before), lines(after)),
            CONTEXT_LINES);
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < diff.size(); i++) {
      String line = diff.get(i);
      out.append(line);
      if (!line.endsWith("\n")) {
        out.append(i < 2 || line.startsWith("@@") ? "\n" : "\n\\ No newline at end of file\n");
      }
    }
    return out.toString();
  }
}
