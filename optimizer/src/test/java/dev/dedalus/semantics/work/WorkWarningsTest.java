package dev.dedalus.semantics.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.library.LibraryRevision;
import dev.dedalus.plan.Programs;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.replicated.UnprovedServices;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkWarningsTest {

  private static String service(String rules) {
    return """
    program work;
    request put(id: int, group: int, key: int, value: int) -> done;
    request ask(id: int, from: int, upto: int, few: int in 0..99) -> done;
    request many(id: int, group: int, keys: set<int>) -> done;
    reply done(id: int);
    service server {
      table data(group: int, key: int, value: int) key (group, key);
      table tags(key: int, tag: int);
      table fixed(n: int) init (1), (2);
      data(g, k, v) :+ put(_, _, g, k, v).
      tags(k, v)    :+ put(_, _, _, k, v).
      done@c(id)    :~ put(c, id, _, _, _).
      done@c(id)    :~ ask(c, id, _, _, _).
      done@c(id)    :~ many(c, id, _, _).
      %s
    }
    """
        .formatted(rules);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "out(a) :- ask(_, _, g, _, _), data(g, a, _), data(g, b, _), a < b.",
        "out(a) :- data(_, a, _), tags(b, _), a == b.",
        "out(a) :- tags(a, t), tags(b, t), a != b.",
        "delete tags(b, _) :+ ask(_, _, _, _, _), tags(a, _), a < b.",
        "out(a) :- many(_, _, _, s), a in s, b in s, a + b == 7.",
        "out(v) :- many(_, _, g, s), k in s, data(g, k, v).",
        "out(k) :- many(_, _, _, s), tags(k, _), k notin s.",
        "out(a) :- one(g, a), one(g, b), a < b. one(g, k) :- many(_, _, g, s), k in s.",
        "rank(a, count(b)) :- tags(a, _), tags(b, _), b < a."
      })
  void findsAQuadraticJoin(String rules) {
    assertEquals(List.of(DiagnosticCode.QUADRATIC_JOIN), warnings(rules));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "out(i) :- ask(_, _, _, n, _), n > 0, i in 1..n.",
        "out(i) :- ask(_, _, p, _, _), i in p..9.",
        "out(i) :- ask(_, _, p, n, _), p <= n, i in p..n.",
        "out(i) :- ask(_, _, p, _, _), n = 2 * p, i in p..n.",
        "out(i) :- end(n), i in 1..n. end(n + 1) :- ask(_, _, _, n, _)."
      })
  void findsAnUnboundedRange(String rules) {
    assertEquals(List.of(DiagnosticCode.UNBOUNDED_RANGE), warnings(rules));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "out(v + w) :- ask(_, _, g, k, j), data(g, k, v), data(g, j, w).",
        "out(t) :- ask(_, _, g, _, _), data(g, k, _), tags(k, t).",
        "out(c) :- tags(a, b), tags(b, c).",
        "out(k + n) :- tags(k, _), fixed(n), data(_, _, _).",
        "out(v) :- one(g, k), data(g, k, v). one(g, k) :- many(_, _, g, s), k in s.",
        "out(t) :- many(_, _, _, s), k in s, tags(k, t).",
        "out(k) :- top(m), tags(k, t), t < m. top(max(t)) :- tags(_, t).",
        "out(b) :- ask(_, _, _, _, _), tags(a, _), tags(b, _), b > a, b < a + 5.",
        "next(a, min(b)) :- ask(_, _, _, _, _), tags(a, _), tags(b, _), b > a.",
        "out(a + b) :- at(a, i), i < 3, tags(b, _). at(k, index()) :- tags(k, _).",
        "out(i) :- ask(_, _, p, _, n), i in p..p + n.",
        "out(i) :- ask(_, _, p, _, _), i in 10 * p..(p + 1) * 10.",
        "out(i) :- ask(_, _, p, n, _), n - p < 100, i in p..n.",
        "out(i) :- ask(_, _, p, n, _), i in p..min(n, p + 100).",
        "out(i) :- ask(_, _, _, n, _), i in 0..n % 8.",
        "out(i) :- ask(_, _, _, n, i), i in 0..n.",
        "out(i) :- end(n), i in 1..n. end(n) :- ask(_, _, _, n, _), n < 100."
      })
  void isSilentAboutLinearWork(String rules) {
    assertEquals(List.of(), warnings(rules));
  }

  @ParameterizedTest
  @ValueSource(strings = {"component", "service"})
  void aCommentSilencesThemInBothKindsOfComponent(String kind) {
    String text =
        """
        program pairs;
        request add(id: int, n: int) -> done;
        reply done(id: int);
        %s server { // allow DED-0904
          table item(n: int);
          item(i)    :+ add(_, _, n), i in 1..n.                    // DED-0912
          done@c(id) :~ add(c, id, n), item(a), item(b), a + b > n. // DED-0911
        }
        """
            .formatted(kind);
    assertEquals(
        List.of(DiagnosticCode.UNBOUNDED_RANGE, DiagnosticCode.QUADRATIC_JOIN), accepted(text));
    assertEquals(List.of(), accepted(text.replace("// DED", "// allow DED")));
  }

  private static List<DiagnosticCode> accepted(String text) {
    CheckResult checked = Programs.checkOnce(text, Map.of(), LibraryRevision.LATEST);
    assertTrue(checked.program().isPresent(), checked.diagnostics()::toString);
    return checked.diagnostics().stream().map(Diagnostic::code).toList();
  }

  private static List<DiagnosticCode> warnings(String rules) {
    return WorkWarnings.of(UnprovedServices.of(service(rules)).orElseThrow()).stream()
        .map(Diagnostic::code)
        .toList();
  }
}
