package dev.dedalus.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.library.LibraryRevision;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The changes of the numbers of logical nodes that a migration accepts. */
class PaxosResizeTest {
  private static final String KV = ProgramLibrary.text("kv").orElseThrow();

  private static DurableSchema schema(String text, int f, LibraryRevision revision) {
    CheckResult checked = Programs.checkOnce(text, Map.of("f", Value.of(f)), revision);
    return DurableSchema.of(
        Placement.asWritten(
            checked
                .program()
                .orElseThrow(() -> new AssertionError(checked.diagnostics()))
                .logged()));
  }

  private static SchemaChange change(String before, int from, String after, int to) {
    return SchemaChange.between(
        schema(before, from, LibraryRevision.LATEST), schema(after, to, LibraryRevision.LATEST));
  }

  private static void assertRefused(String cause, SchemaChange change) {
    String refusal = change.refusal(change.losses().keySet()).orElse("accepted");
    assertTrue(refusal.startsWith("the number of logical nodes of"), refusal);
    assertTrue(refusal.contains(cause), refusal);
    assertEquals(Optional.empty(), change.resize());
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv", "lock", "log", "sharded-lock"})
  void theStateMachinesOfTheLibraryCanGrowAndShrink(String name) {
    String text = ProgramLibrary.text(name).orElseThrow();
    DurableSchema small = schema(text, 1, LibraryRevision.LATEST);
    DurableSchema large = schema(text, 2, LibraryRevision.LATEST);
    PaxosSchema paxos = new PaxosSchema("paxos::");

    assertEquals(Optional.empty(), SchemaChange.between(small, large).refusal(List.of()));
    assertEquals(
        Optional.of(new PaxosResize(paxos, false)), SchemaChange.between(small, large).resize());
    assertEquals(
        Optional.of(new PaxosResize(paxos, true)), SchemaChange.between(large, small).resize());
    assertEquals(Optional.empty(), SchemaChange.between(small, small).resize());
  }

  @Test
  void fCanAtMostDoubleButCanFallByAnyAmount() {
    assertRefused("grow to at most 5 first", change(KV, 1, KV, 3));
    assertEquals(Optional.empty(), change(KV, 2, KV, 4).refusal(List.of()));
    assertEquals(Optional.empty(), change(KV, 5, KV, 1).refusal(List.of()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "survives f keeps nothing {|survives f {|the program also keeps proposer.",
        "// State transfer.|table by(n: node); by(n) :- self(n).|replica.by may contain the addresses",
        "ready paxos::joined|keeps paxos::base, paxos::accepted|with all of its tables durable"
      })
  void aProgramWithOtherDurableStateIsRefused(String text, String replacement, String cause) {
    String changed = KV.replace(text, replacement);
    assertRefused(cause, change(changed, 2, changed, 1));
  }

  @Test
  void otherChangesNeedAMigrationOfTheirOwn() {
    String withTable = KV.replace("// State transfer.", "table one(n: int); one(1) :- self(_).");
    assertRefused("use two migrations", change(KV, 1, withTable, 2));
    String moreReplicas = KV.replace("component replica[2 * f + 1]", "component replica[5 - f]");
    assertRefused("cannot both add replicas", change(moreReplicas, 2, moreReplicas, 1));
  }

  @Test
  void storedDataWithFewerReplicasGainsEmptyOnesTogetherWithOtherChanges() {
    String first = ProgramLibrary.text("kv", LibraryRevision.FIRST).orElseThrow();
    SchemaChange change =
        SchemaChange.between(
            schema(first, 2, LibraryRevision.FIRST), schema(KV, 2, LibraryRevision.LATEST));

    assertEquals(Optional.empty(), change.refusal(List.of()));
    assertTrue(change.conversion().addsReplicas());
    assertEquals(Optional.empty(), change.resize(), "the change needs no running nodes");
    assertFalse(change(KV, 1, KV, 2).conversion().addsReplicas());
  }

  @Test
  void replicasThatCannotRecoverAreNotAdded() {
    String fewer = KV.replace("replica[2 * f + 1]", "replica[f + 1]");
    String forgetful = KV.replace("ready paxos::caught_up", "keeps data");
    assertRefused("with all of its tables durable", change(fewer, 1, forgetful, 1));
  }

  @Test
  void theFirstRevisionIsRefused() {
    String first = ProgramLibrary.text("kv", LibraryRevision.FIRST).orElseThrow();
    assertRefused(
        "library revision 3 or later",
        SchemaChange.between(
            schema(first, 1, LibraryRevision.FIRST), schema(KV, 2, LibraryRevision.LATEST)));
  }
}
