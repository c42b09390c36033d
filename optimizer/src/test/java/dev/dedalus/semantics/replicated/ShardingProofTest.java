package dev.dedalus.semantics.replicated;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.replicated.ShardKeySearch.Found;
import dev.dedalus.semantics.replicated.ShardKeySearch.NotFound;
import dev.dedalus.semantics.replicated.ShardingCases.Case;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.Span;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class ShardingProofTest {

  private static final String CASES = "dev.dedalus.semantics.replicated.ShardingCases#";

  @ParameterizedTest
  @FieldSource(CASES + "INDEPENDENT")
  void provesIndependentKeys(String rules) {
    assertEquals(List.of(), ShardingProof.check(service(ShardingCases.program(rules))));
  }

  @ParameterizedTest
  @FieldSource(CASES + "SHARED")
  void blamesThePlaceWhereKeysMeet(Case wrong) {
    String text = ShardingCases.program(wrong.rules());
    assertEquals(
        List.of(wrong.blamed()),
        ShardingProof.check(service(text)).stream().map(error -> quoted(text, error)).toList());
  }

  @Test
  void followsTheElementsOfATupleKey() {
    String text =
        """
        program pairs;
        request put(id: int, key: (int, int)) sharded by key -> done;
        reply done(id: int);
        service store {
          table data(key: (int, int)) sharded by key;
          data((a, b)) :+ put(_, _, k), (a, b) = k.
          data((b, a)) :+ put(_, _, (a, b)).
          done@c(id)   :~ put(c, id, (a, _)), !data((a, _)).
        }
        """;
    assertEquals(
        List.of("data((b, a))", "!data((a, _))"),
        ShardingProof.check(service(text)).stream().map(error -> quoted(text, error)).toList());
  }

  @Test
  void findsTheOnlyColumnsThatWork() {
    assertEquals(
        new Found(Map.of("put", "other", "get", "other"), Map.of("data", "other")),
        search("users(o, count(k)) :- data(k, o, _)."));
  }

  @Test
  void saysWhyNoColumnsWork() {
    assertEquals(
        new NotFound("all requests share the single row of table `last` (line 13)"),
        search("table last(n: int) keep max(n); last(n) :+ put(_, _, _, _, n)."));
    assertEquals(
        new NotFound("view `all` combines rows of different keys in table `data` (line 13)"),
        search("all(count(k)) :- data(k, _, _)."));
    assertEquals(
        new NotFound(
            "request `put`, with the key `key`, can write rows of other keys in table `data` (line 13)"),
        search("data(o, k, n) :+ put(_, _, k, o, n)."));
  }

  private static ShardKeySearch.Result search(String rules) {
    return ShardKeySearch.of(service(ShardingCases.program(rules).replace(" sharded by key", "")));
  }

  private static ReplicatedService service(String text) {
    return UnprovedServices.of(text).orElseThrow();
  }

  private static String quoted(String text, Diagnostic error) {
    Span span = error.span();
    String line = text.lines().toList().get(span.line() - 1);
    return line.substring(span.column() - 1, span.column() - 1 + span.length());
  }
}
