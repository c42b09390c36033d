package dev.dedalus.syntax;

import dev.dedalus.syntax.grammar.DedalusLexer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/**
 * The {@code allow} comments of one file, and the statements that they cover.
 *
 * <p>A comment on its own line covers the next statement, and a comment after code covers the
 * statements on its line. A component or test includes its statements. A comment at the {@code
 * program} header covers the whole program. An error can be allowed only for a single statement.
 */
final class FileAllowances {
  private static final Pattern MARKER = Pattern.compile("allow[ \\t]+DED-");
  private static final Pattern COMMENT =
      Pattern.compile(
          "/\\*.*?\\*/|(?://|#)[ \\t]*(allow[ \\t]+DED-[-DE0-9, \\t]*)?[^\\r\\n]*", Pattern.DOTALL);
  private static final Pattern CODE = Pattern.compile("DED-[0-9]*");

  private final String text;
  private final Optional<IncludedText> included;

  /** The end of each statement by its start. A statement extends to its next sibling. */
  private final NavigableMap<Long, Long> statements = new TreeMap<>();

  private final Set<Long> componentStarts = new HashSet<>();
  private final Map<DiagnosticCode, List<Range>> ranges = new EnumMap<>(DiagnosticCode.class);
  private final Set<DiagnosticCode> everywhere = EnumSet.noneOf(DiagnosticCode.class);
  private final List<Diagnostic> problems = new ArrayList<>();

  /** Positions from {@code start} to just before {@code end}. */
  private record Range(long start, long end) {}

  private FileAllowances(String text, Optional<IncludedText> included) {
    this.text = text;
    this.included = included;
  }

  static FileAllowances ofProgram(String file, String text) {
    FileAllowances found = new FileAllowances(text, Optional.empty());
    if (MARKER.matcher(text).find()) {
      Parser.parse(file, text).program().ifPresent(parsed -> found.read(parsed.declarations()));
    }
    return found;
  }

  static FileAllowances ofIncluded(IncludedText file) {
    FileAllowances found = new FileAllowances(file.text(), Optional.of(file));
    if (MARKER.matcher(file.text()).find()) {
      found.read(Parser.statements(file).statements());
    }
    return found;
  }

  boolean allowsEverywhere(DiagnosticCode code) {
    return everywhere.contains(code);
  }

  boolean allows(DiagnosticCode code, Span place) {
    long at = position(place);
    return ranges.getOrDefault(code, List.of()).stream()
        .anyMatch(range -> range.start() <= at && at < range.end());
  }

  List<Diagnostic> problems() {
    return problems;
  }

  /** The lexer skips comments, so they are in the gaps between its tokens. */
  private void read(List<Declaration> declarations) {
    index(declarations, Long.MAX_VALUE);
    DedalusLexer lexer = new DedalusLexer(new TextStream(text, ""));
    lexer.removeErrorListeners();
    Matcher comments = COMMENT.matcher(text);
    int line = 1;
    int lineStart = 0;
    int counted = 0;
    Token before = null;
    while (before == null || before.getType() != Token.EOF) {
      Token next = lexer.nextToken();
      comments.region(before == null ? 0 : before.getStopIndex() + 1, next.getStartIndex());
      while (comments.find()) {
        for (; counted < comments.start(); counted++) {
          if (text.charAt(counted) == '\n') {
            line++;
            lineStart = counted + 1;
          }
        }
        if (comments.group(1) != null) {
          comment(comments.group(1), line, comments.start(1) - lineStart + 1, before);
        }
      }
      before = next;
    }
  }

  private void index(List<Declaration> siblings, long end) {
    for (int i = 0; i < siblings.size(); i++) {
      long next = i + 1 < siblings.size() ? position(siblings.get(i + 1).span()) : end;
      statements.put(position(siblings.get(i).span()), next);
      switch (siblings.get(i)) {
        case Declaration.Component component -> {
          componentStarts.add(position(component.span()));
          index(component.body(), next);
        }
        case Declaration.Test test ->
            index(
                test.rules().stream().<Declaration>map(Declaration.RuleStatement::new).toList(),
                next);
        default -> {}
      }
    }
  }

  private void comment(String words, int line, int column, @Nullable Token before) {
    long at = position(line, column);
    boolean trailing = before != null && before.getLine() == line;
    Map.Entry<Long, Long> statement =
        trailing ? statements.floorEntry(at) : statements.ceilingEntry(at);
    boolean atHeader = included.isEmpty() && (before == null || (trailing && statement == null));
    boolean isBroad =
        atHeader || (statement != null && componentStarts.contains(statement.getKey()));
    for (Matcher named = CODE.matcher(words); named.find(); ) {
      Span span = new Span(line, column + named.start(), named.group().length(), included);
      Optional<DiagnosticCode> code = silenced(named.group(), span, isBroad);
      if (code.isPresent() && atHeader) {
        everywhere.add(code.get());
      } else if (code.isPresent() && statement != null) {
        long start = Math.min(statement.getKey(), position(line, 0));
        ranges
            .computeIfAbsent(code.get(), _ -> new ArrayList<>())
            .add(new Range(start, statement.getValue()));
      }
    }
  }

  /**
   * Returns the diagnostic of this code, or reports that the comment cannot silence it.
   *
   * @param isBroad whether the comment covers a whole program or component
   */
  private Optional<DiagnosticCode> silenced(String name, Span span, boolean isBroad) {
    List<DiagnosticCode> possible =
        Arrays.stream(DiagnosticCode.values()).filter(DiagnosticCode::canBeAllowed).toList();
    Optional<DiagnosticCode> code =
        possible.stream().filter(one -> one.code().equals(name)).findFirst();
    if (code.isEmpty()) {
      String codes = String.join(", ", possible.stream().map(DiagnosticCode::code).toList());
      report(span, "`allow` cannot silence " + name, "it can silence " + codes);
    } else if (isBroad && code.get().severity() == DiagnosticCode.Severity.REFUSAL) {
      report(
          span,
          "`allow` cannot silence " + name + " for a whole program or component",
          "move the comment to each statement where the behavior is intended");
      return Optional.empty();
    }
    return code;
  }

  private void report(Span span, String message, String help) {
    problems.add(new Diagnostic(DiagnosticCode.INVALID_ALLOW, span, message, help));
  }

  private static long position(Span span) {
    return position(span.line(), span.column());
  }

  private static long position(int line, int column) {
    return ((long) line << Integer.SIZE) | column;
  }
}
