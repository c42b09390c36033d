package dev.dedalus.plan;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.replication.RuleChange;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.testing.Tested;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The changes of a replicated service that retain its data, and those that are refused. */
class ServiceVersionsTest {
  private static final String TEXT =
      """
      program store;
      request put(id: int, key: int, value: int) -> stored;
      reply stored(id: int);
      service server survives 1 {
        table data(key: int, value: int) key (key);
        data(k, v) :+ put(_, _, k, v).
        stored@c(id) :~ put(c, id, _, _).
      }
      """;

  private static CheckResult check(String text) {
    return Checker.check(Parser.parse("store.ded", text).program().orElseThrow(), Map.of());
  }

  private static DurableSchema schema(String text) {
    CheckResult checked = check(text);
    return DurableSchema.of(
        Placement.asWritten(
            checked.program().orElseThrow(() -> new AssertionError(checked.diagnostics()))));
  }

  @Test
  void aServiceCanStopReadingTheTimeAndChangeItsServers() {
    String timed = TEXT.replace("put(_, _, k, v).", "put(_, _, k, _), now(v).");

    SchemaChange change =
        SchemaChange.between(schema(timed), schema(TEXT.replace("survives 1", "survives 0")));

    assertEquals(Optional.empty(), change.refusal(List.of()));
    assertEquals(Optional.of("server"), change.conversion().cloned());
  }

  @Test
  void anotherTableKeyLosesTheRowsButAShardKeyLosesNoReply() {
    String changed =
        TEXT.replace("key (key);", "key (key, value) sharded by key;")
            .replace("-> stored", "sharded by key -> stored");

    assertEquals(
        Set.of("server.data"),
        SchemaChange.between(schema(TEXT), schema(changed)).losses().keySet());
  }

  @Test
  void storedRepliesLoseTheirKeyOnlyIfARequestGetsAnother() {
    String byKey =
        TEXT.replace("key (key);", "key (key, value) sharded by key;")
            .replace("-> stored", "sharded by key -> stored");
    String byValue = byKey.replace("by key", "by value");
    String extended =
        byKey
            .replace("reply", "request touch(id: int, n: int) sharded by n -> stored; reply")
            .replace("  data(k", "  stored{} :~ touch{}. data(k");

    assertEquals(
        Map.of(
            "server.raft::replies",
            new Conversion.Table("raft::unkeyed_replies", Optional.of(List.of(1, 2, 3, 4, 5, 6)))),
        SchemaChange.between(schema(byKey), schema(byValue)).conversion().tables());
    assertEquals(
        Conversion.NONE, SchemaChange.between(schema(byKey), schema(extended)).conversion());
  }

  @Test
  void theAuthorCannotConvertTheProtocol() {
    for (String statement :
        List.of(
            "renames raft::log to data;", "renames old to data with (0, 0);", "log key data();")) {
      assertTrue(check(TEXT.replace("  table", statement + "table")).program().isEmpty());
    }
  }

  private static DurableSchema withTable(String statements) {
    return schema(
        "program p; request go() -> done; reply done(); service db { done{} :~ go{}. "
            + statements
            + " }");
  }

  @Test
  void aRefusalProposesAConversionThatRetainsTheRows() {
    DurableSchema before = withTable("table t(k: int, p: {a: int, b: int}, fax: string) key (k);");
    String table = "table t(p: {b: int, a: int}, k: int) key (k);";
    String proposal = "converts t(k: int, p: {a: int, b: int}, fax: string) to t{p: VALUE, k};";
    String refusal =
        SchemaChange.between(before, withTable(table)).refusal(List.of()).orElseThrow();
    assertTrue(refusal.contains(proposal + "` to the `service`; spec.plan.discard"), refusal);

    String conversion = proposal.replace("VALUE", "{a: p.a, b: p.b}");
    DurableSchema after =
        withTable(table + "converts t(k: int) to t{p: {a: 0, b: 0}};" + conversion);
    assertEquals(
        Map.of(
            "db.t",
            new Conversion.Table("t", Optional.of(List.of(-1, 0, 3, 4)), OptionalInt.of(1))),
        SchemaChange.between(before, after).conversion().tables());
    assertEquals(Conversion.NONE, SchemaChange.between(after, after).conversion());
    assertTrue(
        SchemaChange.restoreRefusal(
                before, withTable(table + conversion.replace(", k}", ", k: k / 2}")))
            .orElseThrow()
            .contains("must copy the key column `k`"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "table t(k: int, p: {b: int, a: int}) key (k);",
        "table u(k: int, p: {a: int, b: int}) key (k); converts t(k: int) to u{p: {a: 0, b: 0}};",
        "table t(k: int, e: int) key (k) expires at e; converts t(k: int, p: {a: int, b: int}) to t{e: 5};"
      })
  void rowsAreNeverReinterpretedOrExpiredSilently(String statements) {
    assertEquals(
        Set.of("db.t"),
        SchemaChange.between(
                withTable("table t(k: int, p: {a: int, b: int}) key (k);"), withTable(statements))
            .losses()
            .keySet());
  }

  @Test
  void aConversionWaitsForAnUnfinishedExpiry() {
    String before = TEXT.replace("key (key);", "key (key) expires at value;");
    String after =
        before
            .replace(
                "data(key: int, value: int) key (key)", "data(name: int, value: int) key (name)")
            .replace(
                "  table", "converts data(key: int, value: int) to data(key, value + 1000); table");
    assertTrue(transfers(before, after).contains("raft::expiring"));
    assertFalse(
        transfers(after, after.replace("data(k, v)", "data(k, v + 1)")).contains("raft::expiring"));
  }

  private static List<String> transfers(String before, String after) {
    return new RuleChange(
            check(before).program().orElseThrow(), check(after).program().orElseThrow())
        .logs()
        .getFirst()
        .transfers();
  }

  @Test
  void theTextInAPlanKeepsItsTypesAndConversions() {
    CheckedProgram program =
        check(
                """
                program p;
                type inner = {s: set<int>, n: int?};
                request go(x: {only: inner} = {only: {s: {}}}) -> otherwise done;
                reply done() status 201;
                service db {
                  table t(k: int, i: inner, l: list<inner>) init (1, {s: {1, 2}}, [{s: {}}, {s: {3}}]) key (k)
                    check size(i.s) < 3;
                  converts t(k: int, x: {only: inner}) to t{i: x.only, l: [x.only]};
                  update t{k: 1, i: x.only} :+ go{x}.
                }
                """)
            .program()
            .orElseThrow();
    String text = ProgramText.of(program);
    assertEquals(DurableSchema.of(Placement.asWritten(program)), schema(text));
    assertEquals(text, ProgramText.of(check(text).program().orElseThrow()));
  }

  private static DurableSchema withLetters(String columns, String key, String statements) {
    return schema(letters(columns, key, statements));
  }

  private static String letters(String columns, String key, String statements) {
    return """
    program p; request go(k: int) sharded by k -> done; reply done();
    channel m(%s) sharded by %s;
    service db {
      table t(%1$s) key (k) fires at k sharded by k;
      done{} :~ go{}. reject("invalid", "") :~ m{}. reject("invalid", "") :~ fired t{}. %3$s
    }
    """
        .formatted(columns, key, statements);
  }

  /** Version 0.6.0 wrote the plan, from the same program with revision 5. */
  @Test
  void theWidestLettersOfRevision5MoveToTheLatestOneAndCanBeConvertedOnTheWay() throws Exception {
    String columns =
        IntStream.range(1, 23)
            .mapToObj(i -> ", a" + i + ": int")
            .collect(joining("", "k: int", ""));
    CheckedProgram released =
        PlanJson.read(Tested.resource("/dev/dedalus/plan/widest-letters-5.json")).program();
    DurableSchema before = DurableSchema.of(Placement.asWritten(released));
    String converts = "converts m(%s) to m{k}; converts t(%1$s) to t{k};".formatted(columns);
    CheckedProgram updated = check(letters(columns, "k", "")).program().orElseThrow();

    for (DurableSchema after :
        List.of(
            DurableSchema.of(Placement.asWritten(updated)), withLetters("k: int", "k", converts))) {
      assertEquals(Optional.empty(), SchemaChange.between(before, after).refusal(List.of()));
    }
    assertEquals(Set.of("t.k"), RuleChange.timers(released));
    assertEquals(Set.of("t.k"), RuleChange.timers(updated));
  }

  @Test
  void lettersAreConvertedLikeRowsButKeepTheirReceiver() {
    DurableSchema before = withLetters("k: int, a: int", "k", "");
    String refusal =
        SchemaChange.between(before, withLetters("k: int", "k", ""))
            .refusal(List.of())
            .orElseThrow();
    List<String> proposals =
        List.of("converts m(k: int, a: int) to m{k};", "converts t(k: int, a: int) to t{k};");
    assertTrue(proposals.stream().allMatch(refusal::contains), refusal);
    for (DurableSchema after :
        List.of(
            withLetters("k: int", "k", String.join("", proposals)),
            withLetters("k: int, a: int, b: int = 1", "k", ""))) {
      assertEquals(Optional.empty(), SchemaChange.between(before, after).refusal(List.of()));
    }
    assertEquals(
        Set.of("db.raft::letters::m"),
        SchemaChange.between(before, withLetters("k: int, a: int", "a", "")).losses().keySet());
  }
}
