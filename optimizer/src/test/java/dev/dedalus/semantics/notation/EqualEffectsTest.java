package dev.dedalus.semantics.notation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EqualEffectsTest {
  private static final String BONUS = "accounts{k, m: m + 30} :+ go{k}, accounts{k, m}, gold{k}. ";

  private static List<DiagnosticCode> codes(String rules) {
    String text =
        """
        program market;
        request go(k: int) sharded by k -> done;
        reply done();
        channel credit(k: int, cents: int, item: int = 0) sharded by k;
        service s {
          table accounts(k: int, m: int) key (k);
          table gold(k: int);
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

  @ParameterizedTest
  @ValueSource(
      strings = {
        BONUS + "accounts{k: j, m: n + 30} :+ accounts{k: j, m: n}, go{k: j}, j > 9.",
        BONUS
            + "e(k) :- go{k}."
            + " accounts{k, m: m + fee} :+ e(k), accounts{k, m}, cart{k, item: 1, cents: fee}.",
        "credit{k, cents: 30} :~ go{k}, gold{k}. credit{k, cents: 30} :~ go{k}, k > 9.",
        "e(k) :- go{k}, gold{k}. credit{k, cents: 3} :~ e(k). credit{k, cents: m} :~ go{k}, accounts{k, m}."
      })
  void twoRulesWithOneEffectAreReported(String rules) {
    assertEquals(List.of(DiagnosticCode.EQUAL_EFFECTS), codes(rules));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        BONUS + "accounts{k, m: m + 30} :+ go{k}, accounts{k, m}, !gold{k}.",
        BONUS + "accounts{k, m: m - 30} :+ go{k}, accounts{k, m}.",
        BONUS + "accounts{k: 0, m: m + 30} :+ go{k}, accounts{k: 0, m}, k != 0.",
        BONUS + "accounts{k, m: m + cents} :+ credit{k, cents}, accounts{k, m}.",
        "credit{k, cents: 3} :~ go{k}, k > 9. credit{k, cents: 3} :~ go{k}, k < 0.",
        "credit{k, cents: 3} :~ go{k}, accounts{k, m: 1}. credit{k, cents: 3} :~ go{k}, accounts{k, m: 2}.",
        "credit{k, cents: 3, item: 1} :~ go{k}, gold{k}. credit{k, cents: 3, item: 2} :~ go{k}.",
        "a(k) :- go{k}, gold{k}. b(k) :- go{k}, !a(k). credit{k, cents: 3} :~ a(k). credit{k, cents: 3} :~ b(k).",
        "e(k) :- go{k}, gold{k}. e(k) :- go{k}, k > 9. credit{k, cents: 3} :~ e(k)."
      })
  void rulesThatExcludeEachOtherOrDifferAreNot(String rules) {
    assertEquals(List.of(), codes(rules));
  }

  @ParameterizedTest
  @CsvSource({"-1, 1", "0, 0"})
  void theSearchForASecondRuleIsBounded(int beyondLimit, int reports) {
    String send = "credit{k, cents: %d} :~ go{k}. ";
    String between =
        IntStream.rangeClosed(1, RivalEffects.RIVALS_MAX + beyondLimit)
            .mapToObj(send::formatted)
            .collect(Collectors.joining());
    assertEquals(reports, codes(send.formatted(0) + between + send.formatted(0)).size());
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
