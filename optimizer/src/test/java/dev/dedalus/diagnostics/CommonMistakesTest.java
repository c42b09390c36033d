package dev.dedalus.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Parser;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.testing.Tested;
import dev.dedalus.testing.service.GeneratedTest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each program has a mistake that new users make. It is reported, and the hint leads to a program
 * that checks.
 */
class CommonMistakesTest {
  private static String text(String name) {
    return Tested.resource("/dev/dedalus/mistakes/" + name + ".ded");
  }

  private static String said(String text) {
    return Diagnosed.of("p.ded", text).diagnostics().stream()
        .filter(one ->
            one.code() != DiagnosticCode.GROWING_RELATION
                && one.code() != DiagnosticCode.QUADRATIC_JOIN)
        .map(one -> one.code().code() + " " + one.message() + ": " + one.help().orElse(""))
        .collect(Collectors.joining("\n"));
  }

  /** The edits are pairs of a text and its replacement. */
  private static void assertHint(String text, String hint, String... edits) {
    assertTrue(said(text).contains(hint), () -> said(text));
    String edited = text;
    for (int i = 0; i < edits.length; i += 2) {
      edited = edited.replace(edits[i], edits[i + 1]);
    }
    assertEquals("", said(edited));
  }

  private static TestResult generated(String text) {
    CheckedProgram program = Tested.program(text);
    return TestRunner.run(
        Placement.asWritten(program),
        GeneratedTest.addedTo(program, Checker.tests(program)).getLast(),
        1,
        10,
        _ -> {});
  }

  private static SchemaChange change(String before, String after) {
    return SchemaChange.between(
        DurableSchema.of(Placement.asWritten(Tested.program(before))),
        DurableSchema.of(Placement.asWritten(Tested.program(after))));
  }

  @ParameterizedTest
  @CsvSource({
    "self-transfer, writes several rows with the same key",
    "division-half-commits, divides by zero",
    "overflow, `q * 40` overflows"
  })
  void generatedClientsFindTheFailure(String name, String reason) {
    String found = generated(text(name)).failure().orElseThrow().reason();
    assertTrue(found.contains(reason), found);
  }

  @Test
  void hintsLeadToProgramsThatCheck() {
    assertHint(
        text("hint-contains"),
        "`index_of(text, part) >= 0`",
        "contains(s, \"@\")",
        "index_of(s, \"@\") >= 0");
    assertHint(text("hint-or"), "write two rules", " or ", ". r@c(id, 1) :~ q(c, id, _, n), ");
    assertHint(text("hint-next-tick"), "test the condition itself", "!short(i)", "n <= m");
    assertHint(
        text("hint-unknown-function").replace("lower", "downcase"),
        "length, lower,",
        "downcase",
        "lower");
    assertHint(text("no-records"), "`{a: int, b: int}`", "(a: int, b: int)", "{a: int, b: int}");
    assertHint(
        text("no-status"),
        "`reply unknown(id: int) status 404;`",
        "-> r;",
        "-> r, unknown; reply unknown(id: int) status 404;",
        "reject@c(id, \"not-found\", \"x\")",
        "unknown@c(id)");
    assertHint(
        text("typo-in-negation"),
        "DED-0401 `nmae` occurs only in this negation, so it matches any value: did you mean `name`?",
        "nmae",
        "name");
    assertHint(
        text("no-backfill"),
        "`converts`",
        "table people",
        "converts people",
        "fax: string) key (user)",
        "fax: string) to members{email: mail}",
        "members(u, e) :+ people(u, e, _).",
        "",
        "put(c, id, _, _)",
        "put(c, id, _, _), !members(0, _)");
    assertEquals("", said(text("no-set-in-test")));
  }

  @Test
  void collapsedValuesAreAnErrorOnlyInAService() {
    String[] cure = {"sum(p)", "sum(p; seat)", "cart(_, _)", "cart(seat, _)"};
    assertHint(
        text("sum-of-distinct")
            .replace("service db", "component db")
            .replace("key (seat)", "key (seat) keep max(price)"),
        "DED-0914 `sum(p)` counts rows with equal values only once: write `sum(p; seat)`",
        cure);
    assertHint(
        text("sum-of-distinct"),
        "DED-0404 `count(*)` counts rows with equal values only once: bind column `seat`",
        cure);
  }

  @Test
  void anIncrementThroughBindingsCanCollapseToo() {
    String text =
        """
        program counters;
        request add(changes: list<(int, int)>) -> done, otherwise empty;
        reply empty();
        reply done();
        service server {
          table totals(k: int, n: int) key (k) init (1, 0);
          totals{k, n: m} :+ add{changes}, (_, (k, x)) in changes, totals{k, n}, s = n + x, m = s.
          done{} :~ add{}, totals{k: 1}.
        }
        """;

    assertTrue(said(text).contains("change the row of `totals` only once"), said(text));
    assertEquals("", said(text.replace("list<", "set<").replace("(_, (k, x))", "(k, x)")));
  }

  @Test
  void aMemberOfARecordIsNoSum() {
    assertEquals(
        "a member of a record cannot be a `sum`",
        Parser.parse("p.ded", "program p; type r = {a: int, sum n: int};")
            .diagnostics()
            .getFirst()
            .message());
  }

  @Test
  void aRuleThatANegationAlwaysBlocksHasNotFired() {
    assertEquals(
        List.of("line 9: used"),
        generated(text("coverage-false-fired")).search().orElseThrow().unfiredRules());
  }

  @Test
  void aMigrationWarnsOfAnEditedInit() {
    String before = text("init-edit-ignored");
    assertTrue(
        change(before, before.replace("40", "55"))
            .warnings()
            .getFirst()
            .contains("the changed `init` of db.tariff is ignored"));
    assertEquals(
        List.of(), change(before, before.replace("tariff(p).", "tariff(p), p > 0.")).warnings());
  }

  @Test
  void aMigrationRefusesADeadlineThatHasPassed() {
    String before = text("expiry-default-wipes");
    String after =
        before
            .replace("string) key (user)", "string, end: int = 0) key (user) expires at end")
            .replace("session(u)", "session{user: u}");
    SchemaChange change = change(before, after);
    assertTrue(
        change
            .refusal(List.of())
            .orElseThrow()
            .contains("every stored row would get the deadline 0"));
    assertEquals(Optional.empty(), change.refusal(List.of("db.session")));
    assertEquals(
        Optional.empty(),
        change(before, after.replace("= 0", "= " + (1L << 60))).refusal(List.of()));
  }
}
