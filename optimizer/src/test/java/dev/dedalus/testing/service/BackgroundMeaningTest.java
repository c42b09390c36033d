package dev.dedalus.testing.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.courier.ReplyMerger;
import dev.dedalus.library.LibrarySources;
import dev.dedalus.library.LibraryVariant;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.testing.Tested;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages, timers, waits and reads from all shards in the checker, and in tests on one node. */
@Tag("tier-2")
class BackgroundMeaningTest {
  private static final String RELAY = Services.text("relay");

  private static final String VOTES =
      """
      program p;
      request vote(phone: int, name: int) sharded by phone -> done;
      request ask(n: int) from all shards -> answer;
      reply done();
      reply answer%s;
      service s {
        table votes(phone: int, name: int) key (phone) sharded by phone;
        votes{phone, name} :+ vote{phone, name}.
        done{} :~ vote{}.
        score(name, count(phone)) :- ask{}, votes{phone, name}.
        %s
      }
      """;

  private static Optional<String> failure(String service, String test) {
    CheckedProgram program = Tested.program(service + "test t {" + test + "}");
    return TestRunner.run(
            Placement.asWritten(program), Checker.tests(program).getLast(), 1, 30, _ -> {})
        .failure()
        .map(TestResult.Failure::reason);
  }

  private static void assertRefused(String text, String part) {
    String errors =
        Checker.check(Parser.parse("p.ded", text).program().orElseThrow(), Map.of())
            .diagnostics()
            .stream()
            .filter(Diagnostic::isError)
            .map(one -> one.message() + one.help())
            .collect(Collectors.joining());
    assertTrue(errors.contains(part), errors);
  }

  @Test
  void onlyTheMessagesOfOnePairOfKeysKeepTheirOrder() {
    String test =
        """
        @1 pass(7, 9, 1); @2 pass(%d, 9, 2);
        never swapped() :- server::notes{to: 9, n: 1, at: a}, server::notes{to: 9, n: 2, at: b}, b < a.
        eventually both() :- server::notes{to: 9, n: 1}, server::notes{to: 9, n: 2}.
        """;
    assertEquals(Optional.empty(), failure(RELAY, test.formatted(7)));
    assertEquals(Optional.of("`never swapped` is violated"), failure(RELAY, test.formatted(8)));
  }

  @Test
  void aTimerFiresOnceAtItsLatestDeadline() {
    assertEquals(
        Optional.empty(),
        failure(
            RELAY,
            """
            remind(7, 100); remind(7, 500); wait 499ms; census(); wait 1ms; census(); wait 9s; census();
            never early() :- counts{id: 3 | from: 7}.
            eventually fired_once() :- counts{id: 4 | from: 7, notes: 1}, counts{id: 5 | from: 7, notes: 1},
              !server::reminders{}.
            """));
  }

  @Test
  void aTimerThatWritesItsRowIsPeriodic() {
    assertEquals(
        Optional.empty(),
        failure(
            withRule("update reminders{key: 7, due: d + 100} :+ fired reminders{key: 7, due: d}."),
            "remind(7, 100); wait 550ms; census(); eventually five() :- counts{| from: 7, notes: 5}."));
  }

  @Test
  void aFailedTimerFiresOnlyOnceAndKeepsItsRow() {
    String text =
        withRule("reject(\"invalid\", \"\") :~ fired reminders{key: 7}.")
            + "test t { remind(7, 100); wait 1s; census(); eventually ok() :- counts{id: 2},"
            + " server::reminders{key: 7}. }";
    Placement placement = LibraryVariant.onRevision(text, Map.of(), LibrarySources.LATEST);
    assertEquals(
        Optional.empty(),
        TestRunner.run(placement, Checker.tests(placement.program()).getLast(), 1, 5, _ -> {})
            .failure());
  }

  private static String withRule(String rule) {
    return RELAY.replace("service server {", "service server {" + rule);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          echo{name, to, n: n / to} :~ echo{name, to, n}, to == 0. => `echo("9", 0, 1)` fails because `n / to` divides
          none{} :~ take{}. note{to: 1, from: 1, n: 1} :~ take{}. => has an effect, although its reply waits
          note{to, from, n} :~ note{to, from, n}, to == 9. delete notes{to} :+ note{to}. => is not quiet after 2000
          """)
  void aTestFindsAMistake(String rule, String reason) {
    String found = failure(withRule(rule), "pass(0, 9, 1); take(8);").orElseThrow();
    assertTrue(found.contains(reason), found);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          notes{to, at: 0, from, n} :+ pass{from, to, n}. => declare `channel change(to: int, ..) sharded by to;`
          delete notes{to: from} :+ note{from}. => message `note`, with the key `to`, can delete
          delete notes{} :+ fired reminders{}. => `fired reminders`, with the key `key`, can delete
          delete notes{to} :+ fired notes{to}. => `notes` is not a table of timers
          delete notes{at} :+ now(t), at < t. => `fires at`
          done{} :~ note{}. => no client waits for a message
          note{to: 1, from: 1, n: "x"} :~ pass{}. => `note`
          note{to: 1, from: 1, n: 1} :+ pass{}. => send it with `:~`
          got{n: id} :~ take{id}. => cannot use its client or its id
          got{n} :~ take{}, senders(0, n). => view `senders` combines rows of different keys
          note{to: 1, from: 1, n: 1} :~ census{}. => cannot write, send or wait
          table t(k: int) fires at k sharded by k; => no rule reads `fired t`
          """)
  void theCheckerRefusesARule(String rule, String error) {
    assertRefused(withRule(rule), error);
  }

  @Test
  void noClientSendsAMessage() {
    assertRefused(RELAY + "test t { note(1, 2, 3); }", "a client cannot send `note`");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          (sum v: int) => answer{v} :~ ask{n}, score(n, v). => each with `else 0`
          (sum v: int) => answer{v} :~ ask{n}, score(n, v else 1). => must be 0
          (sum v: int) => answer{v: v + 1} :~ ask{n}, score(n, v else 0). => can only copy it
          (sum v: int) => answer{v} :~ score(_, v else 0), ask{}. => must determine the group
          (v: int) => answer{v} :~ ask{n}, score(n, v else 0). => exactly the columns marked
          (sum v: int) => c(count(name)) :- votes{name}. answer{v} :~ ask{}, c(v else 0). => do not add up
          (sum v: int) => c(max(phone)) :- votes{phone}. answer{v} :~ ask{}, c(v else 0). => do not add up
          (| sum v: int) => answer{| v} :~ score(_, v). => must keep each column
          (| v: int) => answer{| v} :~ score(v, n), n > 1. => can only copy it
          (| v: int) => answer{| v} :~ ask{n: v}, !votes{phone: v}. => can be in different shards
          (| v: int) => answer{| v} :~ ask{}, votes{name: v}, votes{phone: v}. => can be in different shards
          (| v: int) => answer{| v} :~ ask{}, votes{name: v}. => would not reply
          (| v: int); const one = 1 => answer{| v} :~ ask{}, votes{name: v}. answer{} :~ ask{n: one}. => would not reply
          (| n: int, sum v: int) limit 3 => answer{| n, v} :~ score(n, v). => not together with `limit`
          """)
  void theCheckerRefusesAReadThatDoesNotMerge(String reply, String rules, String error) {
    assertRefused(VOTES.formatted(reply, rules), error);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          (n: int, sum v: int) => answer{n, v} :~ ask{n}, score(n, v else 0).
          (| n: int, sum v: int) => answer{| n, v} :~ score(n, v). answer{} :~ ask{}.
          (| v: int) limit 2 => answer{| v} :~ ask{n}, votes{name: v}, v >= n. answer{} :~ ask{}.
          """)
  void mergedRepliesEqualThatOfOneNode(String reply, String rules)
      throws ReplyMerger.MergeException {
    CheckedProgram program = Tested.program(VOTES.formatted(reply, rules));
    ServiceModel model = new ServiceModel(program.service().orElseThrow());
    List<Fact> rows = new ArrayList<>();
    for (int phone = 0; phone < 20; phone++) {
      ReplyMerger merger = new ReplyMerger(ReplyMerger.declarations(program));
      IntStream.range(0, 4)
          .forEach(shard ->
              merger.add(
                  answer(
                      model,
                      rows.stream()
                          .filter(row -> new Shard(shard, 4).owns(row.row().get(0)))
                          .toList())));
      assertEquals(answer(model, rows), merger.result(0));
      rows.add(new Fact("votes", Row.of(Value.of(phone), Value.of(phone * 3 % 5))));
    }
  }

  private static Fact answer(ServiceModel model, List<Fact> rows) {
    Fact reply =
        model
            .execute(
                new ServiceState(rows),
                ServiceModel.withoutClient("ask", Row.of(Value.of(1))),
                Stamp.NONE)
            .reply();
    assertEquals("answer", reply.relation());
    return new Fact(reply.relation(), reply.row().slice(1, reply.row().arity()));
  }

  @Test
  void aSumOverShardsFailsOnlyIfItsTotalOverflows() throws ReplyMerger.MergeException {
    ReplyMerger merger =
        new ReplyMerger(
            ReplyMerger.declarations(
                Tested.program(
                    VOTES.formatted("(sum v: int)", "answer{v} :~ ask{n}, score(n, v else 0)."))));
    LongStream.of(Long.MAX_VALUE, 1)
        .forEach(part -> merger.add(new Fact("answer", Row.of(Value.of(0), Value.of(part)))));
    assertThrows(ReplyMerger.MergeException.class, () -> merger.result(0));
    merger.add(new Fact("answer", Row.of(Value.of(0), Value.of(-2))));
    assertEquals(Value.of(Long.MAX_VALUE - 1), merger.result(0).row().get(1));
  }

  @Test
  void aColumnOfAMessageOrATimerCanBeNamedId() {
    assertEquals(
        Optional.empty(),
        failure(
            """
            program p;
            request go(k: int) sharded by k -> done;
            reply done();
            channel m(id: int, low: int = 4) sharded by id;
            service s {
              table t(id: int, client: int) key (id) fires at client sharded by id;
              table seen(id: int, n: int) sharded by id;
              m{id: k} :~ go{k}. done{} :~ go{}.
              t{id, client: low} :+ m{id, low}.
              seen{id, n} :+ fired t(id, n).
            }
            """,
            "go(7); eventually ok() :- s::seen(7, 4)."));
  }

  @Test
  void theNewWordsAreNotReserved() {
    ParsedProgram program =
        Parser.parse(
                "p.ded",
                """
                program p;
                request r(id: int, sum: int) -> waits, fired
                waits(x) :- fired(x), limit(x), x > fired
                reply q(sum: int)
                limit(1) :- t{a, fired else f(1)}.
                """)
            .program()
            .orElseThrow();
    assertEquals(
        List.of("waits", "fired"),
        program.declarations(Declaration.Request.class).getFirst().replies());
    assertEquals(2, program.declarations(Declaration.RuleStatement.class).size());
  }
}
