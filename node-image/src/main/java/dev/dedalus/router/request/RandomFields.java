package dev.dedalus.router.request;

import dev.dedalus.client.Field;
import dev.dedalus.client.RequestForm;
import dev.dedalus.semantics.IntRange;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Generates random request fields from their types, deterministically for a given seed. Strings
 * repeat, like the keys of a store, so that a store stops growing. Bytes do not repeat.
 */
public final class RandomFields {
  private static final int STRINGS = 10_000;
  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz012345";

  private final RandomGenerator random;
  private final int payloadBytes;
  private final long intsBelow;
  private final Map<String, IntRange> ranges;

  /**
   * Creates a generator.
   *
   * @param payloadBytes the size of each string and each value of type bytes
   * @param intsBelow the exclusive upper bound of integers, which start at 0
   */
  public RandomFields(RandomGenerator random, int payloadBytes, long intsBelow) {
    this(random, payloadBytes, intsBelow, Map.of());
  }

  /**
   * Creates a generator for a request that declares ranges.
   *
   * @param ranges by field; a value outside its range is {@linkplain IntRange#wrap wrapped} into it
   */
  public RandomFields(
      RandomGenerator random, int payloadBytes, long intsBelow, Map<String, IntRange> ranges) {
    this.ranges = Map.copyOf(ranges);
    this.random = random;
    this.payloadBytes = payloadBytes;
    this.intsBelow = intsBelow;
  }

  /** Generates the fields of a request, in the order of its form. */
  public Row of(RequestForm form) {
    return Row.of(form.fields().stream().map(this::value).toList());
  }

  private Value value(Field field) {
    Value value = value(field.type());
    IntRange range = ranges.get(field.name());
    return range != null && value instanceof Value.IntValue(long number)
        ? Value.of(range.wrap(number))
        : value;
  }

  private Value value(Type type) {
    return switch (type) {
      case Type.Basic basic ->
          switch (basic) {
            case INT -> Value.of(random.nextLong(intsBelow));
            case BOOL -> Value.of(random.nextBoolean());
            case STRING -> Value.of(text(random.nextInt(STRINGS)));
            case BYTES -> bytes(random);
            case NODE -> Value.NodeValue.NOBODY;
            case CLIENT -> Value.ClientValue.NOBODY;
          };
      case Type.Tuple tuple ->
          new Value.TupleValue(tuple.elements().stream().map(this::value).toList());
      case Type.SetOf set -> new Value.SetValue(List.of(value(set.element())));
    };
  }

  private Value bytes(RandomGenerator source) {
    byte[] bytes = new byte[payloadBytes];
    source.nextBytes(bytes);
    return Value.BytesValue.wrap(bytes);
  }

  private String text(int number) {
    RandomGenerator letters = new SplittableRandom(number);
    StringBuilder text = new StringBuilder(payloadBytes);
    for (int i = 0; i < payloadBytes; i++) {
      text.append(LETTERS.charAt(letters.nextInt(LETTERS.length())));
    }
    return text.toString();
  }
}
