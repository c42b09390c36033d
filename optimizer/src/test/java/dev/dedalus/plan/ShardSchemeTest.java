package dev.dedalus.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The changes of shards and keys that a {@link SchemaChange} allows. */
class ShardSchemeTest {
  private static final String STORE =
      """
      program store;
      request put(id: int, key: int, value: int) sharded by key -> stored;
      reply stored(id: int);
      component replica {
        table data(key: int, value: int) sharded by key;
        table seen(id: int);
        data(k, v) :+ put(_, _, k, v).
        seen(id) :+ put(_, id, _, _).
        stored@c(id) :~ put(c, id, _, _).
      }
      """;
  private static final String UNDECLARED = STORE.replace(" sharded by key", "");
  private static final String BY_VALUE = STORE.replace("by key;", "by value;");

  private static CheckedProgram program(String text) {
    var checked = Checker.check(Parser.parse("store.ded", text).program().orElseThrow(), Map.of());
    return checked.program().orElseThrow(() -> new AssertionError(checked.diagnostics()));
  }

  private static DurableSchema schema(String text, int shards) {
    Placement written = Placement.asWritten(program(text).logged());
    return DurableSchema.of(shards == 1 ? written : written.withShards(shards));
  }

  private static String refusal(DurableSchema before, DurableSchema after, String... discard) {
    return SchemaChange.between(before, after).refusal(List.of(discard)).orElse("");
  }

  @Test
  void oneShardMayChangeItsKeys() {
    assertEquals("", refusal(schema(UNDECLARED, 1), schema(STORE, 8)));
    assertEquals("", refusal(schema(STORE, 1), schema(BY_VALUE, 2)));
    assertEquals("", refusal(schema(STORE, 1), schema(UNDECLARED, 1)));
  }

  @Test
  void shardsSplitButNeverMerge() {
    assertEquals("", refusal(schema(STORE, 8), schema(STORE, 8)));
    assertEquals("", refusal(schema(STORE, 8), schema(STORE, 64)));
    assertEquals(
        "the data has 8 shards, but the new plan has 4; shards cannot be merged, so"
            + " keep `sharded by` and plan for at least 8",
        refusal(schema(STORE, 8), schema(STORE, 4)));
    assertTrue(refusal(schema(STORE, 8), schema(UNDECLARED, 1)).contains("new plan has 1;"));
  }

  @Test
  void aStoredTableCannotGainOrChangeItsKey() {
    String divided = STORE.replace("seen(id: int)", "seen(id: int) sharded by id");

    assertEquals(
        "the data has 2 shards, so `sharded by` of replica.seen cannot change from none to `id (column 1): int`",
        refusal(schema(STORE, 2), schema(divided, 2)));
    assertTrue(
        refusal(schema(STORE, 2), schema(BY_VALUE, 2), "replica.data").contains("cannot change"));
  }

  @Test
  void newRelationsMayHaveKeys() {
    String renamed = BY_VALUE.replace("data(", "rows(").replace("put(", "write(");

    assertEquals("", refusal(schema(STORE, 2), schema(renamed, 2), "replica.data"));
  }

  @Test
  void newRequestsKeepTheKeyType() {
    String text =
        STORE
            .replace("data(", "rows(")
            .replace("put(", "write(")
            .replace("key: int", "key: string");

    assertTrue(refusal(schema(STORE, 2), schema(text, 2), "replica.data").contains("the type of"));
  }

  @Test
  void theHashFunctionCannotChange() {
    DurableSchema now = schema(STORE, 2);
    ShardScheme other = new ShardScheme(2, "other", now.sharding().keys());

    assertTrue(
        refusal(new DurableSchema(now.instances(), now.relations(), other, now.consensus()), now)
            .contains("the hash function other"));
  }
}
