package dev.dedalus.semantics;

import dev.dedalus.function.ArithmeticFailure;
import dev.dedalus.syntax.Term.Operator;

/** The overflow of an arithmetic operator. */
public final class Overflow {
  private Overflow() {}

  /** Whether the exact result does not fit into 64 bits. A division by 0 is no overflow. */
  public static boolean occurs(Operator operator, long a, long b) {
    return switch (operator) {
      case ADD -> ArithmeticFailure.addOverflows(a, b);
      case SUBTRACT -> ArithmeticFailure.subtractOverflows(a, b);
      case MULTIPLY -> ArithmeticFailure.multiplyOverflows(a, b);
      case DIVIDE -> ArithmeticFailure.divideOverflows(a, b);
      case REMAINDER -> false;
    };
  }
}
