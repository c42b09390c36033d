package dev.dedalus.courier;

import dev.dedalus.semantics.contract.ToRouter.Receipt;
import dev.dedalus.semantics.contract.ToRouter.Response;
import dev.dedalus.semantics.contract.ToServer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/** A courier's contact with the leader of one shard: its last report, and the calls in flight. */
final class ShardLink {
  /** After this time, a call or its reply counts as lost. */
  static final long REPLY_MILLIS_MAX = 5_000;

  /** Stands for a receipt that has not arrived. */
  static final Receipt LOST = new Receipt(0, false, 0, 0);

  final int shard;
  final LeaderContact leader = new LeaderContact();

  /** Any thread may read this. */
  volatile ShardStatus status = ShardStatus.UNKNOWN;

  /** The time of the next poll. */
  long pollMillis;

  private final ServerLinks links;
  private final LongSupplier clock;
  private final Map<Long, Call> calls = new LinkedHashMap<>();
  private long lastId;

  private record Call(long sentMillis, Consumer<Optional<Response>> then) {}

  ShardLink(int shard, ServerLinks links, LongSupplier clock) {
    this.shard = shard;
    this.links = links;
    this.clock = clock;
  }

  void send(ToServer message) {
    links.send(shard, leader.server(), message);
  }

  /**
   * Sends a message with a new id.
   *
   * @param then gets the reply with that id, or empty if there will be none
   */
  <T extends Response> void call(
      LongFunction<ToServer> message, Class<T> reply, Consumer<Optional<T>> then) {
    calls.put(++lastId, new Call(clock.getAsLong(), any -> then.accept(any.map(reply::cast))));
    send(message.apply(lastId));
  }

  void replied(Response reply) {
    Call call = calls.remove(reply.id());
    if (call != null) {
      call.then().accept(Optional.of(reply));
    }
  }

  /** Gives up the calls that were sent at or before a time. */
  void giveUp(long sentMillis) {
    if (calls.isEmpty()) {
      return;
    }
    List<Call> lost =
        calls.values().stream().filter(one -> one.sentMillis() <= sentMillis).toList();
    calls.values().removeIf(one -> one.sentMillis() <= sentMillis);
    lost.forEach(call -> call.then().accept(Optional.empty()));
  }

  /** Makes the next poll due now. */
  void pollSoon() {
    pollMillis = Long.MIN_VALUE;
  }
}
