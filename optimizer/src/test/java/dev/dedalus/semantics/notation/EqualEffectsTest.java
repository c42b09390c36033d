package dev.dedalus.semantics.notation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Parser;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EqualEffectsTest {
  private static List<DiagnosticCode> codes(String rules) {
    String text =
        """
        program market;
        request go(k: int) sharded by k -> done;
        reply done();
        channel credit(k: int, cents: int, item: int = 0) sharded by k;
        service s {
          table accounts(k: int, m: int) key (k);
          table cart(k: int, item: int, seller: int, cents: int) key (k, item);
          %s
        }
        """
            .formatted(rules);
    return Notation.lower(Parser.parse("p", text).program().orElseThrow(), true)
        .diagnostics()
        .stream()
        .map(Diagnostic::code)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "credit{k: seller, cents} :~ go{k}, cart{k, seller, cents}.",
        "credit{k: seller, cents, item: item / 2} :~ go{k}, cart{k, item, seller, cents}.",
        "credit{k, cents: 1} :~ go{k}, i in 1..3.",
        "e(item, cents) :- go{k}, cart{k, item, cents}. credit{k: 0, cents} :~ e(_, cents).",
        "update accounts{k, m: m + cents} :+ go{k}, cart{k, cents}, accounts{k, m}.",
        "accounts{k: seller, m: m + 1} :+ go{k}, cart{k, seller}, accounts{k: seller, m else 0}."
      })
  void differentRowsWithOneEffectAreReported(String rules) {
    assertEquals(List.of(DiagnosticCode.EQUAL_EFFECTS), codes(rules));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "credit{k: seller, cents, item} :~ go{k}, cart{k, item, seller, cents}.",
        "table last(j: int); last(j + 1) :+ go{}, last(j).",
        "credit{k: 0, cents: m / 2} :~ go{k}, accounts{k, m}, cart{k}.",
        "e(seller) :- go{k}, cart{k, seller}. credit{k, cents: 1} :~ e(k).",
        "e(k, m, m + 1) :- go{k}, accounts{k, m}. credit{k: 0, cents} :~ e(_, cents, _).",
        "e(min(item)) :- go{k}, cart{k, item}. credit{k, cents} :~ go{k}, e(item), cart{k, item, cents}.",
        "e(s, sum(c; i)) :- go{k}, cart(k, i, s, c). accounts{k, m: m + n} :+ e(k, n), accounts{k, m}."
      })
  void anEffectThatDeterminesItsRowsIsNot(String rules) {
    assertEquals(List.of(), codes(rules));
  }

  @Test
  void theSearchThroughEventsIsBounded() {
    String event = "e(k, m) :- go{k}, accounts{k, m}. ";
    String send = "credit{k, cents: 1} :~ e(k, _).";
    assertEquals(List.of(), codes(event.repeat(EqualEffects.DEFINITIONS_MAX) + send));
    assertEquals(
        List.of(DiagnosticCode.EQUAL_EFFECTS),
        codes(event.repeat(EqualEffects.DEFINITIONS_MAX + 1) + send));
    assertEquals(
        List.of(DiagnosticCode.EQUAL_EFFECTS), codes(event + "e(k, m) :- e(m, k). " + send));
  }
}
