package dev.dedalus.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryTest {
  private static final CheckedProgram PROGRAM =
      Checker.check(
              Parser.parse(
                      "p",
"""
program p(least: int = 2);
component c {
  table people(user: int, home: {city: string, floor: int});
  table banned(user: int);
}
component replica[3] { table banned(user: int); }
""")
                  .program()
                  .orElseThrow(),
              Map.of())
          .program()
          .orElseThrow();

  private static Query query(String text) throws QueryException {
    return Query.of(text, PROGRAM, QueryTable.of(PROGRAM));
  }

  private static List<Row> rows(String text, int people, long bytesMax) throws IOException {
    List<Row> result = new ArrayList<>();
    query(text)
        .run(
            (table, sink) -> {
              if (table.stored().equals("banned")) {
                sink.add(Row.of(Value.of(1)));
                return;
              }
              for (int i = 0; i < people; i++) {
                sink.add(
                    Row.of(
                        Value.of(i),
                        new Value.TupleValue(
                            List.of(Value.of(i % 2 == 0 ? "York" : ":-"), Value.of(i)))));
              }
            },
            bytesMax,
            result::add);
    return result.stream().sorted().toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
c::banned | [user] | [(1)]
people{user}, user >= least. | [user] | [(2), (3)]
people{user}, !c::banned{user} | [user] | [(0), (2), (3)]
people(u, (":-", _)), twice = 2 * u | [u, twice] | [(1, 2), (3, 6)]
people{home: {city}} | [city] | [(":-"), ("York")]
n(home.city, sum(user; home)) :- people{user, home} | [home.city, sum(user; home)] | [(":-", 4), ("York", 2)]
""")
  void aQueryGivesItsVariablesOrItsHead(String text, String names, String rows) throws IOException {
    assertEquals(names, query(text).names().toString());
    assertEquals(rows, rows(text, 4, Query.BYTES_MAX).toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
n(sum(v; user)) :- people{user}, v = 9223372036854775807 | `sum(v; user)` overflows
n(count(user), sum(v; user)) :- people{user}, v = -4611686018427387904 | `sum(v; user)` overflows
n(home.city, sum(v; user)) :- people{user, home}, v = 4611686018427387904 | `sum(v; user)` overflows
people{user}, n = user * 4611686018427387904 | `user * 4611686018427387904` overflows
people{user}, user + 9223372036854775806 > 0 | `user + 9223372036854775806` overflows
people{user}, n = 6 / user | `6 / user` divides by zero or overflows
""")
  void anOperationWithoutAnExactResultFailsTheQuery(String text, String cause) {
    assertEquals(
        "the query failed: " + cause,
        assertThrows(QueryException.class, () -> rows(text, 4, Query.BYTES_MAX)).getMessage());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
people{user}, n = 6 / user, user > 1 | [(2, 3), (3, 2)]
n(sum(v; user)) :- people{user}, v = (1 - user / 2 * 2) * 9223372036854775807 | [(0)]
n(sum(v; user)) :- people{user}, v = 2305843009213693951 | [(9223372036854775804)]
n(sum(user + floor; user)) :- people{user}, people{user: user + 3, home: {floor}} | [(3)]
""")
  void onlyTheOperationsThatTheResultNeedsCanFail(String text, String rows) throws IOException {
    assertEquals(rows, rows(text, 4, Query.BYTES_MAX).toString());
  }

  @Test
  void recordsKeepTheirMembersAndReplicasWithoutALogNameTheirNode() throws IOException {
    assertEquals(
        "[int, {city: string, floor: int}]", query("people{user, home}").types().toString());
    assertEquals(List.of("node", "user"), query("replica::banned").names());
  }

  @Test
  void aFilterStreamsWhereAnAggregateReachesTheMemoryLimit() throws IOException {
    int people = 40_000;
    long bytesMax = 6 << 20;
    String count = "n(count(user)) :- people{user}";
    assertEquals(people, rows("people", people, 0).size());
    assertEquals(2, rows("people{home: {city}}", people, bytesMax).size());
    assertEquals(people - 1, rows("people{user}, user > 0", people, bytesMax).size());
    assertEquals("[(40000)]", rows(count, people, Long.MAX_VALUE).toString());
    assertTrue(
        assertThrows(QueryException.class, () -> rows(count, people, bytesMax))
            .toString()
            .contains("more than 6 MiB"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
peple | the tables are: people, c::banned, replica::banned
people{usr} | query:1:8: error
people{user}, user > "a" | query:1:
people{user}, other > 1 | `other`
people{user}. x() :- people{} | one rule
x = 1 | reads no table
""")
  void aMistakeIsExplained(String text, String part) {
    String message = assertThrows(QueryException.class, () -> query(text)).toString();
    assertTrue(message.contains(part), message);
  }
}
