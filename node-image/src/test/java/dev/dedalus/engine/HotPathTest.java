package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.engine.plan.JoinPlans;
import dev.dedalus.engine.plan.RowLifetime;
import dev.dedalus.engine.plan.RulePlan;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.IndexList;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules that run for every command get the cheap evaluation strategies. */
class HotPathTest {
  private static final String NEGATIONS =
      """
      program negations;
      request put(id: int, key: string, flag: bool) -> done;
      request drop(id: int, key: string) -> done;
      request ask(id: int, key: string) -> lacks;
      reply done(id: int);
      reply lacks(id: int, what: string);
      component store {
        table data(key: string, at: int, flag: bool) until drop(_, _, key);
        data(k, id, f) :+ put(_, id, k, f).
        done@c(id) :~ put(c, id, _, _).
        done@c(id) :~ drop(c, id, _).
        lacks@c(id, "key") :~ ask(c, id, k), !data(k, _, _).
        lacks@c(id, "flag") :~ ask(c, id, k), !data(k, _, true).
        lacks@c(id, "rows") :~ ask(c, id, _), !data(_, _, _).
        lacks@c(id, "put") :~ ask(c, id, k), !put(_, _, k, false).
      }
      """;

  /** One incremental rule in this cycle would make every rule of the state machine incremental. */
  @ParameterizedTest
  @CsvSource({
    "kv, replica, paxos::now",
    "log, replica, paxos::now",
    "lock, replica, paxos::now",
    "sharded-lock, replica, paxos::now",
    "raft, server, raft::applies",
    "raft, server, raft::query",
    "raft, server, raft::admitted",
    "raft, server, raft::received",
    "raft, server, raft::next_row"
  })
  void commandsAreExecutedByTransientRules(String program, String component, String relation) {
    StepRules rules = rules(ProgramLibrary.text(program).orElseThrow(), component);

    assertTrue(RulePlan.of(rules).isTransient(rules.store(relation).orElseThrow()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"data", "raft::log", "raft::replies", "raft::session", "raft::queued"})
  void theTablesOfRaftNeedNoRuleForEachChange(String table) {
    StepRules rules = rules(ProgramLibrary.text("raft").orElseThrow(), "server");

    assertEquals(
        RowLifetime.UNTIL_DELETED, RulePlan.of(rules).lifetime(rules.store(table).orElseThrow()));
  }

  /** A join order that reaches the log by a term would scan it for every command. */
  @ParameterizedTest
  @ValueSource(strings = {"store", "queue"})
  void rulesFindTheEntriesOfTheLogByTheirIndex(String program) {
    StepRules rules = rules(ProgramLibrary.text(program).orElseThrow(), "server");
    var _ = JoinPlans.of(rules, RulePlan.of(rules));
    List<IndexList> keys = rules.catalog().indexes(rules.store("raft::log").orElseThrow());
    assertEquals(List.of(), keys.stream().filter(key -> key.size() > 0 && key.at(0) != 0).toList());
  }

  @Test
  void onlyProjectionsThatDeleteRowsAreComputed() {
    StepRules rules = rules(NEGATIONS, "store");
    RulePlan plan = RulePlan.of(rules);
    Catalog catalog = rules.catalog();

    assertEquals(
        List.of("drop"),
        IntStream.range(0, catalog.size())
            .filter(store -> catalog.shape(store).role() == Catalog.Role.PROJECTION)
            .filter(store -> plan.antiJoin(store).isEmpty())
            .mapToObj(store -> catalog.shape(store).relation())
            .toList());
  }

  @Test
  void antiJoinsFollowInsertionsAndDeletions() {
    TwinNode node = new TwinNode(NEGATIONS, StepSettings.STANDARD.limits());

    assertEquals(4, node.ask("ask", 1, "a").size());
    node.ask("put", 2, "a", false);
    assertEquals(2, node.ask("ask", 3, "a").size());
    node.ask("put", 4, "a", true);
    assertEquals(1, node.ask("ask", 5, "a").size());
    node.ask("drop", 6, "a");
    assertEquals(
        4,
        node.step(List.of(TwinNode.request("ask", 7, "a"), TwinNode.request("put", 8, "a", false)))
            .size());
  }

  /** Duplicates of {@code any} would otherwise multiply the rows of {@code item}. */
  @Test
  void literalsThatBindNothingMatchOnce() {
    String program =
        """
        program once;
        request add(id: int);
        request list(id: int) -> listed;
        reply listed(id: int, item: int);
        component store {
          table item(client: client, n: int);
          item(c, id) :- add(c, id).
          any(c) :- list(c, _), item(c, _).
          opens() :- add(_, _).
          listed@c(0, n) :~ any(c), item(c, n), opens().
        }
        """;
    TwinNode node = new TwinNode(program, StepSettings.STANDARD.limits());
    List<Fact> arrivals = new ArrayList<>(List.of(TwinNode.request("list", 0)));
    IntStream.range(0, 50).forEach(id -> arrivals.add(TwinNode.request("add", id)));

    assertEquals(50, node.step(arrivals).size());
    // The arrivals, the items, one row each of "any" and "opens", and the replies.
    assertEquals(51 + 50 + 2 + 50, node.compiled().step(arrivals, StepBatch.EMPTY).rows());
  }

  private static StepRules rules(String program, String component) {
    Placement placement = TwinNode.placement(program);
    PhysicalNode node =
        placement.nodes().stream()
            .filter(each -> each.component().equals(component))
            .findFirst()
            .orElseThrow();
    return StepRules.of(placement, node, StepSettings.STANDARD);
  }

  @Test
  void aGuardIsTestedBeforeARangeIsEnumerated() {
    String program =
        """
        program guarded;
        request list(id: int, from: int) -> listed;
        reply listed(id: int, item: int);
        component store {
          table end(n: int) init (2000) keep max(n);
          listed@c(id, i) :~ list(c, id, p), end(e), e > p + 1000, i in p..p + 999.
        }
        """;
    TwinNode node = new TwinNode(program, StepSettings.STANDARD.limits());

    assertEquals(1_000, node.ask("list", 1, 0).size());
    List<Fact> beyondTheEnd = List.of(TwinNode.request("list", 2, 1_500));
    assertEquals(1, node.compiled().step(beyondTheEnd, StepBatch.EMPTY).rows());
  }

  /** The row is derived again after its deletion, and then outlives that derivation. */
  @Test
  void aDeletedRowThatIsStillDerivedIsRetainedAgain() {
    String program =
        """
        program again;
        request pin(id: int);
        request unpin(id: int);
        request drop(id: int);
        request get(id: int) -> found;
        reply found(id: int);
        component store {
          table pinned(k: int) until unpin(_, k);
          table item(k: int) until drop(_, k);
          pinned(k) :- pin(_, k).
          item(k) :- pinned(k).
          found@c(k) :~ get(c, k), item(k).
        }
        """;
    TwinNode node = new TwinNode(program, StepSettings.STANDARD.limits());

    node.step(List.of(TwinNode.request("pin", 1), TwinNode.request("drop", 1)));
    node.ask("unpin", 1);
    assertEquals(List.of("found(1)"), node.ask("get", 1));
    node.ask("drop", 1);
    assertEquals(List.of(), node.ask("get", 1));
  }
}
