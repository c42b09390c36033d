package dev.dedalus.semantics.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Sharding;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Parser;
import dev.dedalus.syntax.Printer;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardingCheckTest {
  private static final String STORE =
      """
      program store;
      request put(id: int, low: int, key: string, n: int) sharded by key to any store -> stored;
      request get(id: int, key: string, m: int) sharded by key to any store -> found;
      reply stored(id: int);
      reply found(id: int, n: int) per shard (n);
      component store[2] {
        table data(name: string, n: int, note: string) key (name) keep max(n) sharded by name;
        table seen(key: string);
        data(k, n, "") :- put(_, _, _, k, n).
        seen(k)        :- get(_, _, k, _).
        stored@c(id)   :~ put(c, id, _, k, _), !seen(k).
        found@c(id, n) :~ get(c, id, k, _), data(k, n, _).
      }
      """;

  @Test
  void clausesSurviveTheCanonicalText() {
    Sharding sharding = program(Printer.print(program(STORE).source())).sharding();

    assertEquals(OptionalInt.of(3), sharding.requestKey("put"));
    assertEquals(OptionalInt.of(2), sharding.requestKey("get"));
    assertEquals(OptionalInt.of(0), sharding.tableKey("store", "data"));
    assertEquals(OptionalInt.empty(), sharding.tableKey("store", "seen"));
    assertEquals(List.of(1), sharding.perShardColumns("found"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          m: int) sharded by key | m: int) | request `get` is not sharded, but `put` is
          m: int) sharded by key | m: int) sharded by kye | `get` has no column `kye`
          m: int) sharded by key | m: int) sharded by id | a request cannot be sharded by `id`
          n: int) sharded by key | n: int) sharded by low | a request cannot be sharded by `low`
          m: int) sharded by key | m: int) sharded by m | `m` has type int, but the key of `put` has
          sharded by name | sharded by note | `note` is not part of the key of register `data`
          sharded by name | sharded by n | the key `n` has type int
          sharded by name | sharded by client | `data` has no column `client`
          sharded by key | '' | table `data` is sharded, but no request is sharded
          sharded by key | '' | reply `found` has a column per shard, but no request
          per shard (n) | per shard (n, m) | `found` has no column `m`
          per shard (n) | per shard (id) | the id of a reply cannot be per shard
          -> found | '' | reply `found` answers no request
          table seen | recovers from peers by merging seen from 1; table seen | `by merging`
          """)
  void rejects(String original, String replacement, String message) {
    CheckResult result = check(STORE.replace(original, replacement));

    assertTrue(result.program().isEmpty());
    List<String> messages =
        result.diagnostics().stream()
            .filter(found -> found.code() == DiagnosticCode.SHARDING)
            .map(Diagnostic::message)
            .toList();
    assertTrue(messages.stream().anyMatch(text -> text.contains(message)), messages.toString());
  }

  @Test
  void programsCanUseTheWordsAsNames() {
    CheckedProgram program =
        program(
            """
            program names
            request per(id: int, sharded: int) -> shards
            reply shards(id: int, by: int, g: int)
            component store {
              table shard(by: int, sharded: int)
              sharded(by) :- per(_, _, by)
              shard(by, by) :- sharded(by)
              shards@c(id, by, g) :~ per(c, id, by), shard(by, _), self::shard(g)
            }
            """);

    assertFalse(program.sharding().isDeclared());
    Component store = program.component("store");
    assertEquals(Relation.Kind.LOCAL, program.relation(store, "shard").orElseThrow().kind());
    assertEquals(Relation.Kind.SHARD, program.relation(store, "self::shard").orElseThrow().kind());
    assertEquals(Relation.Kind.REPLY, program.relation(store, "shards").orElseThrow().kind());
  }

  private static CheckedProgram program(String text) {
    CheckResult result = check(text);
    return result.program().orElseThrow(() -> new AssertionError(result.diagnostics()));
  }

  private static CheckResult check(String text) {
    var parsed = Parser.parse("test.ded", text);
    return Checker.check(
        parsed.program().orElseThrow(() -> new AssertionError(parsed)),
        Map.of(),
        new LibraryFiles());
  }
}
