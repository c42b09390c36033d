package dev.dedalus.function;

import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;

/** A custom function, for tests that install one. */
public final class Half implements ProgramFunction {
  @Override
  public String name() {
    return "half";
  }

  @Override
  public List<Optional<Type>> arguments() {
    return List.of(Optional.of(Type.Basic.INT));
  }

  @Override
  public List<Type> results() {
    return List.of(Type.Basic.INT);
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    return Optional.of(List.of(Value.of(((Value.IntValue) arguments.getFirst()).value() / 2)));
  }
}
