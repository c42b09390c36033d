package dev.dedalus.syntax;

/** The size limits of a program (docs/write/language.md). They bound every input of the parser. */
public final class Limits {
  /** Of a program, all that it includes counted, as often as it is included. */
  public static final int TEXT_BYTES = 1 << 20;

  /**
   * Of a program, permissions to forget included. It must grow with the library, whose rules count.
   */
  public static final int RULES = 2_700;

  /** Columns of a relation, rows included; the client of a request not counted. */
  public static final int ARITY = 32;

  /** Words and signs of a statement, those in a component's braces not counted. */
  static final int STATEMENT_TOKENS = 50_000;

  /** Brackets in brackets, operators under operators: what stands below may use recursion. */
  static final int NESTING = 200;

  /** Files that include files. */
  public static final int INCLUDES = 16;

  private Limits() {}
}
