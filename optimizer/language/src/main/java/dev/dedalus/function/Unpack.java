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
 * <p>{@code unpack_element(b: bytes, number: int) -> (v: T)} decodes only one element of a packed
 * set or tuple, counted from 0. Only the library calls it.
 *
 * @param type the declared type of the result
 * @param exists whether the program has a node
 * @param ofElement whether this is {@code unpack_element}
 */
public record Unpack(Type type, Predicate<NodeValue> exists, boolean ofElement)
    implements GenericFunction {
  /** Creates {@code unpack}. */
  public Unpack(Type type, Predicate<NodeValue> exists) {
    this(type, exists, false);
  }

  @Override
  public String name() {
    return ofElement ? "unpack_element" : "unpack";
  }

  @Override
  public List<Optional<Type>> arguments() {
    Optional<Type> bytes = Optional.of(Type.Basic.BYTES);
    return ofElement ? List.of(bytes, Optional.of(Type.Basic.INT)) : List.of(bytes);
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
    return ofElement ? "bytes and an int" : "bytes";
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    byte[] bytes = ((Value.BytesValue) arguments.getFirst()).array();
    Optional<Value> value =
        ofElement
            ? CanonicalValues.decodeElement(
                bytes, ((Value.IntValue) arguments.getLast()).value(), type, exists)
            : CanonicalValues.decode(bytes, type, exists);
    return value.map(List::of);
  }
}
