package dev.dedalus.evaluate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LargeGroupsTest {
  private static final String PROGRAM =
"""
program p;
request add(a: int, b: int);
request drop(a: int, b: int);
component c {
  table t(a: int, b: int) until gone(a, b);
  t(a, b) :+ add(_, a, b).
  gone(a, b) :- drop(_, a, b).
  folded(a % 2, count(b), count(*), sum(b; a), sum(b), min(a), max(a), collect(b)) :- t(a, b).
  chosen(choose(b), choose(a)) :- t(a, b).
}
""";

  /** A node that starts from the same rows folds each group from scratch. */
  @Test
  void groupsThatGrowAndShrinkPastTheThresholdHaveTheSameHeads() {
    Placement placement =
        Placement.asWritten(
            Checker.check(Parser.parse("p", PROGRAM).program().orElseThrow(), Map.of())
                .program()
                .orElseThrow()
                .with(ArithmeticMode.WRAPPING));
    StepFunction function =
        StepFunction.of(placement, placement.nodes().getFirst(), StepSettings.STANDARD);
    NodeState state = function.step(function.start(), List.of()).state();
    List<Row> rows =
        new ArrayList<>(
            IntStream.range(0, 4 * Aggregation.LARGE_ROWS)
                .mapToObj(i ->
                    Row.of(
                        Value.ClientValue.NOBODY, Value.of(i), Value.of(Long.MAX_VALUE - i % 301)))
                .toList());
    SplittableRandom random = new SplittableRandom(1);
    for (String request : List.of("add", "drop", "add")) {
      Collections.shuffle(rows, random);
      for (List<Row> batch : rows.stream().gather(Gatherers.windowFixed(50)).toList()) {
        state =
            function
                .step(state, batch.stream().map(row -> new Fact(request, row)).toList())
                .state();
        NodeState fresh =
            function.step(function.start(state.facts(), _ -> true), List.of()).state();
        for (String head : List.of("folded", "chosen")) {
          assertEquals(Set.copyOf(fresh.rows(head)), Set.copyOf(state.rows(head)));
        }
      }
    }
    assertEquals(2, state.rows("folded").size());
  }
}
