package dev.dedalus.courier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.semantics.contract.ToRouter.Notification;
import dev.dedalus.semantics.contract.ToRouter.TopicEvent;
import dev.dedalus.testing.Tested;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WaitSchedulerTest {
  private static final ServiceContract CONTRACT =
      ServiceContract.of(
          Tested.program(
              """
              program p;
              request take(k: int) -> got, otherwise none waits;
              request peek(k: int) -> got, otherwise none waits;
              reply got(); reply none();
              service s {
                table t(k: int) init (0);
                got{} :~ take{k}, t{k}. delete t{k} :+ take{k}.
                got{} :~ peek{k}, t{k}.
              }
              """));

  private final Deque<WaitScheduler<Integer>.Attempt> attempts = new ArrayDeque<>();
  private long now;
  private long issue;
  private final WaitScheduler<Integer> scheduler =
      new WaitScheduler<>(CONTRACT, 1, (_, _, _, _) -> {}, () -> now, attempts::add);

  @BeforeEach
  void subscribe() {
    publish(0, -1);
  }

  private static Fact request(String name, int key) {
    return new Fact(name, Row.of(Value.of(key)));
  }

  private void park(int count, IntFunction<Fact> request) {
    for (int waiter = 0; waiter < count; waiter++) {
      scheduler.add(waiter, request.apply(waiter), 0, 30_000);
      attempts.remove().mustWait();
    }
  }

  private void publish(long topic, long time) {
    scheduler.received(
        0, new Notification(1, 0, issue, ++issue, 0, List.of(new TopicEvent(0, topic, time))));
  }

  private void write(int key) {
    publish(CONTRACT.topicsOf(request("take", key)).getLast(), -1);
  }

  private String tried() {
    scheduler.advance();
    return attempts.stream()
        .map(attempt -> attempt.waiters().toString())
        .collect(Collectors.joining());
  }

  @Test
  void commandsAreTriedOldestFirstUntilOneMustWait() {
    park(1_000, _ -> request("take", 1));
    write(2);
    assertEquals("", tried());
    write(1);
    assertEquals("[0]", tried());
    assertEquals(List.of(0), attempts.remove().finished());
    assertEquals("[1]", tried());
    attempts.remove().mustWait();
    assertEquals("", tried());
  }

  @Test
  void equalReadsShareAnAttemptThatALaterOneDoesNotJoin() {
    park(3, _ -> request("peek", 1));
    scheduler.remove(1);
    write(1);
    assertEquals("[0, 2]", tried());
    scheduler.add(3, request("peek", 1), 0, 1_000);
    assertEquals("[0, 2][3]", tried());
  }

  @Test
  void aChangeDuringAnAttemptIsNotLost() {
    scheduler.add(0, request("take", 1), 0, 1_000);
    write(1);
    attempts.remove().mustWait();
    assertEquals("[0]", tried());
  }

  @Test
  void theFutileAttemptOfAnotherRouterCountsUntilItsAlarm() {
    park(1, _ -> request("take", 1));
    write(1);
    publish(CONTRACT.topicsOf(request("take", 1)).getFirst(), 500);
    now = 499;
    assertEquals("", tried());
    now = 501;
    assertEquals("[0]", tried());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aGapOrTheDeadlineTriesAllWaitersButOnlySomeAtATime(boolean isDeadline) {
    park(5_000, key -> request("take", key));
    now = isDeadline ? 30_000 : 29_999;
    issue += isDeadline ? 0 : 1;
    write(-1);
    Set<Integer> served = new HashSet<>();
    for (scheduler.advance(); !attempts.isEmpty(); scheduler.dispatch()) {
      assertTrue(attempts.size() <= WaitScheduler.ATTEMPTS_MAX);
      assertEquals(isDeadline, attempts.element().isLast());
      served.addAll(attempts.remove().finished());
    }
    assertEquals(5_000, served.size());
  }

  @Test
  void aWokenWaiterIsTriedOnceOutOfTurnEvenIfItsAttemptIsInFlight() {
    park(3, _ -> request("take", 1));
    scheduler.wake(2);
    assertEquals("[2]", tried());
    scheduler.wake(2);
    attempts.remove().mustWait();
    assertEquals("[2]", tried());
    attempts.remove().mustWait();
    assertEquals("", tried());
  }
}
