package dev.dedalus.semantics;

import dev.dedalus.value.Sha256;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import dev.dedalus.value.Value.StringValue;
import dev.dedalus.value.Value.TupleValue;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A parameter that refers to a cryptographic key in a Secret (docs/operate/secrets.md).
 *
 * <p>Among a program's parameters, the reference is a tuple in place of the declared {@code bytes}.
 * It thus survives every pass that checks a program again, and an earlier release refuses the plan
 * instead of running it without the key.
 *
 * @param secret the name of the Secret
 * @param key the name of the entry in that Secret
 * @param loaded present only in a process that runs the program on real data
 */
public record SecretParameter(String secret, String key, Optional<Loaded> loaded) {
  /** The length of the value, which all cryptographic functions require. */
  public static final int VALUE_BYTES = 32;

  private static final Value MARK = Value.of("self::secretKeyRef");
  private static final Pattern SECRET = Pattern.compile("[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?");
  private static final Pattern KEY = Pattern.compile("(?!\\.$|\\.\\.)[-._a-zA-Z0-9]{1,253}");

  /** The real value, and a fingerprint from which it cannot be recovered. */
  public record Loaded(BytesValue value, String fingerprint) {
    @Override
    public String toString() {
      return "loaded";
    }
  }

  /**
   * Returns a reference. Valid names are also safe as the elements of a path.
   *
   * @throws IllegalArgumentException if Kubernetes does not allow a name
   */
  public static SecretParameter reference(String secret, String key) {
    if (!SECRET.matcher(secret).matches()) {
      throw new IllegalArgumentException(
          "the name of a Secret has lowercase letters, digits, hyphens and dots");
    }
    if (!KEY.matcher(key).matches()) {
      throw new IllegalArgumentException(
          "a key of a Secret has letters, digits, hyphens, underscores and dots");
    }
    return new SecretParameter(secret, key, Optional.empty());
  }

  /**
   * Returns the reference with a {@link #path}.
   *
   * @throws IllegalArgumentException if the text is not such a path
   */
  public static SecretParameter parse(String path) {
    String[] names = path.split("/", -1);
    if (names.length != 2) {
      throw new IllegalArgumentException("expected the name of a Secret, a slash and a key");
    }
    return reference(names[0], names[1]);
  }

  /** Returns the secret parameters of a program, by name. */
  public static SortedMap<String, SecretParameter> of(CheckedProgram program) {
    SortedMap<String, SecretParameter> secrets = new TreeMap<>();
    program
        .parameters()
        .forEach((name, value) -> decode(value).ifPresent(found -> secrets.put(name, found)));
    return secrets;
  }

  /** Returns the secret parameter that a value encodes, or empty for an ordinary value. */
  public static Optional<SecretParameter> decode(Value value) {
    if (!(value instanceof TupleValue(List<Value> parts)
        && parts.getFirst().equals(MARK)
        && parts.get(1) instanceof StringValue(String path))) {
      return Optional.empty();
    }
    try {
      SecretParameter reference = parse(path);
      return Optional.of(
          parts.size() == 4
                  && parts.get(2) instanceof BytesValue real
                  && parts.get(3) instanceof StringValue(String fingerprint)
              ? reference.with(new Loaded(real, fingerprint))
              : reference);
    } catch (IllegalArgumentException ordinaryTuple) {
      return Optional.empty();
    }
  }

  /** Returns the form for a program's parameters, which includes a loaded value. */
  public Value encode() {
    List<Value> parts = new ArrayList<>(List.of(MARK, Value.of(path())));
    loaded.ifPresent(real -> parts.addAll(List.of(real.value(), Value.of(real.fingerprint()))));
    return new TupleValue(parts);
  }

  public SecretParameter with(Loaded real) {
    return new SecretParameter(secret, key, Optional.of(real));
  }

  public SecretParameter withoutValue() {
    return new SecretParameter(secret, key, Optional.empty());
  }

  /** Returns {@code SECRET/KEY}, which is also the relative path of the file with the value. */
  public String path() {
    return secret + "/" + key;
  }

  /** Returns the value in rules: the loaded one, or else a public stand-in for plans and tests. */
  public BytesValue value() {
    return loaded
        .map(Loaded::value)
        .orElseGet(() -> BytesValue.wrap(HexFormat.of().parseHex(Sha256.hex(path(), VALUE_BYTES))));
  }
}
