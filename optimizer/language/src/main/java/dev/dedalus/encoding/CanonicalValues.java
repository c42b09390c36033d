package dev.dedalus.encoding;

import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decodes {@link CanonicalBytes}. It accepts only the bytes that the encoding produces. */
public final class CanonicalValues {
  private final ByteBuffer in;
  private final Predicate<NodeValue> exists;

  private CanonicalValues(byte[] bytes, Predicate<NodeValue> exists) {
    this.in = ByteBuffer.wrap(bytes);
    this.exists = exists;
  }

  /**
   * Returns the value of this type that has these canonical bytes, if there is one.
   *
   * @param exists whether a node other than {@code nobody} is a value
   */
  public static Optional<Value> decode(byte[] bytes, Type type, Predicate<NodeValue> exists) {
    return Optional.ofNullable(new CanonicalValues(bytes, exists).read(type, 0, bytes.length));
  }

  /** Like {@link #decode}, for one element of a set or a tuple, counted from 0. */
  public static Optional<Value> decodeElement(
      byte[] bytes, long number, Type type, Predicate<NodeValue> exists) {
    CanonicalValues values = new CanonicalValues(bytes, exists);
    int at = number < 0 ? -1 : 0;
    for (long skipped = 0; skipped < number && at >= 0; skipped++) {
      at = values.elementEnd(at, bytes.length);
    }
    int end = at < 0 ? -1 : values.elementEnd(at, bytes.length);
    return Optional.ofNullable(end < 0 ? null : values.read(type, at + Integer.BYTES, end));
  }

  /** Returns the values of these types whose {@link CanonicalBytes#ofKey} is some bytes, if any. */
  public static Optional<List<Value>> decodeKey(byte[] bytes, List<Type> types) {
    return Optional.ofNullable(
        new CanonicalValues(bytes, _ -> true).elements(types, 0, bytes.length));
  }

  private @Nullable Value read(Type type, int from, int end) {
    int size = end - from;
    return switch (type) {
      case Type.Basic.INT ->
          size == Long.BYTES ? Value.of(in.getLong(from) ^ Long.MIN_VALUE) : null;
      case Type.Basic.BOOL ->
          size == 1 && (in.get(from) & ~1) == 0 ? Value.of(in.get(from) == 1) : null;
      case Type.Basic.STRING -> text(from, end).map(Value::of).orElse(null);
      case Type.Basic.BYTES -> Value.BytesValue.wrap(Arrays.copyOfRange(in.array(), from, end));
      case Type.Basic.NODE -> node(from, end);
      case Type.Basic.CLIENT ->
          size == 2 * Long.BYTES
              ? new Value.ClientValue(in.getLong(from), in.getLong(from + Long.BYTES))
              : null;
      case Type.Tuple(List<Type> types) -> tuple(types, from, end);
      case Type.SetOf(Type element) -> set(element, from, end);
    };
  }

  private Optional<String> text(int from, int end) {
    try {
      return Optional.of(
          StandardCharsets.UTF_8.newDecoder().decode(in.slice(from, end - from)).toString());
    } catch (CharacterCodingException malformed) {
      return Optional.empty();
    }
  }

  private @Nullable Value node(int from, int end) {
    int nameEnd = end - Long.BYTES - 1;
    if (nameEnd < from || in.get(nameEnd) != 0) {
      return null;
    }
    long ordinal = in.getLong(nameEnd + 1) ^ Long.MIN_VALUE;
    return text(from, nameEnd)
        .map(component -> new NodeValue(component, (int) ordinal))
        .filter(node -> node.ordinal() == ordinal)
        .filter(node -> node.equals(NodeValue.NOBODY) || exists.test(node))
        .orElse(null);
  }

  private @Nullable Value tuple(List<Type> types, int from, int end) {
    List<Value> elements = elements(types, from, end);
    return elements == null ? null : new Value.TupleValue(elements);
  }

  private @Nullable List<Value> elements(List<Type> types, int from, int end) {
    List<Value> elements = new ArrayList<>();
    int at = from;
    for (Type type : types) {
      int next = elementEnd(at, end);
      Value element = next < 0 ? null : read(type, at + Integer.BYTES, next);
      if (element == null) {
        return null;
      }
      elements.add(element);
      at = next;
    }
    return at == end ? elements : null;
  }

  private @Nullable Value set(Type type, int from, int end) {
    List<Value> elements = new ArrayList<>();
    int at = from;
    while (at < end) {
      int next = elementEnd(at, end);
      Value element = next < 0 ? null : read(type, at + Integer.BYTES, next);
      if (element == null || (!elements.isEmpty() && elements.getLast().compareTo(element) >= 0)) {
        return null;
      }
      elements.add(element);
      at = next;
    }
    return new Value.SetValue(elements);
  }

  /** Returns the end of the element whose length is at an offset, or -1 if it does not fit. */
  private int elementEnd(int at, int end) {
    int from = at + Integer.BYTES;
    int size = from > end ? -1 : in.getInt(at);
    return size < 0 || size > end - from ? -1 : from + size;
  }
}
