package dev.dedalus.evaluate.ir;

import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Term;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Marks an operation or a sum that has no value if it overflows.
 *
 * @param listener receives the text of the operation, and never the values of its variables
 */
public record OverflowCheck(Term operation, Consumer<String> listener) {
  /** Returns the check of an operation, or empty if the program's arithmetic wraps. */
  static Optional<OverflowCheck> of(Term operation, FunctionRegistry functions) {
    return functions.arithmetic() == ArithmeticMode.CHECKED
        ? Optional.of(new OverflowCheck(operation, functions.overflows()))
        : Optional.empty();
  }

  /** Tells the listener that the operation has overflowed. */
  public void report() {
    listener.accept(Printer.print(operation));
  }
}
