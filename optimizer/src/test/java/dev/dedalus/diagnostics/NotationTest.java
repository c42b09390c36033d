package dev.dedalus.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.library.LibraryRevision;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.semantics.notation.Notation;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.ParseResult;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import dev.dedalus.syntax.Printer;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The positional rules that the notation stands for, its errors, and the texts that keep their
 * earlier meaning.
 */
class NotationTest {
  private static final String SERVICE =
      """
      program p;
      type place = {city: string, zip: int, floor: int?};
      request go(k: int, home: place, lines: list<(int, int)>, other: {zip: int, city: string}) -> done;
      reply done();
      service db {
        table t(k: int, n: int = 7, home: place?) key (k);
        %s
        done{} :~ go{}.
      }
      """;

  private static String errors(String text) {
    return Diagnosed.of("p.ded", text).diagnostics().stream()
        .filter(Diagnostic::isError)
        .map(one -> one.message() + ": " + one.help().orElse(""))
        .collect(Collectors.joining("\n"));
  }

  private static ParsedProgram parse(String text) {
    ParseResult parsed = Parser.parse("p.ded", text);
    return parsed.program().orElseThrow(() -> new AssertionError(parsed.diagnostics()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          t{k} :+ go{k}. => t(k, 7, {}) :+ go(_, _, k, _, _, _).
          delete t{n: 1} :+ go(2, _, _, _). => delete t(_, 1, _) :+ go(_, _, 2, _, _, _).
          t{k: 1, home: {{zip: 2, city: "c"}}} :+ go{}. => t(1, 7, {("c", 2, {})})
          v(zip) :- go{home: {zip}}. => v(zip) :- go(_, _, _, (_, zip, _), _, _).
          w(h.zip) :- v(h). v(home) :- go{home}. => w(h::dot::zip) :- v(h), (_, h::dot::zip, _) = h.
          v([5, 5], {k, 1}) :- go{k}. => v({(0, 5), (1, 5)}, self::set_with({1}, k))
          v(n) :- t{k: 1, n else 0}. => v(n) :- !t(1, _, _), n = 0.
          update t{k: 1, n: 2} :+ go{}. => t(1, 2, self::column::home) :+
          converts t(k: int, n: int, x: int) to t{}; => to t(k, n, {});
          """)
  void isLoweredAndPrintedAsWritten(String statement, String lowered) {
    ParsedProgram written = parse(SERVICE.formatted(statement));
    String found = Printer.print(Notation.lower(written, false).program());
    assertTrue(found.contains(lowered), found);
    assertEquals(written.declarations(), parse(Printer.print(written)).declarations());
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          t{k, hoem: {}} :+ go{k}. => has no column `hoem`: did you mean `home`?
          t{n: 1} :+ go{}. => column `k` of `t` has no value
          t{k, k} :+ go{k}. => `k` is given twice
          v{k} :- go{k}. => write them in parentheses
          v(k) :- go(_, _, k, _, _, _). => `go` has 4 columns, not 6
          v(home.zpi) :- go{home}. => did you mean `zip`?
          v(home.zip) :- t{home}. => read an optional value with
          t{k, home: {{zip: 1}}} :+ go{k}. => member `city` has no value
          t{k, home: {other}} :+ go{k, other}. => build the record from its members
          t{k, home: collect(home)} :+ go{k, home}. => can have several elements
          v({1, "a"}) :- go{}. => the elements have different types
          v({k, "a"}) :- go{k}. => an element of the set is string
          v(lower(k)) :- go{k}. => argument 1 of `lower` is string
          v() :- go{}, !t{k}. => `k` occurs only in this negation
          v(k else 1) :- go{k}. => is not allowed here
          v(k) :- go{k}, !t{k else 1}. => is not allowed here
          update t{k, n: 0} :+ go{}. => the key column `k` of `t` has no value
          update t{k} :+ go{k}. => changes no column
          update t{k, n: n - q} :+ go{lines}, (_, (k, q)) in lines, t{k, n}. => only once
          v(sum(q)) :- go{lines}, (i, (_, q)) in lines. => write `sum(q; i)`
          done{} :~ t{}. => no request causes this reply
          self::failure("x") :- go{}. => belong to the compiler
          table u(a: int??); => already optional
          table u(a: int) check t(a, _, _); => can read only their own row
          table u(a: int) check b > 0; => unbound variable `b`
          table u(a: int) init (0) check a > 0; => violates this check
          converts t(k: int, n: string) to t{}; => column `n` of `t` is int
          converts t(k: int, n: int, home: place?) to t{n: 2 * n}; => would convert the rows again
          """)
  void isRefused(String statement, String error) {
    String found = errors(SERVICE.formatted(statement));
    assertTrue(found.contains(error), found);
  }

  @Test
  void invalidDeclarationsAreRefused() {
    String text = SERVICE.formatted("");
    for (int status : List.of(202, 204, 301, 408, 429, 500, 503)) {
      assertTrue(
          errors(text.replace("done();", "done() status " + status))
              .contains("cannot have this status"));
    }
    assertTrue(
        errors(text.replace("go(k: int", "go(k: int = 0 in 1..2"))
            .contains("cannot be the default"));
    assertTrue(
        errors(text.replace("-> done", "-> otherwise done").replace("done()", "done(n: int)"))
            .contains("has fields"));
    assertTrue(
        errors("program p; component c { table t(a: int) check a > 0; }")
            .contains("`check` needs a service"));
    assertTrue(
        Checker.check(parse(text), Map.of(), new LibraryFiles(LibraryRevision.FIRST))
            .diagnostics()
            .toString()
            .contains("which library revision 1 lacks"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          v() :- go{k}, %s. => t{k: #, n: k else 0} => 5 => too many literals have `else`
          v({%s}) :- go{k}. => (k, #) => 64 => more than 64 elements
          v() :- go{k}, %s. => k + # > 0 => 8 => too many combinations
          """)
  void hasLimits(String rule, String item, int limit, String error) {
    IntFunction<String> with =
        count ->
            errors(
                SERVICE.formatted(
                    rule.formatted(
                        IntStream.rangeClosed(1, count)
                            .mapToObj(i -> item.replace("#", "" + i))
                            .collect(Collectors.joining(", ")))));
    assertEquals("", with.apply(limit));
    assertTrue(with.apply(limit + 1).contains(error));
  }

  @Test
  void noWordIsReservedAndNoStatementNeedsATerminator() {
    assertEquals(
        "",
        errors(
            """
            program service(f: int = 0)
            type list = int
            request update(id: int, else: list) -> otherwise
            reply otherwise(id: int)
            component service survives f{
              table log(check: int)
              check(status) :- update(_, _, status), status == f.fact converts(1)
              log{check} :- check(check), converts(list), list < check.status(1) :- log{}
              table other(a: int)
              else(x) :- status(x)
              otherwise@c(id) :~ update(c, id, else), else(else)
            }
            test status { pre(x) :- update(_, x, y), x < y.wait; update{else: 2} }
            """));
  }

  /** Whatever is missing from a text, the answer is a program or a diagnostic. */
  @Test
  void damagedStatementsGetDiagnostics() {
    String rules =
        """
        table u(a: {x: int?}, b: list<int>) init ({x: {1}}, [2]) key (a) check size(a.x) < 2;
        converts t(k: int, h: place) to t{n: h.zip};
        update t{k, n: sum(q; i)} :+ go{k, lines}, (i, (a, _)) in lines, t{k: a, n: q else 0}.
        update t{k, home: {{city: home.city, zip: 1}}} :+ go{k, home}.
        unknown() :- missing().
        """;
    Pattern.compile("\\w+|\\S")
        .matcher(rules.substring(0, rules.indexOf("unknown")))
        .results()
        .forEach(token ->
            assertNotEquals(
                "",
                errors(
                    SERVICE.formatted(
                        rules.substring(0, token.start()) + rules.substring(token.end())))));
  }
}
