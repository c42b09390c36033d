package dev.dedalus.syntax;

import dev.dedalus.syntax.grammar.DedalusLexer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads program texts. Whatever the text, it answers with a tree or with diagnostics, in time and
 * memory linear in its length.
 */
public final class Parser {
  private Parser() {}

  /**
   * Reads a program.
   *
   * @param file the name that diagnostics print; nothing is read from it
   */
  public static ParseResult parse(String file, String text) {
    SyntaxErrors errors = new SyntaxErrors();
    if (isTooLarge(text)) {
      errors.add(
          DiagnosticCode.TOO_LARGE,
          new Span(1, 1, 1),
          "the source text is larger than " + Limits.TEXT_BYTES + " bytes",
          "send data in requests instead of embedding it in the program");
      return new ParseResult(Optional.empty(), errors.sorted());
    }
    ParsedProgram program = new StatementReader(file, text, Optional.empty(), errors).program(file);
    return errors.isEmpty()
        ? new ParseResult(Optional.of(program), List.of())
        : new ParseResult(Optional.empty(), errors.sorted());
  }

  /** Reads an included file, which is no larger than a program may be. */
  public static ParsedStatements statements(IncludedText text) {
    SyntaxErrors errors = new SyntaxErrors();
    List<Declaration> statements =
        new StatementReader(text.name(), text.text(), Optional.of(text), errors).included();
    return new ParsedStatements(errors.isEmpty() ? statements : List.of(), errors.sorted());
  }

  /**
   * Returns the statements that can be read from a program or an included file, even if others have
   * errors.
   */
  public static ParsedProgram outline(String file, String text) {
    return new StatementReader(
            file, isTooLarge(text) ? "" : text, Optional.empty(), new SyntaxErrors())
        .program(file);
  }

  /** Returns the keywords, most of which are not reserved. */
  public static List<String> keywords() {
    Stream<String> words =
        IntStream.rangeClosed(1, DedalusLexer.VOCABULARY.getMaxTokenType())
            .mapToObj(DedalusLexer.VOCABULARY::getDisplayName)
            .filter(name -> name.matches("'[a-z]+'"))
            .map(name -> name.replace("'", ""))
            // The grammar has this word only to report the removed form.
            .filter(word -> !word.equals("replicated"));
    Stream<String> contextual =
        Stream.of(
            "exempt from quota",
            "expires at",
            "fired",
            "fires at",
            "from all shards",
            "limit",
            "may repeat",
            "otherwise",
            "per shard",
            "sharded by",
            "stores answers",
            "waits");
    return Stream.concat(words, contextual).sorted().toList();
  }

  private static boolean isTooLarge(String text) {
    return text.length() > Limits.TEXT_BYTES
        || text.getBytes(StandardCharsets.UTF_8).length > Limits.TEXT_BYTES;
  }
}
