package dev.dedalus.advice.source;

import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.Lexeme;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Changes, inserts, moves and deletes the statements of one file, and leaves all other characters
 * alone.
 */
final class FileRewriter {
  private static final String INDENTATION = "  ";
  private static final Pattern REST_OF_LINE =
      Pattern.compile("[ \\t]*((//|#)[^\\r\\n]*)?(?=\\r?\\n|\\z)");

  private final Optional<String> included;
  private final String text;
  private final String prefix;
  private final String newline;
  private final List<PrintedStatement> before;
  private final List<Integer> lineStarts = new ArrayList<>(List.of(0));
  private final NavigableMap<Integer, List<Lexeme>> statementsByOffset = new TreeMap<>();
  private final List<Replacement> replacements = new ArrayList<>();

  private record Replacement(int start, int end, String text) {}

  /**
   * Prepares one call of {@link #rewrite}.
   *
   * @param included the name of the file, unless it is the program's own text
   * @param prefix the prefix that the file's names have in the statements
   * @param before the statements of all files
   */
  FileRewriter(
      Optional<String> included, String text, String prefix, List<PrintedStatement> before) {
    this.included = included;
    this.text = text;
    this.prefix = prefix;
    this.before = before;
    this.newline = TextDiff.newline(text);
    TextDiff.lines(text).forEach(line -> lineStarts.add(lineStarts.getLast() + line.length()));
    Lexeme.byStatement(text)
        .forEach(tokens -> statementsByOffset.put(tokens.getFirst().start(), tokens));
  }

  String rewrite(List<PrintedStatement> after) {
    rewriteBlock(before, after);
    replacements.sort(
        Comparator.comparingInt(Replacement::start).thenComparingInt(Replacement::end));
    StringBuilder out = new StringBuilder();
    int copied = 0;
    for (Replacement next : replacements) {
      out.append(text, copied, Math.max(copied, next.start())).append(next.text());
      copied = Math.max(copied, next.end());
    }
    return out.append(text, copied, text.length()).toString();
  }

  private void rewriteBlock(List<PrintedStatement> old, List<PrintedStatement> wanted) {
    old.stream().filter(one -> isHere(one) && one.in(wanted).isEmpty()).forEach(this::delete);
    Optional<PrintedStatement> previous = Optional.empty();
    List<PrintedStatement> waiting = new ArrayList<>();
    for (PrintedStatement statement : wanted) {
      Optional<PrintedStatement> former = statement.in(old);
      if (former.isPresent()) {
        if (isHere(statement)) {
          waiting.forEach(added -> insertBefore(statement, added));
          replacements.add(
              new Replacement(start(statement), end(statement), merged(former.get(), statement)));
        }
        waiting.clear();
        rewriteBlock(former.get().body(), statement.body());
        previous = former.filter(one -> !one.isBlock());
      } else if (previous.isEmpty() || statement.isBlock()) {
        waiting.add(statement);
      } else if (isHere(previous.get())) {
        int at = endWithComment(previous.get());
        replacements.add(
            new Replacement(at, at, newline + added(statement, indentation(previous.get()))));
      }
    }
  }

  private void insertBefore(PrintedStatement next, PrintedStatement statement) {
    int at = startWithComments(next);
    replacements.add(
        new Replacement(
            at,
            at,
            added(statement, indentation(next)) + newline.repeat(statement.isBlock() ? 2 : 1)));
  }

  private void delete(PrintedStatement statement) {
    int end = endWithComment(statement);
    boolean isAlone = startsLine(statement) && text.startsWith(newline, end);
    replacements.add(
        new Replacement(startWithComments(statement), isAlone ? end + newline.length() : end, ""));
  }

  /**
   * Returns the lines of a new statement. One that has moved from another block brings its
   * comments.
   */
  private String added(PrintedStatement statement, String indentation) {
    if (statement.isBlock()) {
      return statement.body().stream()
          .map(inner -> added(inner, indentation + INDENTATION) + newline)
          .collect(
              Collectors.joining(
                  "", indentation + statement.text() + " {" + newline, indentation + "}"));
    }
    return before.stream()
        .flatMap(block -> statement.in(block.body()).stream())
        .filter(this::isHere)
        .findFirst()
        .map(former ->
            text.substring(startWithComments(former), start(former))
                + merged(former, statement)
                + text.substring(end(former), endWithComment(former)))
        .orElseGet(() -> indentation + withoutPrefix(statement));
  }

  private String merged(PrintedStatement former, PrintedStatement statement) {
    String written = text.substring(start(former), end(former));
    return former.text().equals(statement.text())
        ? written
        : TokenMerge.of(written, withoutPrefix(former), withoutPrefix(statement));
  }

  private String withoutPrefix(PrintedStatement statement) {
    return statement.text().replaceAll("(?<![\\w:])" + Pattern.quote(prefix), "");
  }

  private boolean isHere(PrintedStatement statement) {
    return statement.span().line() > 0
        && statement.span().included().map(IncludedText::name).equals(included);
  }

  private List<Lexeme> tokens(PrintedStatement statement) {
    int offset = lineStarts.get(statement.span().line() - 1) + statement.span().column() - 1;
    return Objects.requireNonNull(statementsByOffset.floorEntry(offset)).getValue();
  }

  private int start(PrintedStatement statement) {
    return tokens(statement).getFirst().start();
  }

  private int end(PrintedStatement statement) {
    return tokens(statement).getLast().end();
  }

  private int lineStart(int offset) {
    return text.lastIndexOf('\n', offset - 1) + 1;
  }

  private boolean startsLine(PrintedStatement statement) {
    return text.substring(lineStart(start(statement)), start(statement)).isBlank();
  }

  private String indentation(PrintedStatement statement) {
    return startsLine(statement)
        ? text.substring(lineStart(start(statement)), start(statement))
        : INDENTATION;
  }

  /** The comment lines directly above a statement belong to it, and may silence its warnings. */
  private int startWithComments(PrintedStatement statement) {
    if (!startsLine(statement)) {
      return start(statement);
    }
    int at = lineStart(start(statement));
    while (at > 0 && text.substring(lineStart(at - 1), at).strip().matches("(//|#).*")) {
      at = lineStart(at - 1);
    }
    return at;
  }

  private int endWithComment(PrintedStatement statement) {
    Matcher rest = REST_OF_LINE.matcher(text).region(end(statement), text.length());
    return rest.lookingAt() ? rest.end() : end(statement);
  }
}
