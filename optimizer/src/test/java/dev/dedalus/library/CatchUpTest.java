package dev.dedalus.library;

import static dev.dedalus.library.RaftCluster.server;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.RetryingClient;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A slow follower of {@code lib/raft} installs a snapshot while clients write without a pause. */
@Tag("slow-simulation")
class CatchUpTest {

  private static final int KEYS = 60;
  private static final int CLIENTS = 24;
  private static final int TURNS_MAX = 150;
  private static final int TURNS_PER_PERIOD = 4;
  private static final long FOREVER_MILLIS = 1_000_000_000;

  private static final String SERVICE =
      """
      program ranges(f: int);
      request fill(id: int, first: int, last: int, value: string, millis: int) -> done;
      request drop(id: int, first: int, last: int) -> done;
      reply done(id: int);
      service server survives f {
        table data(key: int, value: string, end: int) key (key) expires at end;
        data(k, v, t + d)    :+ fill(_, _, a, b, v, d), now(t), k in a..b.
        delete data(k, _, _) :+ drop(_, _, a, b), k in a..b.
        done@c(id)           :~ fill(c, id, _, _, _, _).
        done@c(id)           :~ drop(c, id, _, _).
      }
      """;

  enum Writes {
    LARGE_ROWS,
    SMALL_ROWS,
    DELETIONS,
    MANY_ROWS,
    MANY_DELETIONS,
    EXPIRING_ROWS
  }

  @ParameterizedTest
  @EnumSource
  void aFollowerBecomesReadyAndStaysReady(Writes writes) {
    Run run = new Run(writes, 1);
    assertTrue(run.catchesUp());
    int answered = run.answered;
    for (int turn = 0; turn < 30; turn++) {
      run.turn();
      assertTrue(run.group.network().isReady(), "turn " + turn);
    }
    assertTrue(run.answered > answered + 10);
    assertEquals(List.of(), run.group.sent("raft::start_over"));
    run.group.rounds(8);
    run.group.assertAgreement();
    assertTrue(run.group.retained(run.leader, "raft::recording").isEmpty());
  }

  @Test
  void twoFollowersCatchUpTogether() {
    Run run = new Run(Writes.DELETIONS, 2);
    assertTrue(run.catchesUp());
    run.group.rounds(8);
    run.group.assertAgreement();
  }

  @ParameterizedTest
  @EnumSource(names = {"SMALL_ROWS", "MANY_DELETIONS"})
  void aFollowerThatHearsNothingStopsDelayingTheWriters(Writes writes) {
    for (String phase : List.of("raft::apply_credit", "raft::learner_match")) {
      Run run = new Run(writes, 1);
      while (run.group.retained(run.leader, phase).isEmpty()) {
        run.turn();
        assertTrue(run.turns < TURNS_MAX, phase);
      }
      run.group.network().lose(run.leader, run.slow.getFirst());
      for (int turn = 0; turn < 8 * TURNS_PER_PERIOD; turn++) {
        run.turn();
        assertTrue(turn < 5 * TURNS_PER_PERIOD || run.waiting.isEmpty(), phase + " " + turn);
      }
      run.group.network().heal(run.leader, run.slow.getFirst());
      run.group.rounds(4);
      run.group.assertAgreement();
    }
  }

  @Test
  void fourChunksAreInFlight() {
    Run run = new Run(Writes.SMALL_ROWS, 1);
    while (run.group.sent("raft::chunk").isEmpty() && run.turns < TURNS_MAX) {
      run.turn();
    }
    assertEquals(4, run.group.sent("raft::chunk").size());
  }

  /** In each turn, the idle clients send a request, and the slow servers get one round trip. */
  private static final class Run {
    final RaftCluster group;
    final NodeValue leader;
    final List<NodeValue> slow;
    final List<RetryingClient> waiting = new ArrayList<>();
    final Writes writes;
    int turns;
    int answered;

    Run(Writes writes, int f) {
      this.writes = writes;
      group =
          new RaftCluster(
              RaftVariant.placement(
                  SERVICE,
                  Map.of("f", f),
                  RaftVariant.LASTING_REPLIES,
                  RaftVariant.SMALL_LIMITS,
                  Map.of("erased_bytes = " + (4 << 20), "erased_bytes = 2500")),
              1);
      leader = server(group.leader());
      slow = group.nodes("server").stream().filter(node -> !node.equals(leader)).limit(f).toList();
      slow.forEach(group.network()::crash);
      group.call("fill", 0, KEYS - 1, "old", FOREVER_MILLIS);
      for (int i = 0; i < TURNS_PER_PERIOD; i++) {
        turn();
      }
      slow.forEach(group.network()::start);
    }

    boolean catchesUp() {
      while (!group.network().isReady() && turns < TURNS_MAX) {
        turn();
      }
      return group.network().isReady();
    }

    void turn() {
      int clients = writes.compareTo(Writes.MANY_ROWS) < 0 ? CLIENTS : 2;
      while (waiting.size() < clients) {
        waiting.add(submit(answered + waiting.size()));
      }
      group.clocks().advance(1);
      if (++turns % TURNS_PER_PERIOD == 0) {
        group.network().armTimers(1);
      }
      for (boolean slowOnesRest : List.of(true, false)) {
        for (NodeValue node : group.nodes("server")) {
          group.network().freeze(node, slow.contains(node) == slowOnesRest);
        }
        group.network().runInTurns(() -> {});
      }
      group.nodes("server").forEach(node -> group.network().freeze(node, false));
      waiting.removeIf(client -> !client.replies().isEmpty());
      answered += clients - waiting.size();
    }

    private RetryingClient submit(int n) {
      int key = n % KEYS;
      return switch (writes) {
        case LARGE_ROWS -> fill(key, key, "v".repeat(300) + n, FOREVER_MILLIS);
        case SMALL_ROWS -> fill(key, key, "v" + n, FOREVER_MILLIS);
        case DELETIONS -> n % 7 < 3 ? drop(key, key) : fill(key, key, "v" + n, FOREVER_MILLIS);
        case MANY_ROWS -> fill(0, KEYS - 1, "v" + n, FOREVER_MILLIS);
        case MANY_DELETIONS -> n % 2 == 0 ? drop(0, 29) : fill(0, 29, "v" + n, FOREVER_MILLIS);
        case EXPIRING_ROWS -> fill(0, 29, "v" + n, 1);
      };
    }

    private RetryingClient fill(int first, int last, String value, long millis) {
      return group.submitOnce(leader.ordinal(), "fill", first, last, value, millis);
    }

    private RetryingClient drop(int first, int last) {
      return group.submitOnce(leader.ordinal(), "drop", first, last);
    }
  }
}
