package dev.dedalus.cli.process;

import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Random values of all types, which prefer those that encoders get wrong. */
final class RandomValues {
  /** The declaration of the fields that {@link #fields} generates. */
  static final String COLUMNS =
      "i: int, b: bool, s: string, y: bytes, pair: (int, bytes), numbers: set<int>,"
          + " texts: list<string>, maybe: int?, home: {city: string, blobs: list<bytes>, zip: int?},"
          + " place: node, who: client";

  private static final long[] INTEGERS = {
    0, -1, Long.MIN_VALUE, Long.MAX_VALUE, (1L << 53) + 1, -(1L << 53) - 1, 1L << 31
  };

  /** Characters that some encoders escape, replace or take for the end of a line. */
  private static final int[] CHARACTERS = {
    0, '\n', '\r', '"', '\\', '/', '<', '>', '&', 0x7f, 0x85, 0xe9, 0x2028, 0x2029, 0xd7ff, 0xe000,
    0xfeff, 0xfffd, 0xffff, 0x1f600, 0x10ffff
  };

  private final Random random;

  /** A value as {@link ClientDriver} takes it, and as the JSON of a plain call has it. */
  record Sample(@Nullable Object given, @Nullable Object json) {
    static Sample of(@Nullable Object value) {
      return new Sample(value, value);
    }
  }

  record Fields(Map<String, @Nullable Object> given, Map<String, @Nullable Object> json) {}

  RandomValues(long seed) {
    random = new Random(seed);
  }

  Fields fields() {
    Map<String, Sample> fields = new LinkedHashMap<>();
    fields.put("i", integer());
    fields.put("b", Sample.of(random.nextBoolean()));
    fields.put("s", string());
    fields.put("y", bytes());
    fields.put("pair", tagged("$tuple", array(List.of(integer(), bytes()))));
    fields.put("numbers", set());
    fields.put("texts", list(this::string));
    fields.put("maybe", optional());
    Fields home = record(Map.of("city", string(), "blobs", list(this::bytes), "zip", optional()));
    fields.put("home", new Sample(home.given(), home.json()));
    fields.put("place", Sample.of(random.nextBoolean() ? "nobody" : "server[0]"));
    fields.put("who", Sample.of("client:8%015x%016x".formatted(1, random.nextLong())));
    return record(fields);
  }

  private long number() {
    return random.nextBoolean() ? INTEGERS[random.nextInt(INTEGERS.length)] : random.nextLong();
  }

  private Sample integer() {
    return Sample.of(number());
  }

  private Sample optional() {
    return random.nextBoolean() ? integer() : Sample.of(null);
  }

  private int length() {
    return random.nextInt(4) == 0 ? 0 : random.nextInt(1 << random.nextInt(12));
  }

  private Sample string() {
    return Sample.of(
        IntStream.generate(() ->
                random.nextBoolean()
                    ? CHARACTERS[random.nextInt(CHARACTERS.length)]
                    : random.nextInt(0xd800))
            .limit(length())
            .mapToObj(Character::toString)
            .collect(Collectors.joining()));
  }

  private Sample bytes() {
    byte[] bytes = new byte[length()];
    random.nextBytes(bytes);
    return new Sample(
        Map.of("$bytes", HexFormat.of().formatHex(bytes)),
        Base64.getEncoder().encodeToString(bytes));
  }

  /** A reply has a set in its sorted order. */
  private Sample set() {
    Long[] numbers = Stream.generate(this::number).limit(random.nextInt(5)).toArray(Long[]::new);
    return new Sample(
        Map.of("$set", List.of(numbers)), Arrays.stream(numbers).distinct().sorted().toList());
  }

  private Sample list(Supplier<Sample> element) {
    return array(Stream.generate(element).limit(random.nextInt(4)).toList());
  }

  private static Sample array(List<Sample> elements) {
    return new Sample(
        elements.stream().map(Sample::given).toList(),
        elements.stream().map(Sample::json).toList());
  }

  private static Sample tagged(String tag, Sample value) {
    return new Sample(Collections.singletonMap(tag, value.given()), value.json());
  }

  private static Fields record(Map<String, Sample> members) {
    Fields record = new Fields(new LinkedHashMap<>(), new LinkedHashMap<>());
    members.forEach((name, value) -> {
      record.given().put(name, value.given());
      record.json().put(name, value.json());
    });
    return record;
  }
}
