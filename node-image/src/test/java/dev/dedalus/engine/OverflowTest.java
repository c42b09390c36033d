package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares both engines with exact arithmetic at the ends of the integer range. */
class OverflowTest {
  private static final long MIN = Long.MIN_VALUE;
  private static final long MAX = Long.MAX_VALUE;
  private static final long[] EDGES = {
    MIN,
    MIN + 1,
    MIN / 2,
    -3_037_000_500L,
    -(1L << 32),
    -2,
    -1,
    0,
    1,
    2,
    (1L << 31),
    (1L << 32) - 1,
    3_037_000_499L,
    3_037_000_500L,
    MAX / 2 + 1,
    MAX - 1,
    MAX
  };

  private final List<String> reported = new ArrayList<>();

  private TwinNode node(ArithmeticMode mode, String rules) {
    String text =
        """
        program p;
        request ask(id: int, a: int, b: int) -> result;
        reply result(id: int, n: int);
        component c { %s }
        """
            .formatted(rules);
    return new TwinNode(
        Placement.asWritten(TwinNode.placement(text).program().with(mode)),
        StepSettings.STANDARD.withFunctions(
            FunctionRegistry.INSTALLED.reportingOverflowsTo(reported::add)));
  }

  /** Returns the numbers in the replies of one step. */
  private static List<String> results(TwinNode node, List<Fact> requests) {
    return node.sends(requests).stream()
        .map(reply -> reply.row().get(reply.row().arity() - 1).toString())
        .sorted()
        .toList();
  }

  private static List<String> ask(TwinNode node, long a, long b) {
    return results(node, List.of(TwinNode.request("ask", 1, a, b)));
  }

  private static List<String> expected(ArithmeticMode mode, BigInteger exact) {
    return mode == ArithmeticMode.CHECKED && exact.bitLength() >= Long.SIZE
        ? List.of()
        : List.of(Value.of(exact.longValue()).toString());
  }

  @ParameterizedTest
  @EnumSource(ArithmeticMode.class)
  void operators(ArithmeticMode mode) {
    compare(mode, mode, "a + b", BigInteger::add);
    compare(mode, mode, "a - b", BigInteger::subtract);
    compare(mode, mode, "a * b", BigInteger::multiply);
    compare(mode, mode, "a / b", BigInteger::divide);
    compare(mode, mode, "a % b", BigInteger::remainder);
    compare(mode, mode, "0 - a", (a, _) -> a.negate());
    compare(mode, mode, "a / -1", (a, _) -> a.negate());
    compare(mode, mode, "a + 1", (a, _) -> a.add(BigInteger.ONE));
  }

  @Test
  void wrappingFunctions() {
    ArithmeticMode checked = ArithmeticMode.CHECKED;
    compare(checked, ArithmeticMode.WRAPPING, "wrapping_add(a, b)", BigInteger::add);
    compare(checked, ArithmeticMode.WRAPPING, "wrapping_sub(a, b)", BigInteger::subtract);
    compare(checked, ArithmeticMode.WRAPPING, "wrapping_mul(a, b)", BigInteger::multiply);
  }

  private void compare(
      ArithmeticMode program,
      ArithmeticMode meaning,
      String term,
      BinaryOperator<BigInteger> exact) {
    TwinNode node = node(program, "result@c(id, %s) :~ ask(c, id, a, b), b != 0.".formatted(term));
    for (long a : EDGES) {
      for (long b : EDGES) {
        List<String> expected =
            b == 0
                ? List.of()
                : expected(meaning, exact.apply(BigInteger.valueOf(a), BigInteger.valueOf(b)));
        reported.clear();
        String where = "%s with %d, %d".formatted(term, a, b);
        assertEquals(expected, ask(node, a, b), where);
        assertEquals(
            expected.isEmpty() && b != 0 ? Set.of(term) : Set.of(), Set.copyOf(reported), where);
      }
    }
  }

  /** The groups of a table are maintained incrementally, and large ones in another way. */
  @ParameterizedTest
  @EnumSource(ArithmeticMode.class)
  void aStoredSumHasAValueWheneverItsTotalFits(ArithmeticMode mode) {
    for (String total : List.of("total(sum(v; k), 0)", "total(sum(v; k), count(v))")) {
      TwinNode node =
          node(
              mode,
              """
              table rows(k: int, v: int) until ask(_, _, k, _);
              rows(k, v) :+ ask(_, _, k, v).
              %s :- rows(k, v).
              asked(c, id) :+ ask(c, id, _, _).
              result@c(id, s) :~ asked(c, id), total(s, _).
              """
                  .formatted(total));
      Map<Integer, BigInteger> rows = new HashMap<>();
      Random random = new Random(1);
      for (int i = 0; i < 400; i++) {
        if (i == 200) {
          var _ =
              node.step(
                  IntStream.range(10, 310)
                      .mapToObj(k -> TwinNode.request("ask", k, k, 0))
                      .toList());
        }
        int key = random.nextInt(4);
        long value = EDGES[random.nextInt(EDGES.length)];
        rows.put(key, BigInteger.valueOf(value));
        BigInteger exact = rows.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
        assertEquals(expected(mode, exact), ask(node, key, value), rows.toString());
      }
    }
    assertEquals(
        mode == ArithmeticMode.CHECKED ? Set.of("sum(v; k)") : Set.of(), Set.copyOf(reported));
  }

  @ParameterizedTest
  @EnumSource(ArithmeticMode.class)
  void aSumOfArrivalsHasAValueWheneverItsTotalFits(ArithmeticMode mode) {
    TwinNode node = node(mode, "result@c(id, sum(b; a)) :~ ask(c, id, a, b).");
    for (long x : EDGES) {
      for (long y : EDGES) {
        for (long z : new long[] {MIN, -1, 0, MAX}) {
          BigInteger exact =
              Stream.of(x, y, z).map(BigInteger::valueOf).reduce(BigInteger.ZERO, BigInteger::add);
          List<Fact> requests =
              List.of(
                  TwinNode.request("ask", 1, 1, x),
                  TwinNode.request("ask", 1, 2, y),
                  TwinNode.request("ask", 1, 3, z));
          assertEquals(expected(mode, exact), results(node, requests), requests.toString());
        }
      }
    }
  }

  /** The engine reads such rules from an ordered index, and stops after the first rows. */
  @Test
  void anOrderedScanSkipsRowsAndLimitsThatOverflow() {
    TwinNode node =
        node(
            ArithmeticMode.CHECKED,
            """
            table rows(v: int);
            rows(v) :+ ask(_, 0, v, _).
            ranked(c, b, 0 - v, index(; c, b)) :- ask(c, 1, _, b), rows(v).
            result@c(1, n) :~ ranked(c, b, n, i), i < b + 1.
            result@c(1, n) :~ ranked(c, _, n, i), i < 1.
            """);
    var _ =
        node.step(IntStream.range(0, 300).mapToObj(v -> TwinNode.request("ask", 0, v, 0)).toList());
    var _ = node.ask("ask", 0, MIN, 0);

    assertEquals(
        Stream.of(-299, -298).map(n -> Value.of(n).toString()).sorted().toList(), ask(node, 0, 1));
    assertEquals(List.of(Value.of(-299).toString()), ask(node, 0, MAX));
    assertNotEquals(List.of(), reported);
  }
}
