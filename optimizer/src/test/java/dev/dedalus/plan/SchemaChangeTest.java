package dev.dedalus.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SchemaChangeTest {
  private static final String BEFORE =
      """
      component store[3] survives 1 {
        table rows(key: int, by: node);
        table last(key: int, n: int) key (key) keep max(n);
        table open(key: int) until rows(key, _);
        r(x) :+ rows(x, _).
      }
      component helper {
        table notes(text: string) init ("");
      }
      """;

  private static DurableSchema state(String components) {
    String text =
        "program shop;\nrequest put(id: int);\nchannel hello(x: int);\n"
            + components
            + "component other { table x(n: int); x(id) :- put(_, id). }";
    var parsed = Parser.parse("shop.ded", text);
    var checked = Checker.check(parsed.program().orElseThrow(), Map.of());
    return DurableSchema.of(
        Placement.asWritten(
            checked
                .program()
                .orElseThrow(() -> new AssertionError(checked.diagnostics().toString()))
                .logged()));
  }

  private static SchemaChange to(String after) {
    return SchemaChange.between(state(BEFORE), state(after));
  }

  private static Optional<String> refusal(String before, String after, String... discard) {
    return to(BEFORE.replace(before, after)).refusal(List.of(discard));
  }

  @Test
  void otherRulesAndNewTablesLoseNothing() {
    assertEquals(
        Optional.empty(),
        refusal(
            "table open(key: int) until rows(key, _);",
            "table open(key: int) init (7); table more(x: int);"));
  }

  @Test
  void aTableThatIsGoneIsLost() {
    assertEquals(
        Optional.of(
            "the rows of store.open(key: int) would be lost; spec.plan.discard: [store.open] allows the loss"),
        refusal("table open(key: int) until rows(key, _);", ""));
    assertEquals(
        Optional.empty(), refusal("table open(key: int) until rows(key, _);", "", "store.open"));
  }

  @Test
  void otherColumnsAreAnotherTable() {
    assertEquals(
        Set.of("store.open"),
        to(BEFORE.replace("open(key: int)", "open(n: int)")).losses().keySet());
    assertEquals(Set.of("store.last"), to(BEFORE.replace("max(n)", "min(n)")).losses().keySet());
    assertEquals(
        Set.of("store.last"),
        to(BEFORE.replace("last(key: int, n: int)", "last(n: int, key: int)")).losses().keySet());
  }

  @Test
  void whatIsNotKeptAnyMoreIsLost() {
    assertEquals(
        Set.of("store.last", "store.open", "store.r"),
        to(BEFORE.replace("survives 1 {", "survives 1 keeps rows {")).losses().keySet());
  }

  @Test
  void nodesCannotBecomeMore() {
    assertEquals(
        Optional.of("the number of logical nodes of store cannot change from 3 to 5"),
        refusal("store[3]", "store[5]"));
  }

  @Test
  void aComponentWhoseAddressMayBeKeptStays() {
    String without = BEFORE.substring(0, BEFORE.indexOf("component helper"));
    assertEquals(
        Optional.of(
            "the component helper cannot be removed, because store.rows may contain its addresses"),
        to(without).refusal(List.of("helper.notes")));
    String simple = BEFORE.replace("by: node", "node: int");
    assertEquals(
        Optional.empty(),
        SchemaChange.between(state(simple), state(without.replace("by: node", "node: int")))
            .refusal(List.of("helper.notes")));
  }
}
