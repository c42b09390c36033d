package dev.dedalus.cli.overload;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * A request to a service.
 *
 * @param fields in the order of their declaration; a tuple is a list, and a set any collection
 * @param key the idempotency key
 */
record Request(String name, Map<String, Object> fields, Optional<String> key, Duration timeout) {
  static final ObjectMapper JSON = new ObjectMapper();

  /** Returns a request without a key, from alternating names and values. */
  static Request of(String name, Object... pairs) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      fields.put((String) pairs[i], pairs[i + 1]);
    }
    return new Request(name, fields, Optional.empty(), Duration.ofSeconds(30));
  }

  Request withNewKey() {
    return new Request(name, fields, Optional.of(UUID.randomUUID().toString()), timeout);
  }

  Request withTimeout(Duration wait) {
    return new Request(name, fields, key, wait);
  }

  /** Returns the fields for the binary protocol, for which a set must be a {@link Set}. */
  Value[] values() {
    return fields.values().stream().map(Request::value).toArray(Value[]::new);
  }

  private static Value value(Object field) {
    return switch (field) {
      case Number number -> Value.of(number.longValue());
      case Boolean flag -> Value.of(flag);
      case byte[] bytes -> Value.BytesValue.wrap(bytes);
      case List<?> tuple -> new Value.TupleValue(tuple.stream().map(Request::value).toList());
      case Set<?> set ->
          new Value.SetValue(set.stream().map(Request::value).sorted().distinct().toList());
      default -> Value.of((String) field);
    };
  }
}
