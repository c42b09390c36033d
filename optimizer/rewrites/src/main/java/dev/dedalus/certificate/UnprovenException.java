package dev.dedalus.certificate;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Printer;

/** Signals a condition that does not hold, which the checker turns into its result. */
final class UnprovenException extends Exception {
  private static final long serialVersionUID = 1;

  private final String condition;
  private final String text;

  private UnprovenException(String condition, String text, String message) {
    super(message);
    this.condition = condition;
    this.text = text;
  }

  static UnprovenException of(String condition, String message) {
    return new UnprovenException(condition, "", message);
  }

  static UnprovenException literal(String condition, BodyItem.Literal literal, String message) {
    return new UnprovenException(condition, Printer.print(literal), message);
  }

  static UnprovenException head(String condition, CheckedRule rule, String message) {
    return new UnprovenException(condition, Printer.print(rule.rule().head()), message);
  }

  /** Converts this exception into the failure of a step, or of no particular step for 0. */
  Certificate.Fails at(int step) {
    return new Certificate.Fails(step, condition, text, String.valueOf(getMessage()));
  }
}
