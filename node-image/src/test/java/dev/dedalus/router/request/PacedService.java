package dev.dedalus.router.request;

import dev.dedalus.frame.WireInput;
import dev.dedalus.router.memory.RouterMemory;
import dev.dedalus.router.pacing.Origin;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.IntValue;
import java.util.List;

/**
 * A router of a default pod in front of a service that stores answers, whose nodes a test plays.
 */
final class PacedService {
  private static final String PROGRAM =
      """
      program sample;
      request put(id: int, low: int, key: int, value: bytes) sharded by key to any store -> done;
      request get(id: int, low: int, key: int, value: bytes) sharded by key to any store -> found;
      reply done(id: int);
      reply found(id: int, value: bytes);
      component store[3] survives 1 {
        table seen(client: client) stores answers;
        seen(c) :- put(c, _, _, _, _).
        done@c(id) :~ put(c, id, _, _, _).
        found@c(id, v) :~ get(c, id, _, _, v), seen(c).
      }
      """;

  final ShardedTracker router;
  final List<ShardedTracker.Sent> sent;

  /** Returns the router of a program that stores values instead of answers. */
  static PacedService ofPlainStore() {
    return new PacedService(
        PROGRAM.replace(
            " stores answers;", "; table data(value: bytes); data(v) :- put(_, _, _, _, v)."),
        1,
        1);
  }

  PacedService(int shards, int routers) {
    this(PROGRAM, shards, routers);
  }

  private PacedService(String program, int shards, int routers) {
    router =
        new ShardedTracker(
            shards == 1 ? ShardedSample.unsharded(program) : ShardedSample.of(program, shards, 1),
            RouterLimits.standard().withMemory(new RouterMemory(353L << 20)).withRouters(routers));
    sent = router.sent;
    router.session().connect(_ -> {}, false);
  }

  WireInput fields(long key, int bytes) {
    return router
        .entry("put")
        .rows()
        .fields()
        .bytes(Row.of(Value.of(key), Value.BytesValue.wrap(new byte[bytes])));
  }

  /** Submits equal requests without idempotency keys, each on its own connection. */
  void submit(int count, String type, long key, int bytes) {
    for (int i = 0; i < count; i++) {
      submit(type, key, bytes, 10_000, new Origin(null), router.requester);
    }
  }

  void submit(
      String type, long key, int bytes, long timeoutMillis, Origin origin, Requester requester) {
    router.tracker.submitNext(
        router.session(),
        router.entry(type),
        fields(key, bytes),
        timeoutMillis,
        new Requester() {
          @Override
          public void ended(long id, Answer answer) {
            requester.ended(id, answer);
          }

          @Override
          public Origin origin() {
            return origin;
          }
        });
  }

  void done(ShardedTracker.Sent put) {
    router.reply("done", put.shard(), put.id(), Row.of(Value.of(put.id())));
  }

  void found(ShardedTracker.Sent get, int bytes) {
    router.reply(
        "found",
        get.shard(),
        get.id(),
        Row.of(Value.of(get.id()), Value.BytesValue.wrap(new byte[bytes])));
  }

  long ended(String outcome) {
    return router.ended.stream().filter(one -> one.endsWith(" " + outcome)).count();
  }

  static long low(ShardedTracker.Sent request) {
    return ((IntValue) request.row().get(2)).value();
  }

  static long key(ShardedTracker.Sent request) {
    return ((IntValue) request.row().get(3)).value();
  }
}
