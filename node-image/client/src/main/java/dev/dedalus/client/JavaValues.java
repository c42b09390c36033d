package dev.dedalus.client;

import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts between values and plain Java objects, as {@link DedalusClient#call} describes. */
final class JavaValues {
  private JavaValues() {}

  /**
   * Returns the value of an object.
   *
   * @param path names the object in an error
   */
  static Value value(@Nullable Object object, DeclaredType type, String path) {
    DeclaredType.Kind kind = type.kind();
    if (kind == DeclaredType.Kind.OPTIONAL) {
      Object present = object instanceof Optional<?> optional ? optional.orElse(null) : object;
      return type.join(present == null ? List.of() : List.of(value(present, type.part(0), path)));
    }
    if (object instanceof Value value) {
      return value;
    }
    List<Value> parts = new ArrayList<>();
    if (kind == DeclaredType.Kind.RECORD
        && object instanceof Map<?, ?> members
        && type.names().containsAll(members.keySet())) {
      type.names()
          .forEach(name ->
              parts.add(value(members.get(name), type.part(parts.size()), path + "." + name)));
    } else if (object instanceof Collection<?> elements
        && (type.isCollection()
            || (kind == DeclaredType.Kind.TUPLE && elements.size() == type.parts().size()))) {
      elements.forEach(element ->
          parts.add(value(element, type.part(parts.size()), path + "[" + parts.size() + "]")));
    } else {
      return basic(object, type.stored())
          .filter(any -> kind == DeclaredType.Kind.BASIC)
          .orElseThrow(() -> new IllegalArgumentException(path + " must be of type " + type));
    }
    return type.join(parts);
  }

  private static Optional<Value> basic(@Nullable Object object, Type type) {
    if (type == Type.Basic.INT && (object instanceof Long || object instanceof Integer)) {
      return Optional.of(Value.of(((Number) object).longValue()));
    }
    if (type == Type.Basic.STRING && object instanceof String text) {
      return Optional.of(Value.of(text));
    }
    if (type == Type.Basic.BOOL && object instanceof Boolean truth) {
      return Optional.of(Value.of(truth));
    }
    return type == Type.Basic.BYTES && object instanceof byte[] bytes
        ? Optional.of(Value.BytesValue.wrap(bytes.clone()))
        : Optional.empty();
  }

  /** Returns the object for a value. */
  static Object object(Value value, DeclaredType type) {
    if (type.kind() == DeclaredType.Kind.BASIC) {
      return basicObject(value);
    }
    List<Object> parts = new ArrayList<>();
    type.split(value).forEach(part -> parts.add(object(part, type.part(parts.size()))));
    if (type.kind() != DeclaredType.Kind.RECORD) {
      return type.kind() == DeclaredType.Kind.OPTIONAL ? parts.stream().findFirst() : parts;
    }
    Map<String, Object> members = new LinkedHashMap<>();
    type.names().forEach(name -> members.put(name, parts.get(members.size())));
    return members;
  }

  private static Object basicObject(Value value) {
    if (value instanceof Value.IntValue number) {
      return number.value();
    }
    if (value instanceof Value.StringValue text) {
      return text.value();
    }
    if (value instanceof Value.BoolValue truth) {
      return truth.value();
    }
    return value instanceof Value.BytesValue bytes ? bytes.array().clone() : value;
  }
}
