package dev.dedalus.function;

import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** {@code wrapping_add(a, b)} and the like: the lowest 64 bits of the result, for hashes. */
public record WrappingFunction(Kind kind) implements GenericFunction {
  /** The operations. */
  public enum Kind {
    ADD,
    SUB,
    MUL
  }

  @Override
  public String name() {
    return "wrapping_" + kind.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public List<Optional<Type>> arguments() {
    return Collections.nCopies(2, Optional.of(Type.Basic.INT));
  }

  @Override
  public List<Type> results() {
    return List.of(Type.Basic.INT);
  }

  @Override
  public Optional<Type> result(List<Type> arguments) {
    return arguments.equals(List.of(Type.Basic.INT, Type.Basic.INT))
        ? Optional.of(Type.Basic.INT)
        : Optional.empty();
  }

  @Override
  public String takes() {
    return "int, int";
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    return arguments.getFirst() instanceof Value.IntValue(long a)
            && arguments.getLast() instanceof Value.IntValue(long b)
        ? Optional.of(List.of(Value.of(of(a, b))))
        : Optional.empty();
  }

  /** Returns the result of the function. */
  public long of(long a, long b) {
    return switch (kind) {
      case ADD -> a + b;
      case SUB -> a - b;
      case MUL -> a * b;
    };
  }

  /** Like an operator, it costs the planner nothing. */
  @Override
  public double cost() {
    return 0;
  }
}
