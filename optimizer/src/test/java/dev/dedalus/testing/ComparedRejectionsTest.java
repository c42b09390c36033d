package dev.dedalus.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks {@code linearizable with rejections} on a set. Its service and its model vary. */
class ComparedRejectionsTest {
  private static final String PROGRAM =
      """
      program numbers;
      request add(id: int, n: int) -> added;
      request has(id: int, n: int) -> yes, no;
      reply added(id: int);
      reply yes(id: int);
      reply no(id: int);
      """;
  private static final String SET =
      """
      table items(n: int) init (0);
      yes@c(id) :~ has(c, id, n), items(n).
      no@c(id)  :~ has(c, id, n), !items(n).
      """;
  private static final String ALWAYS = "n >= 0";
  private static final String SCRIPT = "add(1, 7); has(2, 7); add(3, 7); has(4, 7);";

  @ParameterizedTest
  @ValueSource(strings = {"invalid", "key-reused", "failed"})
  void theKindCountsAndTheDetailDoesNot(String kind) {
    String model = rejectsDuplicates(kind);
    assertTrue(passes(model.replace("detail", "another text"), model));
    assertFalse(passes(rejectsDuplicates(kind.equals("failed") ? "invalid" : "failed"), model));
  }

  @ParameterizedTest
  @ValueSource(strings = {"invalid", "key-reused", "failed"})
  void rejectingEveryRequestOfATypeFails(String kind) {
    String service = rejects(kind, ALWAYS);
    assertFalse(passes(service, accepts(ALWAYS)));
    String reason = failure(service, SCRIPT, "", accepts(ALWAYS)).orElseThrow().reason();
    assertTrue(reason.startsWith("the program rejected every `add`"), reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"invalid", "key-reused", "failed"})
  void rejectingSomeRequestsFailsOnlyIfTheTestAsks(String kind) {
    assertFalse(passes(rejectsDuplicates(kind), accepts(ALWAYS)));
    assertTrue(passes(rejectsDuplicates(kind), SCRIPT, "", accepts(ALWAYS)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"invalid", "key-reused", "failed"})
  void acceptingWhatTheModelRejectsFails(String kind) {
    assertFalse(passes(accepts(ALWAYS), rejectsDuplicates(kind)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"invalid", "key-reused", "failed"})
  void onlyAFailedRequestMayHaveAnEffectAndOnlyIfTheModelExecutesIt(String kind) {
    String service = rejects(kind, ALWAYS) + "items(n) :+ add(_, _, n).";
    String either = rejects(kind, ALWAYS) + accepts(ALWAYS);
    assertTrue(passes(rejects(kind, ALWAYS), either));
    assertEquals(kind.equals("failed"), passes(service, either));
    assertFalse(passes(service, rejects(kind, ALWAYS)));
  }

  @Test
  void aFailedRequestMayTakeEffectAfterItsReply() {
    String service = rejects("failed", ALWAYS) + "items(n) :+ has(_, _, n).";
    String model = rejects("failed", ALWAYS) + accepts(ALWAYS);
    assertTrue(passes(service, "add(1, 7); has(2, 7); has(3, 7);", "with rejections", model));
  }

  @Test
  void aRequestThatTheModelOnlyFailsHasNoEffectInALaterState() {
    String model = rejects("failed", "!items(n - 1)") + accepts("items(n - 1)");
    String script = "add(1, 2); add(2, 1); has(3, 2);";
    assertTrue(passes(model, script, "with rejections", model));
    assertFalse(passes(model + "items(n) :+ add(_, _, n).", script, "with rejections", model));
  }

  @Test
  void theEffectOfARequestDoesNotJustifyItsFailure() {
    String service = rejects("failed", ALWAYS) + "items(n) :+ add(_, _, n).";
    assertFalse(passes(service, rejectsDuplicates("failed")));
  }

  @Test
  void anUnknownComputedKindIsFailed() {
    String service = "fact kind(\"odd\"). reject@c(id, k, \"\") :~ add(c, id, _), kind(k).";
    assertTrue(passes(service, rejects("failed", ALWAYS)));
    assertFalse(passes(service, rejects("invalid", ALWAYS)));
  }

  @Test
  void aRequestThatReusesAnIdIsCompared() {
    String first = "table used(id: int); used(id) :+ add(_, id, _)." + accepts("!used(id)");
    String model = first + rejects("key-reused", "used(id)");
    String script = "add(1, 7); add(1, 8);";
    assertTrue(passes(model, script, "with rejections", model));
    assertFalse(passes(first + rejects("invalid", "used(id)"), script, "with rejections", model));
    assertFalse(passes(accepts(ALWAYS), script, "with rejections", model));
    assertTrue(passes(accepts(ALWAYS), script, "", model));
  }

  @Test
  void rejectionsCannotAlsoBeIgnored() {
    String rules = rejectsDuplicates("invalid");
    AssertionError refused =
        assertThrows(
            AssertionError.class,
            () -> passes(rules, SCRIPT, "with rejections ignoring client::reject", rules));
    assertTrue(refused.toString().contains("cannot both compare and ignore"), refused::toString);
  }

  private static String rejectsDuplicates(String kind) {
    return accepts("!items(n)") + rejects(kind, "items(n)");
  }

  private static String accepts(String condition) {
    return " items(n) :+ add(_, id, n), %1$s. added@c(id) :~ add(c, id, n), %1$s. "
        .formatted(condition);
  }

  private static String rejects(String kind, String condition) {
    return " reject@c(id, \"%s\", \"detail\") :~ add(c, id, n), %s. ".formatted(kind, condition);
  }

  private static boolean passes(String service, String model) {
    return passes(service, SCRIPT, "with rejections", model);
  }

  private static boolean passes(String service, String script, String clauses, String model) {
    Optional<TestResult.Failure> failure = failure(service, script, clauses, model);
    failure.ifPresent(found -> assertEquals("the history is not linearizable", found.reason()));
    return failure.isEmpty();
  }

  private static Optional<TestResult.Failure> failure(
      String service, String script, String clauses, String model) {
    // A program needs a rule for each of its replies.
    String rules = SET + accepts("n < 0") + service;
    String store = "component store { %s }".formatted(rules);
    String test = "test t { %s linearizable %s { %s } }".formatted(script, clauses, SET + model);
    return Tested.run(PROGRAM + store + test, 1).failure();
  }
}
