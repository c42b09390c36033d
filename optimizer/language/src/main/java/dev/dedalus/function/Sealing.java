package dev.dedalus.function;

import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import java.util.List;
import java.util.Optional;

/**
 * {@code encrypt(key: bytes, plain: bytes) -> (sealed: bytes)} and {@code decrypt(key: bytes,
 * sealed: bytes) -> (plain: bytes)}.
 */
record Sealing(String name, Operation operation) implements BytesFunction {
  /** What is done with a part of an array. */
  interface Operation {
    Optional<byte[]> on(SyntheticIv keyed, byte[] bytes, int from, int end);
  }

  /** What a call takes at most, with another key than the call before it. */
  private static final double HASHES = 5;

  @Override
  public List<Optional<Type>> arguments() {
    return List.of(Optional.of(Type.Basic.BYTES), Optional.of(Type.Basic.BYTES));
  }

  @Override
  public List<Type> results() {
    return List.of(Type.Basic.BYTES);
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    byte[] key = Arguments.bytes(this, arguments.getFirst());
    byte[] text = Arguments.bytes(this, arguments.get(1));
    SyntheticIv keyed = new SyntheticIv();
    return keyed.use(key, key.length)
        ? operation.on(keyed, text, 0, text.length).map(bytes -> List.of(BytesValue.wrap(bytes)))
        : Optional.empty();
  }

  @Override
  public double cost() {
    return HASHES * KeyedHash.COST;
  }

  @Override
  public Site site() {
    SyntheticIv keyed = new SyntheticIv();
    return (bytes, ends, result) -> {
      if (!keyed.use(bytes, ends[0])) {
        return false;
      }
      Optional<byte[]> found = operation.on(keyed, bytes, ends[0], ends[1]);
      found.ifPresent(result::bytes);
      return found.isPresent();
    };
  }
}
