package dev.dedalus.function;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.value.Value;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StringFunctionTest {
  private static String call(String name, Object... arguments) {
    List<Value> values =
        Stream.of(arguments)
            .map(one ->
                one instanceof Number number
                    ? Value.of(number.longValue())
                    : Value.of((String) one))
            .toList();
    return FunctionRegistry.INSTALLED
        .find("self::" + name)
        .orElseThrow()
        .apply(values)
        .map(List::getFirst)
        .map(value -> value instanceof Value.StringValue(String text) ? text : value.toString())
        .orElse("none");
  }

  @Test
  void positionsCountCodePointsAndAreClamped() {
    assertEquals("😀b", call("substring", "a😀bc", 1, 3));
    assertEquals("ab", call("substring", "ab", Long.MIN_VALUE, Long.MAX_VALUE));
    assertEquals("", call("substring", "ab", 2, 1));
    assertEquals("2", call("index_of", "a😀b", "b"));
    assertEquals("äσ i", call("lower", call("trim", "\t ÄΣ I\n")));
  }

  @Test
  void onlyDecimalNumbersOf64BitsAreConverted() {
    assertEquals("" + Long.MIN_VALUE, call("to_int", call("to_string", Long.MIN_VALUE)));
    assertEquals("7", call("to_int", "+007"));
    for (String text : List.of("", "-", " 1", "1.0", "٣", "9223372036854775808")) {
      assertEquals("none", call("to_int", text));
    }
  }

  @Test
  void searchesLikeTheJdk() {
    List<String> texts =
        IntStream.range(1, 256)
            .mapToObj(bits -> Integer.toBinaryString(bits).substring(1))
            .toList();
    texts.forEach(text ->
        texts
            .subList(0, 63)
            .forEach(part -> assertEquals("" + text.indexOf(part), call("index_of", text, part))));
    assertEquals("-1", call("index_of", "a".repeat(2_000_000), "a".repeat(1_000_000) + "b"));
  }
}
