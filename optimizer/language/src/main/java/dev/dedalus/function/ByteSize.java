package dev.dedalus.function;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;

/** {@code byte_size(v) -> (n: int)}: the length of the canonical bytes of a value of any type. */
public record ByteSize() implements BytesFunction {
  @Override
  public String name() {
    return "byte_size";
  }

  @Override
  public List<Optional<Type>> arguments() {
    return List.of(Optional.empty());
  }

  @Override
  public List<Type> results() {
    return List.of(Type.Basic.INT);
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    return Optional.of(List.of(Value.of(CanonicalBytes.of(arguments.getFirst()).length)));
  }

  @Override
  public Site site() {
    return (bytes, ends, result) -> {
      result.number(ends[0]);
      return true;
    };
  }
}
