package dev.dedalus.syntax;

import dev.dedalus.syntax.grammar.DedalusLexer;
import org.antlr.v4.runtime.Token;

/** The sentence and the remedy for a token that fits nowhere. */
final class SyntaxMessages {
  private final SyntaxErrors errors;
  private final Spans spans;

  SyntaxMessages(SyntaxErrors errors, Spans spans) {
    this.errors = errors;
    this.spans = spans;
  }

  /**
   * Reports a token where something else is needed.
   *
   * @param before the last token before it
   * @param allowed what could stand there, in words; may be empty
   * @param hint what to do about it, where the token itself does not say it; may be empty
   */
  void unexpected(Token found, Token before, String allowed, String hint) {
    Span span = found.getType() == Token.EOF ? spans.behind(before) : spans.of(found);
    String lexical = lexical(found);
    if (!lexical.isEmpty()) {
      errors.add(DiagnosticCode.SYNTAX, span, lexical, remedy(found));
    } else {
      String message =
          "found "
              + TokenText.found(found)
              + (allowed.isEmpty() ? ", which is not allowed here" : ", expected " + allowed);
      errors.add(DiagnosticCode.SYNTAX, span, message, hint);
    }
  }

  /** What is wrong with a token that is no part of any program; empty for others. */
  private static String lexical(Token token) {
    return switch (token.getType()) {
      case DedalusLexer.FRACTION ->
          "`" + token.getText() + "` is not a valid number: only integers are supported";
      case DedalusLexer.UNKNOWN_ESCAPE -> "invalid escape sequence in string";
      case DedalusLexer.UNCLOSED_STRING -> "unterminated string: missing closing `\"`";
      case DedalusLexer.UNCLOSED_COMMENT -> "unterminated comment: missing closing `*/`";
      case DedalusLexer.UNKNOWN_CHARACTER ->
          "the character " + character(token) + " is not allowed here";
      default -> "";
    };
  }

  private static String remedy(Token token) {
    return switch (token.getType()) {
      case DedalusLexer.FRACTION -> "use an int in a smaller unit";
      case DedalusLexer.UNKNOWN_ESCAPE ->
          "valid escapes are \\\" \\\\ \\/ \\b \\f \\n \\r \\t and \\u with four hexadecimal digits";
      case DedalusLexer.UNCLOSED_STRING ->
          "close the string on the same line; write \\n for a line break";
      case DedalusLexer.UNCLOSED_COMMENT -> "close it, or begin each of its lines with `//`";
      default -> meant(token.getText());
    };
  }

  private static String character(Token token) {
    int found = token.getText().codePointAt(0);
    String shown =
        Character.isSurrogate((char) found) || found < ' ' ? "" : "`" + token.getText() + "` ";
    return shown + String.format("(U+%04X)", found);
  }

  private static String meant(String found) {
    return switch (found) {
      case "\u2212", "\u2013", "\u2014" -> "use the ASCII minus sign `-`";
      case "\u00A0", "\u202F" -> "replace this no-break space with an ordinary space";
      case "&" -> "conditions are separated by `,`";
      case "'", "\u201C", "\u201D" -> "enclose strings in straight double quotes (`\"`)";
      case "\u2264" -> "write `<=`";
      case "\u2265" -> "write `>=`";
      case "\u2260" -> "write `!=`";
      default -> "remove the character, or move it into a string or comment";
    };
  }
}
