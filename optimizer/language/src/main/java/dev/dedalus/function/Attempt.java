package dev.dedalus.function;

import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A function whose failures do not fail the step. As {@code self::try::f}, it has no value where
 * {@code f} fails. As {@code self::throws::f}, it returns whether {@code f} fails.
 *
 * @param returnsFailure whether it is {@code self::throws::f}
 * @param failures receives each failure
 */
record Attempt(
    ProgramFunction function, boolean returnsFailure, Consumer<FunctionException> failures)
    implements ProgramFunction {
  @Override
  public String name() {
    return function.name();
  }

  @Override
  public List<Optional<Type>> arguments() {
    return function.arguments();
  }

  @Override
  public List<Type> results() {
    return returnsFailure ? List.of(Type.Basic.BOOL) : function.results();
  }

  @Override
  public double cost() {
    return function.cost();
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    try {
      Optional<List<Value>> results = function.apply(arguments);
      return returnsFailure ? Optional.of(List.of(Value.of(false))) : results;
    } catch (FunctionException failure) {
      failures.accept(failure);
      return returnsFailure ? Optional.of(List.of(Value.of(true))) : Optional.empty();
    }
  }
}
