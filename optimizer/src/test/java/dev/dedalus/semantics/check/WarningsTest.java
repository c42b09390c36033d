package dev.dedalus.semantics.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
  void anErrorCannotBeAllowed() {
    assertEquals(
        List.of("DED-0101"), codes("// allow DED-0101\nprogram p; component a { r(x) :- s(x). }"));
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
