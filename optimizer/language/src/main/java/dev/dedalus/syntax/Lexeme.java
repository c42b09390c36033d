package dev.dedalus.syntax;

import dev.dedalus.syntax.grammar.DedalusLexer;
import java.util.List;
import java.util.Optional;
import org.antlr.v4.runtime.Token;

/** A token of a text, with the offset of its first character. */
public record Lexeme(String text, int start) {
  /** Returns the tokens of a text, without its comments and white space. */
  public static List<Lexeme> all(String text) {
    DedalusLexer lexer = new DedalusLexer(new TextStream(text, ""));
    lexer.removeErrorListeners();
    return of(lexer.getAllTokens());
  }

  /**
   * Returns the tokens of each statement of a program or an included file. The head of a block and
   * the statements in it are separate entries.
   */
  public static List<List<Lexeme>> byStatement(String text) {
    StatementReader reader = new StatementReader("", text, Optional.empty(), new SyntaxErrors());
    var _ = reader.program("");
    return reader.statementTokens().stream().map(Lexeme::of).toList();
  }

  private static List<Lexeme> of(List<? extends Token> tokens) {
    return tokens.stream()
        .map(token -> new Lexeme(token.getText(), token.getStartIndex()))
        .toList();
  }

  /** The offset after the last character. */
  public int end() {
    return start + text.length();
  }
}
