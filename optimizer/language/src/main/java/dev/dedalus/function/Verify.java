package dev.dedalus.function;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;

/**
 * {@code verify(key: bytes, v, signature: bytes) -> (valid: bool)}: whether {@link Sign} gives this
 * signature. False, too, for a signature of another length; no value for a key that has not 32
 * bytes.
 */
record Verify() implements BytesFunction {
  @Override
  public String name() {
    return "verify";
  }

  @Override
  public List<Optional<Type>> arguments() {
    return List.of(Optional.of(Type.Basic.BYTES), Optional.empty(), Optional.of(Type.Basic.BYTES));
  }

  @Override
  public List<Type> results() {
    return List.of(Type.Basic.BOOL);
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    byte[] key = Arguments.bytes(this, arguments.getFirst());
    byte[] signature = Arguments.bytes(this, arguments.get(2));
    return KeyedHash.of(key, CanonicalBytes.of(arguments.get(1)))
        .map(code -> List.of(Value.of(MessageDigest.isEqual(code, signature))));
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
      byte[] code = hash.of(bytes, ends[0], ends[1]);
      result.number(KeyedHash.isSame(code, bytes, ends[1], ends[2]) ? 1 : 0);
      return true;
    };
  }
}
