package dev.dedalus.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
    return schema(text);
  }

  private static DurableSchema schema(String text) {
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

  private static final String OPEN = "table open(key: int) until rows(key, _);";

  @Test
  void aRenameAppliesOnlyToDataWithTheFormerName() {
    String renamed = BEFORE.replace(OPEN, "renames open to shut; table shut(key: int);");
    String both = BEFORE.replace(OPEN, OPEN + "table shut(key: int);");

    assertEquals("store.shut", to(renamed).conversion().newName("store.open"));
    assertEquals(Map.of(), to(renamed).losses());
    assertEquals(Conversion.NONE, change(renamed, renamed).conversion());
    assertEquals(Conversion.NONE, change(BEFORE.replace(OPEN, ""), renamed).conversion());
    assertEquals(Set.of("store.open"), change(both, renamed).losses().keySet());
    assertEquals(
        Map.of("store.open", "store.open(key: int), now store.shut(n: int)"),
        to(renamed.replace("shut(key", "shut(n")).losses());
  }

  private static SchemaChange change(String before, String after) {
    return SchemaChange.between(state(before), state(after));
  }

  @Test
  void aNewColumnNeedsADefault() {
    String register = "last(key: int, n: int) key (key)";
    String wider =
        "last(at: (int, int) = (1, 2), key: int, s: string = \"a: b, c\", n: int) key (at, key)";

    assertEquals(
        Map.of("store.last", new Conversion.Table("last", Optional.of(List.of(-1, 0, -1, 1)))),
        to(BEFORE.replace(register, wider)).conversion().tables());
    assertEquals(
        Optional.of(
            "the rows of store.open(key: int), now store.open(key: int, n: int) would be lost;"
                + " to retain the rows, add a default to the new column, as in `n: int = VALUE`;"
                + " spec.plan.discard: [store.open] allows the loss"),
        refusal("open(key: int)", "open(key: int, n: int)"));
    assertEquals(Conversion.NONE, to(BEFORE.replace("n: int)", "n: int = 0)")).conversion());
  }

  @Test
  void onlyNewColumnsCanChangeAKey() {
    String keyed = BEFORE.replace(OPEN, "table t(a: int, b: int); log key t(a);");
    String wider = keyed.replace("b: int)", "c: int = 0, b: int)");

    assertEquals(Map.of(), change(keyed, wider.replace("t(a);", "t(c, a);")).losses());
    assertEquals(Optional.empty(), SchemaChange.restoreRefusal(state(keyed), state(wider)));
    for (String other :
        List.of(
            keyed.replace("t(a);", "t(b);"),
            keyed.replace("log key t(a);", ""),
            keyed.replace("a: int, b: int", "b: int, a: int"),
            wider.replace("t(a);", "t(c);"),
            wider.replace("b: int)", "b: string)"))) {
      assertEquals(Set.of("store.t"), change(keyed, other).losses().keySet(), other);
      assertTrue(SchemaChange.restoreRefusal(state(keyed), state(other)).isPresent(), other);
    }
  }

  /** Returns a log, given its number of nodes, a bar, and further statements. */
  private static DurableSchema replicas(String text) {
    return schema(
        "program p; request put(id: int) to any s; component s"
            + text.replace("|", " { log position at; ")
            + " table at(i: int) init (0) keep max(i); at(i) :- put(_, i). }");
  }

  private static Optional<String> resize(String before, String after) {
    SchemaChange change = SchemaChange.between(replicas(before), replicas(after));
    return change.refusal(List.of()).or(change.conversion()::cloned);
  }

  @Test
  void onlyAResizableLogChangesItsNodes() {
    String resizable = "|log resizable at;";
    String peers = resizable + "table peers(n: node);";
    String refusal = "the number of logical nodes of s cannot change from 3 to 1: ";

    assertEquals(Optional.of("s"), resize("[3]" + resizable, resizable));
    assertEquals(Optional.of("s"), resize(peers, "[5]" + peers));
    assertEquals(
        Optional.of(refusal + "s.peers may contain the addresses of removed nodes"),
        resize("[3]" + peers, peers));
    assertTrue(resize("[3]|", resizable).orElseThrow().startsWith(refusal + "both programs"));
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
