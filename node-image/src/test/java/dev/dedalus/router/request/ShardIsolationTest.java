package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.placement.Placement;
import dev.dedalus.quota.RouterCredit;
import dev.dedalus.transport.QuotaQuery;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A shard that answers nothing uses up none of the router's limits for the other shards. */
class ShardIsolationTest {
  private static final Placement PLACEMENT = ShardedSample.placement("int", 8, 4);
  private static final RouterLimits SMALL = RouterLimits.standard().withWindow(3);
  private static final int LARGE = 100_000;

  /** A little more than the cost of one large request. */
  private static final long ONE = RouterCredit.cost(LARGE + 100);

  private static ShardedTracker withGrants(long bytes) {
    ShardedTracker router =
        new ShardedTracker(PLACEMENT, RouterLimits.standard(), QuotaQuery.Outcome.SENT);
    PLACEMENT.nodes().forEach(node -> router.grant(node.name(), bytes, ""));
    return router;
  }

  @Test
  void allShardsTogetherHaveAtMostSixteenWindows() {
    RouterLimits limits = RouterLimits.standard();
    assertEquals(
        List.of(4096, 4096, 4096, 2048, 1024),
        Stream.of(1, 2, 16, 32, 64).map(limits::windowPerShard).toList());
    assertEquals(1, limits.withWindow(1).windowPerShard(64));
  }

  @Test
  void fullWindowRejectsOnlyItsShard() {
    ShardedTracker router = new ShardedTracker(PLACEMENT, SMALL);
    for (int id = 1; id <= 4; id++) {
      router.put(id, 0);
    }
    router.put(5, 1);
    router.stored(5, 1);
    router.stored(1, 0);
    router.put(6, 0);
    router.advance(TimerWheel.TICK_MILLIS);
    assertEquals(List.of("4 BUSY", "5 stored", "1 stored"), router.ended);
    assertEquals(3, router.tracker.counters().shards.get(0).unanswered.get());
    assertEquals(4, router.tracker.counters().shards.get(0).requests.get());
    assertEquals(0, router.tracker.counters().shards.get(1).unanswered.get());
  }

  @Test
  void forwardedRequestsCountPerShardUntilTheyEnd() throws MalformedFrameException {
    ShardedTracker router = new ShardedTracker(PLACEMENT, SMALL);
    FakeRouterLinks links = new FakeRouterLinks();
    List<Row> forwarded = links.sent;
    RequestForwarder forwarder =
        new RequestForwarder(0, router.tracker, router.replies, links, SMALL);
    BiConsumer<Integer, Integer> put =
        (id, shard) ->
            forwarder.submit(
                1,
                ShardedTracker.CLIENT,
                router.entry("put"),
                new Submission(id, id, router.fields(shard, 1), 100, router.requester));
    IntStream.rangeClosed(1, 4).forEach(id -> put.accept(id, 0));
    put.accept(5, 1);
    assertEquals(List.of("4 BUSY"), router.ended);

    Value timedOut = Value.of(-RefusalReason.TIME_OUT.number());
    forwarder.answered(1, Row.of(forwarded.getFirst().get(0), timedOut, Value.bytes("")));
    put.accept(6, 0);
    assertEquals(5, forwarded.size());
    router.advance(2_000);
    forwarder.review();
    IntStream.rangeClosed(7, 9).forEach(id -> put.accept(id, 0));
    assertEquals(8, forwarded.size());
  }

  @Test
  void routersOwnSessionHasALowForEachShard() {
    ShardedTracker router = new ShardedTracker(PLACEMENT, RouterLimits.standard());
    router.session().connect(reply -> {}, false);
    IntConsumer put =
        shard ->
            router.tracker.submitNext(
                router.session(),
                router.entry("put"),
                router.fields(shard, 1),
                100,
                router.requester);
    IntStream.of(0, 1, 1, 1).forEach(put);
    router.stored(3, 1);
    put.accept(1);
    router.stored(2, 1);
    router.stored(5, 1);
    put.accept(1);
    router.stored(4, 1);
    router.stored(6, 1);
    IntStream.of(1, 0).forEach(put);
    assertEquals(
        LongStream.of(1, 2, 2, 2, 2, 4, 7, 1).mapToObj(Value::of).toList(),
        router.sent.stream().map(one -> one.row().get(2)).toList());
  }

  @Test
  void requestNeedsAndUsesCreditOnlyAtTheNodesOfItsShard() {
    ShardedTracker router =
        new ShardedTracker(PLACEMENT, RouterLimits.standard(), QuotaQuery.Outcome.SENT);
    for (int partition = 1; partition < 4; partition++) {
      router.grant("store-0-" + partition, ONE, "");
      router.grant("store-1-" + partition, ONE, "");
    }
    router.grant("store-0-0", ONE, "");
    for (int partition = 0; partition < 4; partition++) {
      router.put(partition + 1, 2 * partition, LARGE);
    }
    router.put(5, 3, LARGE);
    assertEquals(List.of("2 store-0-1", "3 store-0-2", "4 store-0-3"), router.takeSent());

    router.grant("store-1-0", ONE, "");
    assertEquals(List.of("1 store-0-0"), router.takeSent());
  }

  @Test
  void stuckShardLeavesCreditForTheOtherShardOfItsNodes() {
    ShardedTracker router = withGrants(4 * ONE);
    for (int id = 1; id <= 4; id++) {
      router.put(id, 0, LARGE);
    }
    router.put(5, 1, LARGE);
    router.put(6, 1, LARGE);
    assertEquals(
        List.of("1 store-0-0", "2 store-0-0", "5 store-1-0", "6 store-1-0"), router.takeSent());
  }

  @Test
  void exceededQuotaRejectsOnlyTheShardsOfThatNode() {
    ShardedTracker router = withGrants(ONE);
    router.grant("store-1-1", 0, "full");
    for (int shard = 0; shard < 8; shard++) {
      router.put(shard + 1, shard);
    }
    assertEquals(List.of("3 QUOTA", "4 QUOTA"), router.ended);
    assertEquals(6, router.sent.size());
  }

  @Test
  void newRequestsFollowAFailoverAndReturnToThePreferredInstance() {
    ShardedTracker router = new ShardedTracker(PLACEMENT, RouterLimits.standard());
    router.put(1, 1);
    router.advance(RequestTracker.RETRY_MILLIS);
    router.stored(1, 1);
    router.put(2, 1);
    router.stored(2, 1);
    router.put(3, 3);
    router.stored(3, 3);
    assertEquals(
        List.of("1 store-1-0", "1 store-0-0", "2 store-0-0", "3 store-1-1"), router.takeSent());

    List<Integer> trials = new ArrayList<>();
    for (int second = 1; second <= 24; second++) {
      router.advance(RetryPolicy.TRIAL_MILLIS);
      router.sent.clear();
      router.put(100 + second, 1);
      if (router.sent.getFirst().node().instance() == 1) {
        trials.add(second);
      } else {
        router.stored(100 + second, 1);
      }
    }
    assertEquals(List.of(1, 3, 7, 15, 23), trials);

    router.advance(RetryPolicy.TRIAL_MILLIS_MAX);
    router.sent.clear();
    router.put(200, 1);
    router.stored(200, 1);
    router.put(201, 1);
    assertEquals(List.of("200 store-1-0", "201 store-1-0"), router.takeSent());
  }

  @Test
  void overloadedShardThatAnswersInBurstsIsNotRetried() {
    ShardedTracker router = new ShardedTracker(PLACEMENT, RouterLimits.standard());
    int burst = 40;
    long whileLearning = 0;
    for (int round = 0; round < 30; round++) {
      for (int i = 0; i < burst; i++) {
        router.put(round * burst + i + 1, 0);
        router.put(1_000_000 + round * burst + i, 2);
        router.stored(1_000_000 + round * burst + i, 2);
      }
      router.advance(1_400);
      for (int i = 0; i < burst && round > 0; i++) {
        router.stored((round - 1) * burst + i + 1, 0);
      }
      if (round == 3) {
        whileLearning = router.tracker.counters().resent.get();
      }
    }
    assertEquals(whileLearning, router.tracker.counters().resent.get());
    assertEquals(0, router.sent.getLast().node().instance());

    router.advance(RetryPolicy.PATIENCE_MILLIS_MAX + 500);
    assertEquals("store-1-0", router.sent.getLast().node().name());
  }

  @Test
  void requestThatAnOverloadedShardDropsIsRetriedBeforeItsTimeout() {
    ShardedTracker router = new ShardedTracker(PLACEMENT, RouterLimits.standard());
    long perSecond = 100;
    long latency = 4 * perSecond;
    long timeout = RouterLimits.standard().timeoutMillisDefault() * perSecond / 1_000;
    long dropped = 30 * perSecond;
    for (long id = 1; id <= dropped + timeout - latency; id++) {
      if (id == dropped) {
        router.sent.clear();
      }
      router.put(id, 0);
      if (id % (perSecond / 10) == 0) {
        router.advance(100);
      }
      if (id > latency && id - latency != dropped) {
        router.stored(id - latency, 0);
      }
    }
    assertEquals(
        List.of(dropped + " store-1-0"),
        router.takeSent().stream().filter(sent -> sent.endsWith("store-1-0")).toList());
  }
}
