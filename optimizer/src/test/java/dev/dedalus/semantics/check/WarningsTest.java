package dev.dedalus.semantics.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WarningsTest {
  private static final String LOOP =
      """
      program p;
      request start(id: int) to any a;
      channel ping(n: int);
      channel pong(n: int);
      component a[3] {
        ping@p(n) :~ start(_, n), b(p).
        ping@p(n) :~ pong(n), b(p).
      }
      component b { %s }
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pong@p(n) :~ ping(n), a(p).",
        "pong@p(n + 1) :~ ping(n), a(p), self(me), p != me.",
        "got(n) :- ping(n). pong@p(n) :~ got(n), a(p).",
        "table top(n: int) init (0) keep max(n); top(n) :- ping(n). pong@p(m) :~ ping(_), top(m), a(p).",
        "table seen(n: int); seen(n) :- ping(n). pong@p(n) :~ ping(n), seen(n), a(p).",
        "table seen(n: int); seen(n) :- ping(n). pong@p(n + 1) :~ new seen(n), a(p).",
        "table top(n: int) keep max(n); top(n + 1) :- ping(n). pong@p(n) :~ top(n), a(p).",
        "pong@p(n) :~ ping(n), self(me), ordinal(me, i), a(p), ordinal(p, (i + 1) % 3)."
      })
  void warnsAboutALoopThatNothingStops(String rules) {
    assertTrue(codes(LOOP.formatted(rules)).contains("DED-0903"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pong@p(n + 1) :~ ping(n), n < 10, a(p).",
        "pong@p(m) :~ ping(n), m = n + 1, m < 10, a(p).",
        "pong@p(n - 1) :~ ping(n), a(p).",
        "pong@p(2) :~ ping(1), a(p).",
        "table seen(n: int); seen(n) :+ ping(n). pong@p(n) :~ ping(n), !seen(n), a(p).",
        "table seen(n: int); seen(n) :- ping(n). pong@p(n) :~ new seen(n), a(p).",
        "table seen(n: int); seen(n) :- ping(n). pong@p(n) :~ seen(n), a(p).",
        "table open(n: int) init (1) until ping(n); pong@p(n) :~ ping(n), open(n), a(p).",
        "table turn(n: int) init (0) keep max(n); turn(n + 1) :+ ping(n). pong@p(n) :~ ping(n), turn(n), a(p).",
        "timer t every 1s; table seen(n: int); seen(n) :- ping(n). due() :- t()."
            + " pong@p(n + 1) :~ due(), seen(n), a(p).",
        "next(p) :- self(me), ordinal(me, i), a(p), ordinal(p, i + 1). pong@p(n) :~ ping(n), next(p)."
      })
  void isSilentAboutALoopThatARuleCanStop(String rules) {
    List<String> codes = codes(LOOP.formatted(rules));

    assertEquals(List.of(), codes.stream().filter(code -> !code.equals("DED-0904")).toList());
  }

  @Test
  void aMessageThatOnlyChangesStateDoesNotTriggerTheRulesThatReadIt() {
    String text =
        """
        program p;
        request next(id: int);
        channel read(id: int);
        channel version(n: int);
        channel write(n: int);
        component writer {
          read@s(id) :~ next(_, id), store(s).
          write@s(n + 1) :~ version(n), store(s).
        }
        component store {
          table latest(n: int) init (0) keep max(n);
          latest(n) :- write(n).
          version@w(n) :~ read(_), latest(n), writer(w).
        }
        """;

    assertEquals(List.of(), codes(text));
  }

  @Test
  void anAllowCommentCoversTheStatementThatItIsWrittenAt() {
    String allow = "// allow DED-0904, DED-0901: kept for debugging";

    assertEquals(List.of(5, 7, 9), lines("", "", "", "", "", ""));
    assertEquals(List.of(), lines(allow, "", "", "", "", ""));
    assertEquals(List.of(5, 7, 9), lines("", allow, "", "", "", ""));
    assertEquals(List.of(10), lines("", "\n" + allow, "", "", "", ""));
    assertEquals(List.of(9), lines("", "", allow, "", "", ""));
    assertEquals(List.of(7, 9), lines("", "", "", allow, "", ""));
    assertEquals(List.of(7, 9), lines("", "", "", "", allow, ""));
    assertEquals(List.of(7, 9), lines("", "", "", "", "", "# allow DED-0901"));
    assertEquals(List.of(5, 7, 9), lines("", "", "", "// allow DED-0904", "", ""));
    assertEquals(List.of(5, 7, 9), lines("", "", "", "/* // allow DED-0901 */", "", ""));
    assertEquals(List.of(5, 7, 9), lines("", "", "", "// do not allow DED-0901", "", ""));
  }

  @Test
  void anIncludedFileIsCoveredByItsOwnCommentsAndByTheHeader() {
    String program = "program p; channel c();\ncomponent a { include \"f.ded\" as f; }";
    String file = "c@n() :~ self(n).\n// allow DED-0902\nc@n() :~ a(n).\ngot() :- c().";

    assertEquals(
        List.of(1), diagnostics(program, file).stream().map(one -> one.span().line()).toList());
    assertEquals(List.of(), diagnostics("// allow DED-0902\n" + program, file));
  }

  @Test
  void aRefusalCanBeAllowedOnlyOnItsStatement() {
    String text =
        """
        %s
        program p; request ask(id: int) -> free; reply free(id: int);
        %s
        component s {
          fact used(1).
          %s
          free@c(id) :~ ask(c, id), !used(di).
        }
        """;
    String allow = "// allow DED-0913";

    assertEquals(List.of("DED-0908", "DED-0913"), codes(text.formatted(allow, "", "")));
    assertEquals(List.of("DED-0908", "DED-0913"), codes(text.formatted("", allow, "")));
    assertEquals(List.of(), codes(text.formatted("", "", allow)));
  }

  @Test
  void warningsDoNotCrowdOutARefusal() {
    String unused =
        IntStream.range(0, 1_001)
            .mapToObj("table t%d(n: int);"::formatted)
            .collect(Collectors.joining("\n"));
    String rule = "fact used(1). done@c(id) :~ put(c, id, _), !used(di).";

    assertTrue(codes(server(unused + rule)).contains("DED-0913"));
  }

  @Test
  void anErrorCannotBeAllowed() {
    assertEquals(
        List.of("DED-0101"), codes("// allow DED-0101\nprogram p; component a { r(x) :- s(x). }"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | done@c(id) :~ open(c, id). done@c(id) :~ tick(), open(c, id).
          true  | done@c(id) :~ open(c, id). done@d(i) :~ late(d, i).
          true  | done@c(id) :~ open(c, id), id > 1. done@c(id) :~ put(c, id, _), id > 1, open(c, id).
          true  | due() :- tick(). done@c(id) :~ open(c, id). done@c(id) :~ due(), open(c, id).
          true  | due(c, id) :- open(c, id). due(c, id) :- late(c, id). done@c(id) :~ due(c, id).
          false | done@c(id) :~ new open(c, id). done@c(id) :~ late(c, id).
          false | done@c(id) :~ put(c, id, _). done@c(id) :~ late(c, id).
          false | done@c(id) :~ open(c, id), id > 1. done@c(id) :~ late(c, id), id <= 1.
          false | done@c(id) :~ open(c, id). done@c(id + 1) :~ late(c, id).
          false | done@c(id) :~ open(c, id), !open(_, 0). done@c(id) :~ late(c, id), !open(c, 0).
          """)
  void warnsIfAStandingSendSilencesARetry(boolean warns, String rules) {
    String open =
        "table open(c: client, id: int); open(c, id) :- put(c, id, _). timer tick every 1s;"
            + " timer late(c, id) 1s after open(c, id);";
    List<String> codes = codes(server(open + rules));
    assertTrue(codes.contains("DED-0904"), codes::toString);
    assertEquals(warns, codes.contains("DED-0916"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | r(k, id) :- put(_, id, k).
          false | command((id, k)) :- put(_, id, k). r(k, id) :- command((id, k)).
          false | r((id + 1) % 8, k) :- put(_, id, k).
          true  | r(id, k) :- put(_, id, k).
          true  | command((id, k)) :- put(_, id, k). r(id, k) :- command(x), (id, k) = x.
          true  | table n(s: int) init (0) keep max(s); n(s + 1) :+ put(_, _, _), n(s). r(s, k) :- put(_, _, k), n(s).
          """)
  void aRegisterGrowsOnlyIfItsKeysNeverRunOut(boolean warns, String rules) {
    String register =
        "table r(k: int, v: int) key (k) keep max(v); done@c(id) :~ put(c, id, k), r(k, _).";
    assertEquals(warns ? List.of("DED-0904") : List.of(), codes(server(register + rules)));
  }

  @Test
  void theReplacementForANextTickRuleIsValid() {
    String text =
        server(
            "table seen(c: client, id: int); %s :+ put(c, id, _), !seen(c, id). %s"
                + " done@c(id) :~ new seen(c, id). forget seen(c, i) :- put(c, id, _), i < id.");
    String help =
        diagnostics(text.formatted("seen{c, id}", ""), "").getFirst().help().orElseThrow();
    Matcher quoted = Pattern.compile("line 1 by `(.*)`, and add the rule `(.*)`").matcher(help);
    assertTrue(quoted.find(), help);
    assertEquals(List.of(), codes(text.formatted(quoted.group(1), quoted.group(2))));
  }

  @Test
  void onlySomeTestsCanSetParameters() {
    StringBuilder text = new StringBuilder(server("done@c(id) :~ put(c, id, _)."));
    for (int i = 0; i < TestVariants.VARIANTS_MAX; i++) {
      text.append("test t%d(size = 2) { put(1, 1); }".formatted(i));
    }
    assertEquals(List.of(), codes(text.toString()));
    assertEquals(
        List.of(DiagnosticCode.TOO_LARGE.code()),
        codes(text + "test last(size = 2) { put(1, 1); }"));
  }

  private static String server(String body) {
    return "program p(size: int = 1); request put(id: int, k: int) -> done; reply done(id: int); component s { "
        + body
        + " }";
  }

  private static List<Integer> lines(Object... comments) {
    String text =
        """
        program p; %s
        request put(id: int, s: string); %s
        component a { %s
          %s
          first(s) :- put(_, _, s), %s
            s != "// allow DED-0901". %s
          second(s) :- put(_, _, s).
        }
        component b { third(n) :- self(n). }
        """
            .formatted(comments);
    return diagnostics(text, "").stream().map(one -> one.span().line()).toList();
  }

  private static List<String> codes(String text) {
    List<Diagnostic> found = diagnostics(text, "");
    return found.stream().map(one -> one.code().code()).toList();
  }

  private static List<Diagnostic> diagnostics(String text, String included) {
    IncludedTexts files = (_, path) -> new IncludedTexts.Present(new IncludedText(path, included));
    return Checker.check(Parser.parse("p", text).program().orElseThrow(), Map.of(), files)
        .diagnostics();
  }
}
