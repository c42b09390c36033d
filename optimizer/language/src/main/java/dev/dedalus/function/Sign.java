package dev.dedalus.function;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import java.util.List;
import java.util.Optional;

/**
 * {@code sign(key: bytes, v) -> (signature: bytes)}: HMAC-SHA256 of the canonical bytes of a value
 * of any type. Who can verify can also sign: the key is shared. No value for a key that has not 32
 * bytes.
 */
record Sign() implements BytesFunction {
  @Override
  public String name() {
    return "sign";
  }

  @Override
  public List<Optional<Type>> arguments() {
    return List.of(Optional.of(Type.Basic.BYTES), Optional.empty());
  }

  @Override
  public List<Type> results() {
    return List.of(Type.Basic.BYTES);
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    byte[] key = Arguments.bytes(this, arguments.getFirst());
    return KeyedHash.of(key, CanonicalBytes.of(arguments.get(1)))
        .map(code -> List.of(BytesValue.wrap(code)));
  }

  @Override
  public double cost() {
    return KeyedHash.COST;
  }

  @Override
  public Site site() {
    KeyedHash hash = new KeyedHash();
    return (bytes, ends, result) -> {
      if (!hash.use(bytes, ends[0])) {
        return false;
      }
      result.bytes(hash.of(bytes, ends[0], ends[1]));
      return true;
    };
  }
}
