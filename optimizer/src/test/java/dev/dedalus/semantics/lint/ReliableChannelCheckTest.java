package dev.dedalus.semantics.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParseResult;
import dev.dedalus.syntax.Parser;
import dev.dedalus.syntax.Printer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the checker refuses in reliable channels, and in tables with a key. */
class ReliableChannelCheckTest {
  private static final String PROGRAM =
      """
      // allow DED-0901, DED-0904: fragments
      program p;
      request put(id: int, k: int, v: int);
      channel copy(k: int, c: client, id: int, v: int) %s;
      component front { table rows(k: int); rows(k) :- put(_, _, k, _). %s }
      component back %s { table data(k: int, v: int) key (k); table seen(k: int); %s }
      """;
  private static final String SEND = "copy@b(k, c, id, v) :~ put(c, id, k, v), back(b).";
  private static final String STORE = "data(k, v) :+ copy(k, _, _, v).";
  private static final String ADD = "data(k, w + v) :+ copy(k, _, _, v), data(k, w else 0).";

  private static List<String> codes(String clause, String front, String keeps, String back) {
    ParseResult parsed = Parser.parse("p", PROGRAM.formatted(clause, front, keeps, back));
    return parsed
        .program()
        .map(program -> Checker.check(program, Map.of()).diagnostics())
        .orElse(parsed.diagnostics())
        .stream()
        .map(one -> one.code().code())
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "reliable",
        "reliable by k",
        "reliable from (c, id)",
        "reliable to k",
        "reliable from (c, id) to k"
      })
  void eachFormIsAcceptedAndPrinted(String clause) {
    assertEquals(List.of(), codes(clause, SEND, "", STORE));
    String text = PROGRAM.formatted(clause, SEND, "", STORE);
    assertTrue(
        Printer.print(Parser.parse("p", text).program().orElseThrow()).contains(clause + ";"));
  }

  @Test
  void theWordRemainsAName() {
    String text = "program p; channel c(x: int) reliable(x) :- c(x).";
    List<Declaration> parsed = Parser.parse("p", text).program().orElseThrow().declarations();
    assertInstanceOf(Declaration.RuleStatement.class, parsed.getLast());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DED-0630 | copy@b(k, nobody, 0, 0) :~ rows(k), back(b).
          DED-0630 | ''
          DED-0630 | copy@b(k, c, id, g) :~ put(c, id, k, _), self::generation(g), back(b).
          DED-0917 | copy@b(k, c, 0, v) :~ put(c, _, k, v), back(b).
          DED-0917 | got(k, c, id) :- put(c, id, k, _). copy@b(k, c, 0, 0) :~ got(k, c, _), back(b).
          ''       | copy@b(k, nobody, 0, 0) :~ new rows(k), back(b).
          ''       | got(k) :- put(_, _, k, _). copy@b(k, nobody, 0, 0) :~ got(k), back(b).
          ''       | copy@b(k, nobody, 0, sum(v; c, id)) :~ put(c, id, k, v), back(b).
          ''       | nth(k, c, id, index(; k)) :- put(c, id, k, _). copy@b(k, nobody, i, 0) :~ nth(k, _, _, i), back(b).
          ''       | table open(k: int) until both(k); open(k) :- put(_, _, k, _). \
                     both(k) :- open(k), rows(k + 1). copy@b(k, nobody, 0, 0) :~ both(k), back(b).
          """)
  void aMessageNeedsAnEventOfItsOwn(String code, String front) {
    assertEquals(code, String.join(" ", codes("reliable by k", front, "", STORE)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''       | keeps data | data(k, v) :+ copy(k, _, _, v).
          ''       | keeps data | delete data(k, _) :+ copy(k, _, _, _).
          DED-0919 | keeps seen | data(k, v) :+ copy(k, _, _, v).
          DED-0919 | keeps data | data(k, v) :+ copy(k, _, _, v). later(k) :+ copy(k, _, _, _). seen(k) :- later(k).
          DED-0919 | ''         | other(k) :- copy(k, _, _, _).
          DED-0630 | ''         | data(k, t) :+ copy(k, _, _, _), self::clock(t, _).
          """)
  void anEffectMustBeDurable(String code, String keeps, String back) {
    assertEquals(code, String.join(" ", codes("reliable by k", SEND, keeps, back)));
  }

  @Test
  void theKeysMustBeColumns() {
    assertEquals(List.of("DED-0630"), codes("reliable from key to k", SEND, "", STORE));
  }

  @Test
  void aRowMayBeReadAndReplacedOnlyOnceInATick() {
    assertEquals(List.of(), codes("reliable to k", SEND, "", ADD));
    assertEquals(List.of(), codes("reliable", SEND, "", ADD));
    assertEquals(List.of("DED-0920"), codes("", SEND, "", ADD));
    assertEquals(List.of("DED-0920"), codes("reliable to id", SEND, "", ADD));
    String expiry = "timer old(k) 1s after data(k, _); delete data(k, _) :+ old(k).";
    assertEquals(List.of("DED-0920"), codes("reliable to k", SEND, "", ADD + expiry));
    assertEquals(List.of(), codes("", SEND, "", STORE + expiry));
    assertEquals(List.of("DED-0920"), codes("", SEND, "", "update data{k, v} :+ copy{k, v}."));
    String summed =
        "delta(k, sum(v; c, id)) :- copy(k, c, id, v). data(k, w + v) :+ delta(k, v), data(k, w else 0).";
    assertEquals(List.of(), codes("", SEND, "", summed));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "data(k, v) :- copy(k, _, _, v).",
        "got(k) :- copy(k, _, _, _). delete got(k) :+ copy(k, _, _, 0).",
        "table top(v: int) keep max(v); delete top(v) :+ copy(_, _, _, v).",
        "table other(k: int, v: int) key (x); other(k, v) :+ copy(k, _, _, v).",
        "table other(k: int, v: int) key (k) init (1, 1), (1, 2); other(k, v) :+ copy(k, _, _, v)."
      })
  void invalidChangesAreErrors(String back) {
    assertEquals(List.of("DED-0631"), codes("", SEND, "", back));
  }
}
