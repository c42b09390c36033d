package dev.dedalus.function;

import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * {@code self::add_fails(a, b) -> (fails: bool)} and the like: whether an operation has no exact
 * result of 64 bits.
 */
public record ArithmeticFailure(Kind kind) implements ProgramFunction {
  /** The operations. */
  public enum Kind {
    ADD,
    SUBTRACT,
    MULTIPLY,
    DIVIDE,
    REMAINDER
  }

  @Override
  public String name() {
    return kind.name().toLowerCase(Locale.ROOT) + "_fails";
  }

  @Override
  public List<Optional<Type>> arguments() {
    return Collections.nCopies(2, Optional.of(Type.Basic.INT));
  }

  @Override
  public List<Type> results() {
    return List.of(Type.Basic.BOOL);
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    return arguments.getFirst() instanceof Value.IntValue(long a)
            && arguments.getLast() instanceof Value.IntValue(long b)
        ? Optional.of(List.of(Value.of(fails(a, b))))
        : Optional.empty();
  }

  /** Returns the result of the function. */
  public boolean fails(long a, long b) {
    return switch (kind) {
      case ADD -> addOverflows(a, b);
      case SUBTRACT -> subtractOverflows(a, b);
      case MULTIPLY -> multiplyOverflows(a, b);
      case DIVIDE -> b == 0 || divideOverflows(a, b);
      case REMAINDER -> b == 0;
    };
  }

  /** Whether {@code a + b} overflows. These tests are small enough to be inlined everywhere. */
  public static boolean addOverflows(long a, long b) {
    return ((a ^ (a + b)) & (b ^ (a + b))) < 0;
  }

  /** Whether {@code a - b} overflows. */
  public static boolean subtractOverflows(long a, long b) {
    return ((a ^ b) & (a ^ (a - b))) < 0;
  }

  /** Whether {@code a * b} overflows. */
  public static boolean multiplyOverflows(long a, long b) {
    return Math.multiplyHigh(a, b) != (a * b) >> (Long.SIZE - 1);
  }

  /** Whether {@code a / b} overflows. */
  public static boolean divideOverflows(long a, long b) {
    return a == Long.MIN_VALUE && b == -1;
  }
}
