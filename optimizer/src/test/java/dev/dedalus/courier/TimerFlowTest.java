package dev.dedalus.courier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.testing.Tested;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Timers that fail, catch up or lack room, with the real library and a real courier. */
@Tag("tier-2")
class TimerFlowTest {
  private static final long RETRY = -5;
  private static final long DROP = -6;
  private static final long NO_SPACE = 0;
  private static final long AMPLE = 1L << 30;

  private static final CheckedProgram PROGRAM =
      Tested.program(
          """
          program timers;
          request plan(key: int, what: string, count: int in 1..999, due: int) sharded by key -> done;
          request cancel(key: int) sharded by key -> done, otherwise unknown;
          request fund(key: int) sharded by key -> done;
          reply done(); reply unknown();
          channel note(key: int) sharded by key;
          service server survives 1 {
            table jobs(key: int, what: string, n: int, due: int) key (key, n) fires at due sharded by key;
            table funds(key: int) sharded by key;
            table made(key: int, n: int) sharded by key;
            table best(key: int, text: string) key (key) keep max(text) sharded by key;
            jobs{key, what, n, due} :+ plan{key, what, count, due}, n in 1..count.
            delete jobs{key} :+ cancel{key}.
            done{} :~ cancel{key}, jobs{key}.
            funds{key} :+ fund{key}.
            best{key, text: "zz"} :+ fund{key}.
            done{} :~ plan{}. done{} :~ fund{}.
            reject("invalid", "no funds") :~ fired jobs{key, what: "charge"}, !funds{key}.
            made{key, n} :+ fired jobs{key, what: "charge", n}.
            jobs{key, what: "repeat", n, due: due + 60000} :+ fired jobs{key, what: "repeat", n, due}.
            made{key, n: 1000 * n + i} :+ fired jobs{key, what: "grow", n}, i in 1..3.
            made{key, n: i} :+ fired jobs{key, what: "huge"}, i in 1..500.
            best{key, text: "aa"} :+ fired jobs{key, what: "bid"}.
            jobs{key, what: "", n, due: 4000000000000000} :+ fired jobs{key, what: "bid", n}.
            note{key} :~ fired jobs{key, what: "send"}.
            made{key, n: 0} :+ note{key}.
          }
          """);

  private final CourierCluster cluster =
      new CourierCluster(new StepFunctionCache(Placement.asWritten(PROGRAM)), 1, 1);

  private void plan(int key, String what, int count, long due) {
    assertEquals("done", cluster.await(cluster.call("plan", key, what, count, due)).relation());
  }

  private void await(String what, BooleanSupplier condition) {
    for (int tick = 0; !condition.getAsBoolean(); tick++) {
      assertTrue(tick < 100, what);
      cluster.tick(100, () -> {});
    }
  }

  private long rows(String table, int key) {
    return cluster.rows(0, table).stream().filter(row -> row.get(0).equals(Value.of(key))).count();
  }

  private List<Row> letters() {
    return cluster.rows(0, RouterProtocol.LETTERS + "jobs");
  }

  private Courier courier() {
    return cluster.courierList().getFirst();
  }

  private Handler jobs() {
    return courier().contract().handlers().values().stream()
        .filter(Handler::isTimer)
        .findFirst()
        .orElseThrow();
  }

  private void review(long kind) {
    Value numbers = new Value.SetValue(letters().stream().map(row -> row.get(5)).toList());
    cluster.notices.clear();
    cluster.send(
        9,
        0,
        ServerLinks.ALL,
        RouterProtocol.name(ToServer.Review.class),
        List.of(Value.of(kind), numbers, Value.of(4_096), Value.of(true)));
    await("the reply to a review", () -> !cluster.notices.isEmpty());
  }

  private void fail(int key) {
    plan(key, "charge", 1, 0);
    await("a dead letter", () -> letters().size() == 1);
  }

  @Test
  void aFailedTimerKeepsItsRowUntilARetryFiresIt() {
    fail(1);
    await("no overdue timer", () -> courier().status(0).deadLetters() == 1);
    assertEquals(0, courier().status(0).timerDelayMillis());
    review(RETRY);
    assertEquals(List.of(1L, 1), List.of(rows("jobs", 1), letters().size()));
    cluster.await(cluster.call("fund", 1));
    review(RETRY);
    assertEquals(List.of(0L, 1L, 0), List.of(rows("jobs", 1), rows("made", 1), letters().size()));
  }

  @Test
  void aDeadLetterEndsWithItsRowAndTheOtherWayRound() {
    fail(1);
    assertEquals("done", cluster.await(cluster.call("cancel", 1)).relation());
    assertEquals(List.of(), letters());

    fail(2);
    plan(2, "charge", 1, Long.MAX_VALUE);
    assertEquals(List.of(1L, 0), List.of(rows("jobs", 2), letters().size()));

    fail(3);
    review(DROP);
    assertEquals(List.of(0L, 0), List.of(rows("jobs", 3), letters().size()));
  }

  @Test
  void aSnapshotKeepsATimerSuspended() {
    fail(1);
    cluster.replaceFollower();
    await("the snapshot", cluster::isSettled);
    assertEquals(1, cluster.agreedRows(RouterProtocol.LETTERS + "jobs").size());
    assertEquals(1, cluster.agreedRows("jobs").size());
    assertEquals(List.of(), cluster.agreedRows("raft::scheduled"));
  }

  /** There are more jobs than a round has firings. */
  @Test
  void jobsThatCatchUpStarveNoOtherKey() {
    plan(1, "repeat", 70, 0);
    plan(2, "grow", 1, cluster.wallMillis() + 200);
    await("the other timer", () -> rows("made", 2) == 3);
    assertEquals(70, rows("jobs", 1));
  }

  @Test
  void withoutSpaceOnlyTimersWithoutGrowthFire() {
    cluster.spaceBytes = NO_SPACE;
    cluster.await(cluster.call("fund", 4));
    plan(1, "grow", 40, 0);
    plan(2, "send", 1, 1);
    plan(3, "charge", 1, 2);
    plan(4, "bid", 1, 3);
    plan(5, "nothing", 1, 4);
    await("the held timers", () -> courier().parked(jobs()) == 42 && rows("jobs", 5) == 0);
    assertEquals(List.of(), cluster.rows(0, "made"));
    assertEquals(List.of(), letters());
    assertFalse(cluster.rows(0, "jobs").toString().contains("bid"));
    assertTrue(courier().status(0).timerDelayMillis() > 0);

    assertEquals("done", cluster.await(cluster.call("cancel", 2)).relation());
    await("the cancelled timer", () -> courier().parked(jobs()) == 41);
    cluster.spaceBytes = AMPLE;
    await("the firings", () -> rows("made", 1) == 120 && letters().size() == 1);
    await("no held timer", () -> courier().parked(jobs()) == 0);
  }

  @Test
  void aStallIsNamedAlthoughOtherHeldTimersOfItsTableFire() {
    cluster.spaceBytes = NO_SPACE;
    plan(1, "huge", 1, 0);
    for (int key = 2; !courier().isStalled(jobs()); key++) {
      assertTrue(cluster.nowMillis() < 2 * Stalls.STALL_MILLIS, "the stall is not named");
      int other = key;
      cluster.spaceBytes = NO_SPACE;
      cluster.tick(5_000, () -> {});
      plan(other, "grow", 1, 1);
      await("a held timer", () -> courier().parked(jobs()) == 2);
      cluster.spaceBytes = 150_000;
      await("the smaller timer", () -> rows("made", other) == 3);
    }
    assertEquals(0, rows("made", 1));
  }

  @Test
  void aTimerThatIsTooLargeStallsAloneUntilThereIsMemory() {
    cluster.spaceBytes = 150_000;
    plan(1, "huge", 1, 0);
    plan(2, "send", 1, 1);
    await("the other timer", () -> rows("made", 2) == 1);
    assertFalse(courier().isStalled(jobs()));
    for (long millis = 0; millis <= Stalls.STALL_MILLIS + 2_000; millis += 2_000) {
      cluster.tick(2_000, () -> {});
    }
    assertTrue(courier().isStalled(jobs()));
    assertEquals(0, rows("made", 1));
    cluster.spaceBytes = AMPLE;
    await("the firing", () -> rows("made", 1) == 500 && !courier().isStalled(jobs()));
  }
}
