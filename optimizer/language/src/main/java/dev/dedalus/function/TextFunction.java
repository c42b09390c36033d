package dev.dedalus.function;

import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import dev.dedalus.value.Value.StringValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A function whose arguments are all strings or all bytes. */
public record TextFunction(Kind kind) implements GenericFunction {
  /** The size of the largest result of {@code concat}, which is that of the largest message. */
  public static final int CONCAT_BYTES_MAX = 4 * 1024 * 1024;

  /** How many greatest characters {@code prefix_end} appends to a prefix that has no successor. */
  private static final int PADDING = 256;

  /** The functions; programs write their names in lower case. */
  public enum Kind {
    /** {@code length(t) -> (n: int)}: the number of code points of a string, or of bytes. */
    LENGTH,
    /** {@code starts_with(t, prefix) -> (starts: bool)}. */
    STARTS_WITH,
    /** {@code concat(a, b) -> (t)}: no value beyond {@link TextFunction#CONCAT_BYTES_MAX}. */
    CONCAT,
    /** {@code prefix_end(prefix) -> (end)}: the least value above all values with the prefix. */
    PREFIX_END
  }

  @Override
  public String name() {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public List<Optional<Type>> arguments() {
    return Collections.nCopies(isBinary() ? 2 : 1, Optional.empty());
  }

  /** Returns the result types for strings. */
  @Override
  public List<Type> results() {
    return List.of(
        switch (kind) {
          case LENGTH -> Type.Basic.INT;
          case STARTS_WITH -> Type.Basic.BOOL;
          case CONCAT, PREFIX_END -> Type.Basic.STRING;
        });
  }

  /** Whether the result has the type of the arguments. */
  public boolean returnsText() {
    return kind == Kind.CONCAT || kind == Kind.PREFIX_END;
  }

  @Override
  public Optional<Type> result(List<Type> arguments) {
    Type type = arguments.getFirst();
    return (type == Type.Basic.STRING || type == Type.Basic.BYTES)
            && type.equals(arguments.getLast())
        ? Optional.of(returnsText() ? type : results().getFirst())
        : Optional.empty();
  }

  @Override
  public String takes() {
    return isBinary() ? "two strings or two values of type bytes" : "a string or bytes";
  }

  private boolean isBinary() {
    return kind == Kind.STARTS_WITH || kind == Kind.CONCAT;
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    Optional<Value> result =
        switch (arguments.getFirst()) {
          case StringValue(String first)
              when arguments.getLast() instanceof StringValue(String last) ->
              ofStrings(first, last);
          case BytesValue first when arguments.getLast() instanceof BytesValue last ->
              ofBytes(first.array(), last.array());
          default -> Optional.empty();
        };
    return result.map(List::of);
  }

  private Optional<Value> ofStrings(String first, String last) {
    return switch (kind) {
      case LENGTH -> Optional.of(Value.of(first.codePointCount(0, first.length())));
      case STARTS_WITH -> Optional.of(Value.of(first.startsWith(last)));
      case CONCAT ->
          Optional.of(first + last)
              .filter(both -> both.getBytes(StandardCharsets.UTF_8).length <= CONCAT_BYTES_MAX)
              .map(Value::of);
      case PREFIX_END -> Optional.of(Value.of(end(first)));
    };
  }

  private Optional<Value> ofBytes(byte[] first, byte[] last) {
    return switch (kind) {
      case LENGTH -> Optional.of(Value.of(first.length));
      case STARTS_WITH ->
          Optional.of(
              Value.of(
                  first.length >= last.length
                      && Arrays.equals(first, 0, last.length, last, 0, last.length)));
      case CONCAT ->
          (long) first.length + last.length > CONCAT_BYTES_MAX
              ? Optional.empty()
              : Optional.of(
                  BytesValue.wrap(
                      ByteBuffer.allocate(first.length + last.length)
                          .put(first)
                          .put(last)
                          .array()));
      case PREFIX_END -> Optional.of(BytesValue.wrap(end(first)));
    };
  }

  /** Strings are ordered by their UTF-8 bytes, which is the order of their code points. */
  private static String end(String prefix) {
    int[] points = prefix.codePoints().toArray();
    for (int i = points.length - 1; i >= 0; i--) {
      if (points[i] < Character.MAX_CODE_POINT) {
        int next = points[i] + 1;
        points[i] = next == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : next;
        return new String(points, 0, i + 1);
      }
    }
    return Character.toString(Character.MAX_CODE_POINT).repeat(points.length + PADDING);
  }

  private static byte[] end(byte[] prefix) {
    for (int i = prefix.length - 1; i >= 0; i--) {
      if (prefix[i] != (byte) 0xff) {
        byte[] end = Arrays.copyOf(prefix, i + 1);
        end[i]++;
        return end;
      }
    }
    byte[] end = new byte[prefix.length + PADDING];
    Arrays.fill(end, (byte) 0xff);
    return end;
  }
}
