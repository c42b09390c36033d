package dev.dedalus.testing.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.testing.Tested;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServiceModelTest {
  private static final Value CLIENT = new Value.ClientValue(0, 1);
  private static final Stamp STAMP = new Stamp(100, 100_000);

  private static ServiceModel model(String body) {
    String text =
        """
        program p;
        request go(id: int, k: int, s: string) -> second, first;
        reply first(id: int, n: int);
        reply second(id: int);
        service c { %s second@c(id) :~ go(c, id, -1, _). first@c(id, 0) :~ go(c, id, -2, _). }
        """
            .formatted(body);
    return new ServiceModel(Tested.program(text).service().orElseThrow());
  }

  private static Fact request(int k, String s) {
    return new Fact("go", Row.of(CLIENT, Value.of(7), Value.of(k), Value.of(s)));
  }

  private static ServiceModel.Outcome execute(String body) {
    ServiceModel model = model(body);
    return model.execute(model.initial(), request(1, ""), STAMP);
  }

  /** Describes the reply without its client and id, the next state, and the mistakes. */
  private static String summary(ServiceModel.Outcome outcome) {
    Row reply = outcome.reply().row();
    List<String> parts = new ArrayList<>();
    parts.add(outcome.reply().relation() + reply.slice(2, outcome.isBuiltIn() ? 3 : reply.arity()));
    outcome.next().rows().forEach(row -> parts.add(row.relation() + row.row()));
    outcome.mistakes().forEach(mistake -> parts.add(mistake.kind().name()));
    return String.join(" ", parts);
  }

  private static void assertOutcome(String expected, String body) {
    assertEquals(expected, summary(execute(body)));
  }

  @Test
  void rulesSeeTheOldRowsAndAWriteBeatsADeletion() {
    assertOutcome(
        "first(5) t(1, 6) t(3, 0)",
        """
        table t(k: int, v: int) key (k) init (1, 5), (2, 0), (3, 0);
        delete t(_, _) :+ go(_, _, _, _).
        t(k, v + 1) :+ go(_, _, k, _), t(k, v).
        t(3, 0) :+ go(_, _, _, _).
        first@c(id, v) :~ go(c, id, k, _), t(k, v).
        """);
  }

  @Test
  void conflictingWritesFailWithoutEffect() {
    assertOutcome(
        "client::reject(\"failed\") t(1, 5) CONFLICTING_WRITES",
        """
        table t(k: int, v: int) key (k) init (1, 5);
        t(k, v) :+ go(_, _, k, _), v in 8..9.
        second@c(id) :~ go(c, id, _, _).
        """);
  }

  @Test
  void aRegisterKeepsTheBestOfTheWritesAndTheRemainingRow() {
    assertOutcome(
        "second() t(1, 5) t(2, 3) t(3, 3)",
        """
        table t(k: int, v: int) init (1, 5), (2, 5), (3, 0) key (k) keep max(v);
        delete t(2, _) :+ go(_, _, _, _).
        t(k, v) :+ go(_, _, _, _), k in 1..3, v in 2..3.
        second@c(id) :~ go(c, id, _, _).
        """);
  }

  @Test
  void rowsExpireBeforeARequestAndAWriteThatIsDueRemovesTheOldRow() {
    assertOutcome(
        "first(2) t(3, 101) t(4, 100000)",
        """
        table t(k: int, end: int) key (k) init (1, 100), (2, 200), (3, 101) expires at end;
        size(count(k)) :- t(k, _).
        t(2, n) :+ go(_, _, _, _), now(n).
        t(4, n) :+ go(_, _, _, _), revision(n).
        first@c(id, n) :~ go(c, id, _, _), size(n).
        """);
  }

  @Test
  void theLeastRejectionWinsAndCancelsTheWrites() {
    assertOutcome(
        "client::reject(\"invalid\", \"a\")",
        """
        table t(k: int, v: int) key (k);
        t(k, v) :+ go(_, _, k, _), v in 8..9.
        second@c(id) :~ go(c, id, _, _).
        reject@c(id, "invalid", "b") :~ go(c, id, _, _).
        reject@c(id, "invalid", "a") :~ go(c, id, _, _).
        """);
  }

  @Test
  void differentRepliesFailTheRequest() {
    assertOutcome(
        "client::reject(\"failed\") SEVERAL_REPLIES",
        "second@c(id) :~ go(c, id, _, _). first@c(id, n) :~ go(c, id, _, _), n in 3..4.");
  }

  @Test
  void aRequestWithoutAnAnswerFailsWithoutEffect() {
    assertOutcome(
        "client::reject(\"failed\") STRAY_REPLY NO_REPLY",
        "table t(k: int); t(k) :+ go(_, _, k, _). second@c(id + 1) :~ go(c, id, _, _).");
  }

  @Test
  void aCommandFailsIfItOrAViewOfItsRowsExceedsALimit() {
    String body = "table t(k: int); t(k) :+ go(_, _, k, _). second@c(id) :~ go(c, id, _, _). ";
    String failed = "client::reject(\"failed\")";

    assertOutcome(failed, body + "t(i) :+ go(_, _, k, _), i in 0..k * 9000000.");
    assertOutcome(failed, body + "many(i) :- t(k), i in 0..k * 9000000.");
  }

  @Test
  void requestsAndRowsHaveLimitedSizes() {
    ServiceModel model =
        model(
            """
            table t(a: string, b: string, c: string);
            t(s, s, s) :+ go(_, _, _, s).
            second@c(id) :~ go(c, id, _, _).
            """);
    int bytes = ReplicatedService.REQUEST_BYTES_MAX;

    assertEquals(
        "client::reject(\"invalid\")",
        summary(model.execute(model.initial(), request(1, "x".repeat(bytes)), STAMP)));
    assertEquals(
        "client::reject(\"failed\")",
        summary(model.execute(model.initial(), request(1, "x".repeat(bytes - 100)), STAMP)));
  }

  @Test
  void aHistoryNeedsRisingStamps() {
    ServiceHistory checker =
        new ServiceHistory(
            model(
                "table t(n: int); t(n) :+ go(_, _, _, _), now(n). second@c(id) :~ go(c, id, _, _)."));

    assertTrue(after(checker, new Stamp(100, 100_001)) instanceof ServiceHistory.Linearizable);
    assertEquals(
        "the commands do not take effect in the order of their revisions",
        ((ServiceHistory.Violated) after(checker, STAMP)).reason());
    assertEquals(
        "`now` falls from one request to the next",
        ((ServiceHistory.Violated) after(checker, new Stamp(99, 100_001))).reason());
  }

  private static ServiceHistory.Result after(ServiceHistory checker, Stamp later) {
    Optional<Fact> reply = Optional.of(new Fact("second", Row.of(CLIENT, Value.of(7))));
    return checker.check(
        List.of(
            new ServiceHistory.Call(request(1, ""), 1, 2, reply, List.of(STAMP)),
            new ServiceHistory.Call(request(2, ""), 3, 4, reply, List.of(later))));
  }
}
