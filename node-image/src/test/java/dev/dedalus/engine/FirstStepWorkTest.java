package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The work of a node's first step does not grow with the rows that it has recovered. */
class FirstStepWorkTest {
  private static final String RAFT = " raft::log raft::replies raft::session";
  private static final String SERVICE = RAFT + " raft::unkeyed_replies";
  private static final String PAXOS = " paxos::log paxos::answered paxos::session paxos::outcome";

  /** Rows with lower numbers could lie before the initial position of a log. */
  private static final int FIRST = 10;

  private static final int FEW = 50;
  private static final int MANY = 500;

  /** The rows that wait for the first step, and its derivations, ticks and logged bytes. */
  private record Work(long pending, long derived, long ticks, int loggedBytes) {}

  @ParameterizedTest
  @CsvSource({
    "raft, server, data" + RAFT,
    "store, server, data counters" + SERVICE,
    "queue, server, jobs state" + SERVICE,
    "kv, replica, data" + PAXOS,
    "kv, acceptor, paxos::accepted",
    "log, replica, entries" + PAXOS,
    "lock, replica, locks" + PAXOS,
    "sharded-lock, replica, leases" + PAXOS,
    "chain, replica, data written known digests lows",
    "quorum-write, replica, entries",
    "twopc, coordinator, answered digests lows",
    "twopc, participant, balances"
  })
  @Tag("tier-2")
  void libraryPrograms(String program, String component, String relations) throws Exception {
    Placement placement = TwinNode.placement(ProgramLibrary.text(program).orElseThrow());
    assertEquals(
        work(placement, component, relations, FEW), work(placement, component, relations, MANY));
  }

  @Test
  @Tag("tier-2")
  void theTimersOfAService() throws Exception {
    Placement placement =
        TwinNode.placement(
            """
            program reminders;
            request remind(key: int, due: int) -> done;
            reply done();
            service server {
              table alarms(key: int, due: int) key (key) fires at due;
              table rung(key: int);
              alarms{key, due} :+ remind{key, due}.
              rung{key} :+ fired alarms{key}.
              done{} :~ remind{}.
            }
            """);
    assertEquals(
        work(placement, "server", "alarms", FEW), work(placement, "server", "alarms", MANY));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "total(count(k), sum(v; k), min(v)) :- item(k, v).",
        "large(k) :- item(k, v), limit(m), v > m, !item(v + 1, k).",
        "scaled(k, v * m) :- item(k, v), limit(m).",
        "forget item(k, _) :- limit(m), k < m.",
        "fresh(k) :- new item(k, _).",
        "timer old(k) 1s after item(k, _);"
      })
  void preloadedRules(String rule) throws Exception {
    Placement placement = shelf(rule);
    assertEquals(work(placement, "shelf", "item", FEW), work(placement, "shelf", "item", MANY));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pair(k, w) :- item(k, v), item(v, w).",
        "part(k, i) :- item(k, _), i in 0..1.",
        "rank(k, index()) :- item(k, _).",
        "chain(k) :- item(k, _). chain(v) :- chain(k), item(k, v).",
        "table copy(k: int); copy(k) :- item(k, _)."
      })
  void rulesThatWaitForTheFirstStep(String rule) throws Exception {
    Work work = work(shelf(rule), "shelf", "item", MANY);
    assertTrue(work.pending() + work.derived() >= MANY, work::toString);
  }

  @Test
  void deletedRowsAreFreedWhileTheLogIsRead() throws Exception {
    Placement placement = shelf("");
    PhysicalNode place = placement.nodes().getFirst();
    CompiledNode node = CompiledNode.of(placement, place, StepSettings.STANDARD);
    SyntheticRows rows = new SyntheticRows(WalSchema.of(placement, place, ""), Set.of("item"));
    DurableRowSink sink = node.keep(rows.schema().relations(), 0, new ChangeBuffer());
    for (int n = 0; n < 50_000; n += 100) {
      rows.handOut(n, n + 100, true, sink);
      rows.handOut(n, n + 100, false, sink);
      assertTrue(node.stateBytes() < 512 * 1024, node.stateBytes() + " bytes");
    }
  }

  @Test
  void aDeltaRetractsWhatTheBulkCopyAllowedToForget() throws Exception {
    Placement placement = shelf("forget item(k, _) :- limit(m), k < m.");
    PhysicalNode place = placement.nodes().getFirst();
    CompiledNode node = CompiledNode.of(placement, place, StepSettings.STANDARD);
    WalSchema schema = WalSchema.of(placement, place, "");
    SyntheticRows limits = new SyntheticRows(schema, Set.of("limit"));
    DurableRowSink sink = node.keep(schema.relations(), 0, new ChangeBuffer());
    new SyntheticRows(schema, Set.of("item")).handOut(0, 10, true, sink);
    limits.handOut(8, 9, true, sink);
    sink.endBatch();
    limits.handOut(3, 4, true, sink);
    limits.handOut(8, 9, false, sink);
    sink.endBatch();
    var _ = node.step(List.of(), StepBatch.EMPTY);
    assertEquals(7, node.contents().carriedCount("item"));
  }

  private static Placement shelf(String rule) {
    return TwinNode.placement(
        """
        program shelf;
        request put(k: int, v: int);
        component shelf {
          table item(k: int, v: int);
          table limit(m: int) init (1) keep max(m);
          item(k, v) :- put(_, k, v).
          limit(v) :- put(_, 0, v).
          %s
        }
        """
            .formatted(rule));
  }

  /** Loads a bulk copy and a delta that replaces half of it, and runs the first step. */
  private static Work work(Placement placement, String component, String relations, int count)
      throws MalformedFrameException {
    PhysicalNode place =
        placement.nodes().stream()
            .filter(each -> each.component().equals(component))
            .findFirst()
            .orElseThrow();
    WalSchema schema = WalSchema.of(placement, place, "");
    SyntheticRows rows = new SyntheticRows(schema, Set.of(relations.split(" ", -1)));
    CompiledNode node = CompiledNode.of(placement, place, StepSettings.STANDARD);
    var _ = node.time();
    ChangeBuffer logged = new ChangeBuffer();
    DurableRowSink sink = node.keep(schema.relations(), 0, logged);
    schema.begin(sink);
    rows.handOut(FIRST, FIRST + count, true, sink);
    sink.endBatch();
    rows.handOut(FIRST + count, FIRST + count + count / 2, true, sink);
    rows.handOut(FIRST, FIRST + count / 2, false, sink);
    sink.endBatch();
    long pending = node.pendingRows();
    CompiledNode.Result first = node.step(List.of(), StepBatch.EMPTY);
    for (String relation : rows.relations()) {
      assertTrue(node.contents().carriedCount(relation) >= count, relation);
    }
    return new Work(pending, first.rows(), first.ticks(), logged.size());
  }
}
