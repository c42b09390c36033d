package dev.dedalus.function;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;

/** {@code pack(v: T) -> (b: bytes)}: the canonical bytes of a value of any type. */
public record Pack() implements GenericFunction {
  @Override
  public String name() {
    return "pack";
  }

  @Override
  public List<Optional<Type>> arguments() {
    return List.of(Optional.empty());
  }

  @Override
  public List<Type> results() {
    return List.of(Type.Basic.BYTES);
  }

  @Override
  public Optional<Type> result(List<Type> arguments) {
    return Optional.of(Type.Basic.BYTES);
  }

  @Override
  public String takes() {
    return "one value";
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    return Optional.of(List.of(Value.BytesValue.wrap(CanonicalBytes.of(arguments.getFirst()))));
  }
}
