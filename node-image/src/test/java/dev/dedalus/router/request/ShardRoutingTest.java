package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.placement.Shard;
import dev.dedalus.transport.RandomValues;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request goes to the shard of its key, and only that shard's reply counts. */
class ShardRoutingTest {
  private static final Placement PLACEMENT = ShardedSample.placement("int", 8, 3);
  private static final ClientValue CLIENT = ShardedTracker.CLIENT;

  private final ShardedTracker router = new ShardedTracker(PLACEMENT, RouterLimits.standard());
  private final RequestCounters counters = router.tracker.counters();

  @ParameterizedTest
  @ValueSource(
      strings = {"int", "bool", "string", "bytes", "client", "node", "(int, string)", "set<int>"})
  void encodedKeysHashLikeValues(String keyType) {
    Placement placement = ShardedSample.placement(keyType, Shard.COUNT_MAX, 5);
    ShardedTracker other = new ShardedTracker(placement, RouterLimits.standard());
    RequestType put = other.entry("put");
    RandomValues values =
        new RandomValues(new SplittableRandom(3), placement.program().component("store").nodes());
    Routing routing = new Routing(placement);
    for (int id = 1; id <= 200; id++) {
      // The first rows exceed every buffer that is retained between requests.
      Value value = Value.bytes("x".repeat(id < 3 ? 100_000 : id));
      Value key =
          id < 3 && keyType.equals("string")
              ? Value.of("é".repeat(5_000))
              : values.next(put.form().fields().getLast().type());
      WireInput fields = put.rows().fields().bytes(Row.of(value, key));
      other.tracker.submit(
          other.session(), put, new Submission(id, 1, fields, 100, other.requester));

      Shard shard = Shard.ofKey(key, Shard.COUNT_MAX);
      Row row = Row.of(CLIENT, Value.of(id), Value.of(1), value, key);
      NodeValue preferred = new NodeValue("store", shard.index() % 2);
      PhysicalNode node = routing.route("put", preferred, row, shard).getFirst();
      assertEquals(List.of(new ShardedTracker.Sent(node, shard.index(), row)), other.sent);
      other.sent.clear();
      other.reply("stored", shard.index(), id, Row.of(Value.of(id), Value.bytes("")));
    }
  }

  @Test
  void requestToAllGoesToItsShardAtEveryInstance() {
    RequestType get = router.entry("get");
    WireInput key = get.rows().fields().bytes(Row.of(ShardedSample.keyOf(new Shard(7, 8))));
    router.tracker.submitNext(router.session(), get, key, 100, router.requester);
    assertEquals(List.of(7, 7), router.sent.stream().map(ShardedTracker.Sent::shard).toList());
    assertEquals(List.of("1 store-0-2", "1 store-1-2"), router.takeSent());
  }

  @Test
  void foreignRepliesOfEveryKindAreDropped() {
    router.put(1, 3);
    router.stored(1, 2);
    router.tracker.rejected(2, CLIENT, 1, new Answer.Refused(RefusalReason.KEY_REUSED, "no"));
    router.tracker.replyTooLarge(2, CLIENT, 1, "stored");
    router.reply("found", 2, 1, Row.of(Value.of(1)));
    router.advance(2 * ReplyMatcher.MISMATCH_GRACE_MILLIS);
    assertEquals(List.of(), router.ended);
    assertEquals(4, counters.repliesForeign.get());

    router.stored(1, 3);
    assertEquals(List.of("1 stored"), router.ended);
    assertEquals(1, counters.shards.get(3).replies.get());
    assertEquals(0, counters.shards.get(2).replies.get());
  }

  @Test
  void errorsOfTheOwnShardCount() {
    for (int id = 1; id <= 3; id++) {
      router.put(id, 3);
    }
    router.tracker.rejected(3, CLIENT, 1, new Answer.Refused(RefusalReason.INVALID, "no"));
    router.tracker.replyTooLarge(3, CLIENT, 2, "stored");
    router.reply("found", 3, 3, Row.of(Value.of(3)));
    router.advance(2 * ReplyMatcher.MISMATCH_GRACE_MILLIS);
    assertEquals(List.of("1 INVALID", "2 REPLY_TOO_LARGE", "3 FAILED"), router.ended);
  }

  @Test
  void sessionWithAllRepliesGetsOnlyThoseKnownToBeOfTheOwnShard() {
    router.session().connect(reply -> router.ended.add("further"), true);
    router.put(1, 0);
    router.stored(1, 1);
    router.stored(1, 0);
    router.stored(1, 1);
    router.stored(1, 0);
    router.stored(99, 0);
    assertEquals(List.of("1 stored", "further"), router.ended);
    assertEquals(2, counters.repliesForeign.get());
    assertEquals(1, counters.repliesDropped.get());

    long evicting = 1 + RecentRequests.SLOTS;
    router.put(evicting, 1);
    router.stored(evicting, 1);
    router.ended.clear();
    router.stored(1, 0);
    router.stored(1, 1);
    assertEquals(List.of(), router.ended);
  }

  @Test
  void sessionWithAllRepliesGetsTheReplyAfterATimeout() {
    router.session().connect(reply -> router.ended.add("further"), true);
    router.put(1, 5);
    router.advance(61_000);
    router.stored(1, 4);
    router.stored(1, 5);
    assertEquals(List.of("1 TIME_OUT", "further"), router.ended);
  }
}
