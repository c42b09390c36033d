package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Shard;
import dev.dedalus.router.pacing.Origin;
import dev.dedalus.value.Value.IntValue;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class RequestPacingTest {
  private static final int MB = 1_000_000;

  private final PacedService service = new PacedService(1, 1);
  private final ShardedTracker router = service.router;
  private final List<ShardedTracker.Sent> sent = service.sent;

  @Test
  void largeRequestsWaitOrAreRejectedWhileSmallOnesPass() {
    service.submit(55, "put", 1, MB);
    assertEquals(9, sent.size());
    assertEquals(7, service.ended("BUSY"));
    service.submit(1, "put", 2, 10);
    assertEquals(2, PacedService.key(sent.getLast()));
    while (!sent.isEmpty()) {
      assertTrue(sent.size() <= 10);
      service.done(sent.removeFirst());
    }
    assertEquals(49, service.ended("done"));
    assertMemoryIsFree();
  }

  @Test
  void routersDivideTheWindowAndAStalledShardLeavesHalf() {
    PacedService sharded = new PacedService(2, 2);
    for (int shard = 0; shard < 2; shard++) {
      sharded.submit(5, "put", ((IntValue) ShardedSample.keyOf(new Shard(shard, 2))).value(), MB);
    }
    assertEquals(
        List.of(0, 0, 0, 1), sharded.sent.stream().map(ShardedTracker.Sent::shard).toList());
  }

  /** The node answers the newest request first, so the oldest holds down the session's low. */
  @Test
  void theAnswersThatANodeMustRetainStayWithinTheWindow() {
    service.submit(128, "get", 1, 0);
    TreeSet<Long> stored = new TreeSet<>();
    while (!sent.isEmpty()) {
      ShardedTracker.Sent next = sent.removeLast();
      assertTrue(PacedService.low(next) <= next.id());
      stored.headSet(PacedService.low(next)).clear();
      stored.add(next.id());
      assertTrue(stored.size() <= 26, stored::toString);
      service.found(next, MB / 2);
    }
    assertEquals(128, service.ended("found"));
  }

  @Test
  void smallRepliesOpenTheWindowUntilItIsUnused() {
    service.submit(2_000, "get", 1, 0);
    List<Integer> rounds = new ArrayList<>();
    while (!sent.isEmpty()) {
      rounds.add(answerRound(10));
    }
    assertEquals(List.of(8, 32, 128, 512, 1_320), rounds);
    service.submit(4_000, "get", 1, 0);
    assertEquals(4_000, answerRound(10));
    router.advance(2_000);
    service.submit(2_000, "get", 1, 0);
    assertEquals(8, sent.size());
  }

  private int answerRound(int bytes) {
    List<ShardedTracker.Sent> round = List.copyOf(sent);
    sent.clear();
    round.forEach(get -> service.found(get, bytes));
    return round.size();
  }

  @Test
  void slowReadersHoldUpOnlyLargeRepliesAndOnlyBriefly() {
    service.submit(2, "get", 2, 0);
    answerRound(MB);
    service.submit(100, "get", 1, 0);
    AtomicBoolean evicted = new AtomicBoolean();
    router.tracker.memory().unread().holder(() -> evicted.set(true)).hold(30L * MB);
    answerRound(MB);
    service.submit(1, "get", 2, 0);
    service.submit(1, "get", 3, 0);
    assertEquals(List.of(3L), sent.stream().map(PacedService::key).toList());
    answerRound(10);
    router.advance(1_950);
    assertFalse(evicted.get());
    router.advance(50);
    assertTrue(evicted.get());
    assertTrue(sent.stream().anyMatch(get -> PacedService.key(get) == 2), "the latest client");
  }

  @Test
  void onlyRequestsThatWereSentHaveAnUnknownOutcome() {
    service.submit(20, "put", 1, MB);
    router.advance(10_000);
    assertEquals(9, sent.stream().map(ShardedTracker.Sent::id).distinct().count());
    assertEquals(List.of(9L, 11L), List.of(service.ended("TIME_OUT"), service.ended("BUSY")));
    assertMemoryIsFree();
  }

  @Test
  void aRequestIsNotSentJustBeforeItsTimeout() {
    service.submit(10, "put", 1, MB);
    router.advance(9_000);
    service.done(sent.getFirst());
    router.advance(50);
    assertEquals(List.of("1 done", "10 BUSY"), router.ended);
  }

  @Test
  void shortTimeoutsDoNotBypassTheWindow() {
    for (int i = 0; i < 18; i++) {
      service.submit("put", 1, MB, 1, new Origin(null), router.requester);
      router.advance(50);
    }
    assertEquals(9, sent.size());
  }

  @Test
  void retriesOfALargeRequestAreLimited() {
    for (int i = 0; i < 20; i++) {
      router.tracker.submit(
          router.session(),
          router.entry("put"),
          new Submission(2, 2, service.fields(1, MB), 10_000, router.requester));
    }
    assertEquals(6, sent.size());
    service.done(sent.getFirst());
    assertEquals(20, service.ended("done"));
    assertMemoryIsFree();
  }

  @Test
  void aProgramThatWithholdsRepliesStillGetsAllRequests() {
    service.submit(150, "put", 1, 0);
    router.advance(5_000);
    assertEquals(150, sent.stream().map(ShardedTracker.Sent::id).distinct().count());
  }

  @Test
  void theLargeValuesOfAPlainStoreAreReadWithinTheWindow() {
    PacedService plain = PacedService.ofPlainStore();
    plain.submit(100, "get", 1, 0);
    while (!plain.sent.isEmpty()) {
      assertTrue(plain.sent.size() <= 16, plain.sent.size() + " in flight");
      plain.found(plain.sent.removeFirst(), MB);
    }
    assertEquals(100, plain.ended("found"));
  }

  @Test
  void aPlainProgramThatWithholdsRepliesIsDelayedOnlyOnce() {
    PacedService plain = PacedService.ofPlainStore();
    plain.submit(1_000, "get", 1, 0);
    plain.router.advance(2_250);
    assertEquals(1_000, plain.sent.stream().map(ShardedTracker.Sent::id).distinct().count());
    plain.router.advance(20_000);
    plain.sent.clear();
    plain.submit(1_000, "get", 1, 0);
    assertEquals(1_000, plain.sent.size());
  }

  @Test
  void aLargeValueAfterAnOutageLimitsReadsAgain() {
    PacedService plain = PacedService.ofPlainStore();
    plain.submit(1, "get", 1, 0);
    plain.router.advance(20_000);
    plain.submit(1, "put", 1, MB);
    plain.sent.clear();
    plain.submit(1_000, "get", 1, 0);
    assertEquals(8, plain.sent.size());
  }

  @Test
  void aNewClientDoesNotWaitForAWholeBacklog() {
    for (int key = 1; key <= 200; key++) {
      service.submit(1, "get", key, 0);
    }
    answerRound(MB);
    router.advance(1_000);
    service.submit(1, "get", 0, 0);
    answerRound(MB);
    assertTrue(sent.stream().anyMatch(get -> PacedService.key(get) == 0));
  }

  @Test
  void aStallOfTheRouterDoesNotOpenTheWindow() {
    PacedService plain = PacedService.ofPlainStore();
    plain.submit(1_000, "get", 1, 0);
    plain.router.tracker.advance(3_000);
    assertEquals(8, plain.sent.stream().map(ShardedTracker.Sent::id).distinct().count());
  }

  @Test
  void aCutoverHoldsWaitingRequestsWithinTheSameMemory() {
    service.submit(20, "put", 1, MB);
    router.tracker.cutover().hold();
    while (!sent.isEmpty()) {
      service.done(sent.removeFirst());
    }
    assertEquals(9, service.ended("done"));
    service.submit(40, "put", 1, MB);
    assertEquals(3, service.ended("BUSY"));
    router.tracker.cutover().resume();
    assertEquals(9, sent.size());
    long low = 0;
    while (!sent.isEmpty()) {
      low = Math.max(low, PacedService.low(sent.getLast()));
      assertTrue(sent.getFirst().id() >= low);
      service.done(sent.removeFirst());
    }
    assertEquals(57, service.ended("done"));
    assertMemoryIsFree();
  }

  @Test
  void forwardedRequestsCountToo() {
    RequestForwarder forwarder =
        new RequestForwarder(
            0, router.tracker, router.replies, new FakeRouterLinks(), RouterLimits.standard());
    for (int id = 1; id <= 50; id++) {
      forwarder.submit(
          1,
          ShardedTracker.CLIENT,
          router.entry("put"),
          new Submission(id, 1, service.fields(1, MB), 10_000, router.requester));
    }
    assertEquals(2, service.ended("BUSY"));
    forwarder.giveUp();
    assertMemoryIsFree();
  }

  private void assertMemoryIsFree() {
    router.advance(50);
    router.tracker.memory().usage().forEach(use -> assertEquals(0, use.bytes().get(), use.pool()));
    assertEquals(0, router.tracker.counters().waiting.get());
  }
}
