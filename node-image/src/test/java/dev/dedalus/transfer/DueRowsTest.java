package dev.dedalus.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.transfer.DueRowsException;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.ChangedDeadlines;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Which changes of a deadline are refused, for rows that are due long ago, in a minute, and just
 * after that.
 */
@Tag("tier-2")
class DueRowsTest {
  private static final long NOW = 1_000_000_000;
  private static final String TABLE = "table t(k: int, d: int) key (k) ";
  private static final String CONVERTED =
      "table u(k: int, e: int) key (k) expires at e; converts t(k: int, d: int) to ";
  private static final List<Row> ROWS =
      LongStream.of(5, NOW + 60_000, NOW + 60_001)
          .mapToObj(time -> Row.of(Value.of(time), Value.of(time), Value.of(0), Value.of(0)))
          .toList();

  private static Placement service(String tables) {
    String handler = tables.contains("fires") ? "delete t{k} :+ fired t{k}." : "";
    return Placement.asWritten(
        ShardedStore.program(
            "program p; request go() -> done; reply done(); service s survives 0 { done{} :~ go{}. %s; %s }"
                .formatted(tables, handler)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | table t(k: int, d: int, e: int = 0) key (k) fires at e | 3 | s.t.e",
        "'' | " + TABLE + "expires at d | 2 | s.t.d",
        "expires at k | " + TABLE + "fires at d | 0 | s.t.d",
        "fires at d | " + TABLE + "expires at d | 2 | s.t.d",
        "expires at d | " + CONVERTED + "u{e: d / 1000} | 2 | s.t.e",
        "expires at d | " + CONVERTED + "u{e: d + 1} | 0 | s.t.e",
        "expires at d | " + CONVERTED + "u{e: d} | 0 | ''",
        "fires at d | table t(n: int = 0, k: int, d: int) key (k) fires at d | 0 | ''",
        "'' | table t(k: int, d: int, e: int = 9000000000000) key (k) fires at e | 0 | ''"
      })
  void rowsThatBecomeDueAreCountedAndRefused(String clause, String next, int due, String checked)
      throws IOException {
    Placement from = service(TABLE + clause);
    Placement to = service(next);
    Conversion plain =
        SchemaChange.between(DurableSchema.of(from), DurableSchema.of(to)).conversion();
    ChangedDeadlines deadlines = ChangedDeadlines.since(from.program());
    Conversion conversion = deadlines.addTo(plain, to.program(), List.of("s.t"));
    assertEquals(
        checked,
        conversion.deadlines().stream()
            .map(Conversion.Deadline::name)
            .collect(Collectors.joining()));
    assertEquals(plain, deadlines.addTo(plain, to.program(), List.of(checked)));
    if (!clause.startsWith("fires")) {
      assertEquals(
          conversion,
          ChangedDeadlines.since(DurableSchema.of(from)).addTo(plain, to.program(), List.of()));
    }
    if (due == 0) {
      assertEquals(ROWS.size(), convert(from, to, conversion));
    } else {
      String message =
          assertThrows(DueRowsException.class, () -> convert(from, to, conversion)).toString();
      assertTrue(
          message.contains(": " + due + " stored rows of s.t ")
              && message.endsWith("[" + checked + "]"),
          message);
    }
  }

  private static int convert(Placement from, Placement to, Conversion conversion)
      throws IOException {
    return MemoryConversion.apply(
            from, to, conversion, NOW, table -> table.equals("t") ? ROWS : List.of())
        .values()
        .stream()
        .mapToInt(List::size)
        .sum();
  }
}
