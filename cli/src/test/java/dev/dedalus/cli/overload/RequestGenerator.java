package dev.dedalus.cli.overload;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Generates requests from a service's OpenAPI description, without knowing their meaning.
 *
 * <p>A generator draws one shape for each field name. A value depends only on that shape and on the
 * request's index, so requests of different types meet the same rows. A number that a reply has
 * contained, such as a receipt, is sent back in fields of the same name.
 */
final class RequestGenerator {
  /** Leaves room for the JSON syntax and the numbers within the limit of 1 MiB. */
  private static final int PAYLOAD_BYTES_MAX = (1 << 20) - 512;

  private static final int ELEMENT_BYTES = 8;
  private static final int UNIQUE = Integer.MAX_VALUE;
  private static final int ECHOED_REPLIES_MAX = 2_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * The values of a field.
   *
   * @param bytes the size of a string or a set in JSON
   * @param variety the number of different values
   * @param number the least number, before it is clamped to the field's range
   * @param repeats whether the tuples of a set all have the same first element
   */
  private record Shape(int bytes, int variety, long number, boolean repeats) {}

  private final Map<String, JsonNode> declarations = new LinkedHashMap<>();
  private final Map<String, Shape> shapes = new TreeMap<>();
  private final Map<String, Long> echoes = new ConcurrentHashMap<>();

  /**
   * Draws the shapes.
   *
   * @param large whether all data is large and distinct, and all keys are small
   */
  RequestGenerator(JsonNode openApi, boolean large, SplittableRandom random) {
    for (JsonNode path : openApi.path("paths")) {
      if (path.path("post").has("tags")) {
        continue;
      }
      declarations.put(
          path.at("/post/operationId").asText(),
          path.at("/post/requestBody/content/application~1json/schema/properties"));
    }
    for (JsonNode fields : declarations.values()) {
      for (var field : fields.properties()) {
        shapes.computeIfAbsent(field.getKey(), name -> draw(name, field.getValue(), large, random));
      }
    }
  }

  private Shape draw(String field, JsonNode schema, boolean large, SplittableRandom random) {
    if (!isSized(schema)) {
      long number =
          random.nextInt(3) > 0
              ? 0
              : oneOf(random, List.of(1L, 1000L, 60_000L, Long.MAX_VALUE, Long.MIN_VALUE));
      int variety = oneOf(random, List.of(1, 1, 100, UNIQUE));
      // A field with a range is often a lifetime, and short ones would keep the store from filling.
      boolean isBounded = schema.path("minimum").asLong(Long.MIN_VALUE) == 0;
      return large && isBounded ? new Shape(0, 1, 0, false) : new Shape(0, variety, number, false);
    }
    boolean payload = isPayload(field);
    if (large) {
      return new Shape(
          payload ? oneOf(random, List.of(200_000, 500_000, PAYLOAD_BYTES_MAX)) : 8,
          UNIQUE,
          0,
          false);
    }
    int bytes =
        random.nextInt(100) < (payload ? 50 : 25)
            ? oneOf(random, List.of(30_000, 100_000, 500_000, PAYLOAD_BYTES_MAX))
            : oneOf(random, List.of(0, 8, 8, 8, 100, 500));
    int variety =
        random.nextInt(100) < (payload ? 90 : 50) ? UNIQUE : oneOf(random, List.of(1, 1, 100));
    return new Shape(bytes, variety, 0, random.nextInt(4) == 0);
  }

  /** Keys usually precede the data. Services store more if it is mostly the data that is large. */
  private boolean isPayload(String field) {
    return declarations.values().stream()
        .filter(fields -> fields.has(field) && !fields.path(field).has("items"))
        .allMatch(fields -> sizedFields(fields).getLast().equals(field));
  }

  private static List<String> sizedFields(JsonNode fields) {
    return fields.properties().stream()
        .filter(field -> isSized(field.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static boolean isSized(JsonNode schema) {
    return Set.of("string", "array").contains(schema.path("type").asText());
  }

  static <T> T oneOf(SplittableRandom random, List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  List<String> names() {
    return List.copyOf(declarations.keySet());
  }

  /** Returns the approximate size of a request. */
  int bytes(String request) {
    return sizes(request).values().stream().mapToInt(Integer::intValue).sum();
  }

  /** Like {@link #bytes}, but sets count four times, because each element is several objects. */
  int weight(String request) {
    return sizes(request).entrySet().stream()
        .mapToInt(
            field -> field.getValue() * (fields(request).path(field.getKey()).has("items") ? 4 : 1))
        .sum();
  }

  /** Shrinks the largest fields until the request fits. */
  private Map<String, Integer> sizes(String request) {
    List<String> fields = new ArrayList<>(sizedFields(fields(request)));
    fields.sort(Comparator.comparingInt(field -> shape(field).bytes()));
    Map<String, Integer> sizes = new TreeMap<>();
    int left = PAYLOAD_BYTES_MAX;
    for (String field : fields) {
      int size = Math.min(shape(field).bytes(), left / (fields.size() - sizes.size()));
      sizes.put(field, size);
      left -= size;
    }
    return sizes;
  }

  /** Returns requests of these types in turn, from a first index on. */
  Burst.Source source(List<String> requests, int first) {
    return new Burst.Source() {
      @Override
      public Request request(int index) {
        return generate(requests.get(index % requests.size()), first + index / requests.size());
      }

      @Override
      public void observe(int index, Response response) {
        remember(first + index / requests.size(), response);
      }
    };
  }

  private void remember(int index, Response response) {
    if (response.status() == 200 && index < ECHOED_REPLIES_MAX) {
      for (var field : response.json().path("fields").properties()) {
        if (field.getValue().isIntegralNumber()) {
          echoes.put(field.getKey() + " " + index, field.getValue().asLong());
        }
      }
    }
  }

  private Request generate(String request, int index) {
    Map<String, Integer> sizes = sizes(request);
    Map<String, Object> values = new LinkedHashMap<>();
    for (var field : fields(request).properties()) {
      String name = field.getKey();
      Shape shape = shape(name);
      Long echo = echoes.get(name + " " + index);
      values.put(
          name,
          echo != null && field.getValue().path("type").asText().equals("integer")
              ? echo
              : value(
                  field.getValue(), shape, sizes.getOrDefault(name, 0), index % shape.variety()));
    }
    return new Request(request, values, Optional.empty(), TIMEOUT);
  }

  private static Object value(JsonNode schema, Shape shape, int bytes, long variant) {
    return switch (schema.path("type").asText()) {
      case "boolean" -> variant % 2 == 1;
      case "integer" ->
          Math.clamp(
              shape.number() + variant,
              schema.path("minimum").asLong(Long.MIN_VALUE),
              schema.path("maximum").asLong(Long.MAX_VALUE));
      case "string" ->
          schema.has("contentEncoding")
              ? text(variant, bytes / 4 * 3).getBytes(UTF_8)
              : text(variant, bytes);
      default ->
          schema.has("items")
              ? set(schema.path("items"), shape, bytes, variant)
              : tuple(schema, shape, bytes, variant);
    };
  }

  private static Set<Object> set(JsonNode element, Shape shape, int bytes, long variant) {
    int width = Math.max(1, element.path("prefixItems").size());
    int count = bytes / (width * (ELEMENT_BYTES + "\"\",".length()) + "[]".length());
    Set<Object> elements = new LinkedHashSet<>();
    for (int i = 0; i < count; i++) {
      elements.add(value(element, shape, ELEMENT_BYTES * width, variant * count + i));
    }
    return elements;
  }

  private static List<Object> tuple(JsonNode schema, Shape shape, int bytes, long variant) {
    JsonNode types = schema.path("prefixItems");
    return IntStream.range(0, types.size())
        .mapToObj(i ->
            value(
                types.path(i),
                shape,
                bytes / types.size(),
                i == 0 && shape.repeats() ? 0 : variant))
        .toList();
  }

  /** Returns a text that starts with a number. Nodes store equal texts only once. */
  static String text(long variant, int length) {
    String start = Long.toHexString(variant);
    return start.length() >= length
        ? start.substring(0, length)
        : start + "x".repeat(length - start.length());
  }

  private JsonNode fields(String request) {
    return Objects.requireNonNull(declarations.get(request));
  }

  private Shape shape(String field) {
    return Objects.requireNonNull(shapes.get(field));
  }

  /** Lists each field with its size or its least number, and with its number of values. */
  @Override
  public String toString() {
    List<String> fields = new ArrayList<>();
    shapes.forEach((name, shape) ->
        fields.add(
            "%s=%s/%s"
                .formatted(
                    name,
                    shape.bytes() > 0 ? shape.bytes() + "B" : Long.toString(shape.number()),
                    shape.variety() == UNIQUE ? "unique" : Integer.toString(shape.variety()))));
    return String.join(" ", fields);
  }
}
