package dev.dedalus.library;

import static dev.dedalus.library.RaftCluster.server;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.RetryingClient;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.TableRoles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The expansion of a service has the meaning of its source. */
class ReplicatedServiceTest {

  /** Its constants have the names of variables in generated rules and in the library. */
  private static final String CONFLICTS =
      """
      program conflicts(f: int = 0, r: int = 1, b: int = 2);
      const x1 = 3; const me = 4; const t = 5; const q = 6; const tag = 7;
      request put(id: int, mode: int) -> first, second;
      request get(id: int) -> holds;
      request both(id: int) -> first, second;
      request mute(id: int) -> first;
      request big(id: int, text: string) -> echo;
      reply first(id: int, n: int);
      reply second(id: int);
      reply holds(id: int, value: int, best: int);
      reply echo(id: int, texts: (string, string, string));
      service server survives f {
        table cell(value: int) key () init (0);
        table record(best: int) keep max(best) init (5);
        cell(30)          :+ put(_, _, 3).
        cell(m)           :+ put(_, _, m).
        delete cell(_)    :+ put(_, _, _).
        record(m)         :+ put(_, _, m).
        delete record(_)  :+ put(_, _, 1).
        second@c(id)      :~ put(c, id, m), m <= 10.
        first@c(id, 1)    :~ put(c, id, m), m >= 10.
        first@c(id, 2)    :~ put(c, id, 50).
        first@c(id + 1, 0) :~ put(c, id, _).
        reject@c(id, "invalid", "no") :~ put(c, id, 13).
        holds@c(id, v, w) :~ get(c, id), cell(v), record(w).
        first@c(id, 0)    :~ both(c, id).
        second@c(id)      :~ both(c, id), !put(_, _, _).
        cell(99)          :+ mute(_, _).
        first@c(id, 0)    :~ mute(c, id), cell(99).
        cell(98)          :+ big(_, _, _).
        echo@c(id, (s, s, s)) :~ big(c, id, s).
      }
      """;

  @Test
  void aCacheOnOneServerStoresRemovesAndExpires() {
    cache(0);
  }

  @ParameterizedTest
  @Tag("slow-simulation")
  @ValueSource(ints = {1, 2})
  void aCacheServesWithAMinorityDown(int f) {
    cache(f);
  }

  private static void cache(int f) {
    RaftCluster group = Services.start(Services.text("cache"), f);
    assertEquals(2 * f + 1, group.nodes("server").size());
    assertEquals("absent(1)", group.call("get", "a"));
    assertEquals("stored(1)", group.call("put", "a", "x", 1000));
    assertEquals("stored(1)", group.call("put", "b", "y", 5000));
    for (int down = 0; down < f; down++) {
      group.network().crash(server(group.leader()));
    }
    group.clocks().advance(999);
    assertEquals("found(1, \"x\")", group.call("get", "a"));
    group.clocks().advance(1);
    assertEquals("absent(1)", group.call("get", "a"));
    assertEquals("stored(1)", group.call("put", "b", "z", 5000));
    group.restart(server(group.leader()));
    assertEquals("found(1, \"z\")", group.call("get", "b"));
    assertEquals("removed(1)", group.call("remove", "b"));
    assertEquals("absent(1)", group.call("get", "b"));
  }

  @Test
  void requestsOfOneStepExecuteOneAfterAnotherAndOnce() {
    RaftCluster group = Services.start(Services.text("bank"), 1);
    int leader = group.leader();
    List<RetryingClient> clients =
        List.of(group.client(1).via(server(leader)), group.client(2).via(server(leader)));
    for (int attempt = 0; attempt < 2; attempt++) {
      clients.forEach(client -> client.submit(1, "transfer", "mint", "spare", 60));
      group.deliver();
    }
    assertEquals(
        List.of("insufficient(1, 40)", "moved(1, 1)"),
        clients.stream().flatMap(client -> client.replies().stream()).distinct().sorted().toList());

    RetryingClient mint = group.submitOnce(leader, "balance", "mint");
    RetryingClient spare = group.submitOnce(leader, "balance", "spare");
    RetryingClient unknown = group.submitOnce(leader, "balance", "other");
    group.deliver();
    assertEquals(List.of("holds(1, 40)"), mint.replies());
    assertEquals(List.of("holds(1, 60)"), spare.replies());
    assertEquals(List.of("client::reject(1, \"invalid\", \"no such account\")"), unknown.replies());
    assertEquals("totals(1, 2, 100)", group.call("audit"));
  }

  @Test
  void conflictsHaveOneOutcome() {
    RaftCluster group = Services.start(CONFLICTS, 0);
    assertEquals("holds(1, 0, 5)", group.call("get"));
    assertEquals("second(1)", group.call("put", 2));
    assertEquals("holds(1, 2, 5)", group.call("get"));
    assertEquals("first(1, 1)", group.call("put", 40));
    assertEquals("holds(1, 40, 40)", group.call("get"));
    assertEquals("second(1)", group.call("put", 1));
    assertEquals("holds(1, 1, 1)", group.call("get"));

    assertTrue(group.call("put", 3).contains("writes different rows for one key"));
    assertTrue(group.call("put", 10).contains("gets different replies"));
    assertTrue(group.call("put", 50).contains("gets different replies"));
    assertTrue(group.call("both").contains("gets different replies"));
    assertTrue(group.call("put", 13).contains("invalid"));
    assertTrue(group.call("mute").contains("no rule answers"));
    assertTrue(group.call("big", "x".repeat((1 << 20) + 1)).contains("invalid"));
    assertTrue(group.call("big", "x".repeat(1 << 20)).contains("exceeds 2 MiB"));
    assertEquals("holds(1, 1, 1)", group.call("get"));
  }

  @Test
  void theExpansionIsAnOrdinaryProgram() {
    for (String text : List.of(CONFLICTS, Services.text("cache"))) {
      CheckedProgram program = RaftVariant.placement(text, Map.of("f", 1)).program();
      String printed = ProgramText.of(program);
      CheckedProgram again =
          Checker.checkForErrors(
                  Parser.parse("plan", printed).program().orElseThrow(), program.parameters())
              .program()
              .orElseThrow();
      assertEquals(printed, ProgramText.of(again));
      assertTrue(
          TableRoles.of(again, "server").all().stream()
              .filter(table -> !again.component("server").keeps(table))
              .allMatch(table -> table.equals("raft::replies") && !again.sharding().isDeclared()));
    }
  }

  @Test
  void addingShardedByLosesNoStoredRow() {
    String sharded = Services.text("cache");
    DurableSchema before =
        DurableSchema.of(
            RaftVariant.placement(sharded.replace(" sharded by key", ""), Map.of("f", 1)));
    DurableSchema after = DurableSchema.of(RaftVariant.placement(sharded, Map.of("f", 1)));
    assertEquals(Optional.empty(), SchemaChange.between(before, after).refusal(List.of()));
  }

  @Test
  void requestsThatAddNoRowAreExemptFromTheQuota() {
    assertEquals(
        List.of("get", "remove"),
        RaftVariant.placement(Services.text("cache"), Map.of("f", 1)).program().requests().stream()
            .filter(Request::exemptFromQuota)
            .map(Request::relation)
            .toList());
  }
}
