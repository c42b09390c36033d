package dev.dedalus.crds.manifest;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds a character that looks like a space, or is invisible, and makes a manifest invalid. Text
 * that was copied from a web page often has one, and YAML then reports an unrelated problem.
 */
final class UnusualSpaces {
  private static final Pattern INVISIBLE = Pattern.compile("[\\u200B\\u2060]");
  private static final Pattern UNUSUAL = Pattern.compile("[\\p{Zs}\\u200B\\u2060&&[^ ]]");
  private static final Pattern BEFORE_COMMENT_OR_QUOTE =
      Pattern.compile("(?m)^[^#\"'\\n]*?(" + UNUSUAL.pattern() + ")");

  private UnusualSpaces() {}

  /**
   * Returns the problem of the first unusual space, if such spaces affect the manifest's problems.
   * They are harmless in comments and in quoted strings, so one outside of those is preferred.
   *
   * @param problems the problems of the text
   * @param reader returns the problems of a corrected text
   */
  static Optional<ManifestProblem> find(
      String text, List<ManifestProblem> problems, Function<String, List<ManifestProblem>> reader) {
    Matcher any = UNUSUAL.matcher(text);
    if (!any.find()) {
      return Optional.empty();
    }
    String corrected = UNUSUAL.matcher(INVISIBLE.matcher(text).replaceAll("")).replaceAll(" ");
    if (outline(reader.apply(corrected)).equals(outline(problems))) {
      return Optional.empty();
    }
    Matcher outside = BEFORE_COMMENT_OR_QUOTE.matcher(text);
    return Optional.of(problem(text, outside.find() ? outside.start(1) : any.start()));
  }

  /** Leaves out messages, which may quote the character, and columns, which it may shift. */
  private static List<String> outline(List<ManifestProblem> problems) {
    return problems.stream()
        .map(problem -> problem.code() + " " + problem.place().line() + " " + problem.path())
        .toList();
  }

  private static ManifestProblem problem(String text, int at) {
    int line = 1 + (int) text.chars().limit(at).filter(character -> character == '\n').count();
    char found = text.charAt(at);
    return new ManifestProblem(
        ManifestCode.NOT_YAML,
        new Place(line, at - text.lastIndexOf('\n', at), 1),
        "",
        String.format(
            "YAML does not treat the %s (U+%04X) as white space",
            Character.getName(found).toLowerCase(Locale.ROOT), (int) found),
        Optional.of(
            INVISIBLE.matcher(String.valueOf(found)).matches()
                ? "remove this invisible character"
                : "replace it with an ordinary space"));
  }
}
