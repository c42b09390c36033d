package dev.dedalus.equivalence.protocols;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How a relation stores the client, id, key and value of an event.
 *
 * @param order the four fields, in the order of the columns
 * @param packed how many of the first fields form the tuple {@code t}; 0, or at least 2
 */
record Layout(List<Integer> order, int packed) {
  static final Layout PLAIN = new Layout(List.of(0, 1, 2, 3), 0);

  private static final List<String> NAMES = List.of("c", "id", "k", "v");
  private static final List<String> TYPES = List.of("client", "int", "int", "int");

  static Layout any(SplittableRandom random) {
    List<Integer> order = new ArrayList<>(PLAIN.order);
    Collections.shuffle(order, random);
    return new Layout(order, random.nextBoolean() ? random.nextInt(2, 5) : 0);
  }

  /**
   * Arranges the end of an argument list, which is four fields, {@code *} for the names of the
   * columns, or {@code :} for their declarations.
   */
  String arrange(String arguments) {
    List<String> given = List.of(arguments.split(", ", -1));
    boolean isShort = List.of("*", ":").contains(given.getLast());
    int others = given.size() - (isShort ? 1 : NAMES.size());
    List<String> columns =
        switch (given.getLast()) {
          case "*" -> names();
          case ":" ->
              IntStream.range(0, names().size())
                  .mapToObj(i -> names().get(i) + ": " + columns(TYPES).get(i))
                  .toList();
          default -> columns(given.subList(others, given.size()));
        };
    return Stream.concat(given.stream().limit(others), columns.stream())
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns body items that bind those fields of the tuple that a rule uses, in one or two
   * patterns.
   */
  String unpack(String rule, SplittableRandom random) {
    List<String> words = List.of(rule.split("\\W+", -1));
    int patterns = random.nextInt(4) == 0 ? 2 : 1;
    Map<Integer, List<String>> bound =
        order.stream()
            .limit(packed)
            .map(NAMES::get)
            .filter(words::contains)
            .collect(Collectors.groupingBy(_ -> random.nextInt(patterns)));
    return bound.values().stream()
        .map(some -> NAMES.stream().map(name -> some.contains(name) ? name : "_").toList())
        .map(fields -> ", " + columns(fields).getFirst() + " = t")
        .collect(Collectors.joining());
  }

  private List<String> names() {
    return columns(NAMES).stream().map(name -> name.startsWith("(") ? "t" : name).toList();
  }

  private List<String> columns(List<String> fields) {
    List<String> ordered = order.stream().map(fields::get).toList();
    List<String> columns = new ArrayList<>(ordered.subList(packed, ordered.size()));
    if (packed > 0) {
      columns.addFirst("(" + String.join(", ", ordered.subList(0, packed)) + ")");
    }
    return columns;
  }
}
