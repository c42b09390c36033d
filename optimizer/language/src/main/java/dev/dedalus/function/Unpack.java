package dev.dedalus.function;

import dev.dedalus.encoding.CanonicalValues;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * {@code unpack(b: bytes) -> (v: T)}: the inverse of {@link Pack}. It has no value for bytes that
 * {@code pack} does not produce from a value of the type.
 *
 * @param type the declared type of the result
 * @param exists whether the program has a node
 */
public record Unpack(Type type, Predicate<NodeValue> exists) implements GenericFunction {
  @Override
  public String name() {
    return "unpack";
  }

  @Override
  public List<Optional<Type>> arguments() {
    return List.of(Optional.of(Type.Basic.BYTES));
  }

  @Override
  public List<Type> results() {
    return List.of(type);
  }

  @Override
  public Optional<Type> result(List<Type> arguments) {
    return Optional.of(type);
  }

  @Override
  public String takes() {
    return "bytes";
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    byte[] bytes = ((Value.BytesValue) arguments.getFirst()).array();
    return CanonicalValues.decode(bytes, type, exists).map(List::of);
  }
}
