package dev.dedalus.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.testing.Tested;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A query of a service loses neither equal values nor messages silently. */
class ServiceQueryTest {
  private static final CheckedProgram BANK =
      Tested.program(
          """
          program bank;
          request pay(k: int) sharded by k -> done;
          reply done();
          channel credit(k: int) sharded by k;
          service s {
            table accounts(k: int, cents: int, fee: int) key (k) sharded by k;
            credit{k} :~ pay{k}. done{} :~ pay{}.
            accounts{k, cents: 100, fee: 0} :+ credit{k}.
          }
          """);
  private static final TableSource EMPTY = (_, _) -> {};

  private static Query query(String text) throws QueryException {
    return Query.of(text, BANK, QueryTable.of(BANK));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "t(sum(cents)) :- accounts{k, cents} | write `sum(cents; k)`",
        "t(fee, sum(cents - fee)) :- accounts{cents, fee} | bind column `k`",
        "t(count(*)) :- accounts{cents} | bind column `k`"
      })
  void anAggregateThatDropsEqualValuesIsRefusedWithItsCorrection(String text, String correction) {
    String message = assertThrows(QueryException.class, () -> query(text)).toString();
    assertTrue(message.contains("DED-0404") && message.contains(correction), message);
  }

  @ParameterizedTest
  @CsvSource({
    "sum(cents; k), 1000, 0",
    "sum(k), 45, 0",
    "count(*), 10, 0",
    "sum(cents; cents), 100, 1"
  })
  void theKeyTellsRowsApart(String aggregate, long total, int warnings) throws IOException {
    Query query = query("t(" + aggregate + ") :- accounts{k, cents}");
    List<Row> result = new ArrayList<>();
    query.run(
        (_, sink) -> {
          for (int k = 0; k < 10; k++) {
            sink.add(Row.of(Value.of(k), Value.of(100), Value.of(0)));
          }
        },
        Query.BYTES_MAX,
        result::add);
    assertEquals(List.of(Row.of(Value.of(total))), result);
    assertEquals(warnings, query.warnings(EMPTY).size());
  }

  @Test
  void anExportCountsPendingMessagesAndDeadLetters() throws IOException {
    Value zero = Value.of(0);
    List<String> warnings =
        query("accounts")
            .warnings((_, sink) -> {
              for (int target = -1; target < 2; target++) {
                sink.add(Row.of(zero, zero, zero, Value.of(target), zero, Value.of("")));
              }
            });
    assertTrue(warnings.getFirst().contains("pending messages (credit: 2)"), warnings::toString);
    assertTrue(warnings.getLast().contains("dead letters (credit: 1)"), warnings::toString);
  }
}
