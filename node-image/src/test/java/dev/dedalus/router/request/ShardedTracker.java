package dev.dedalus.router.request;

import dev.dedalus.client.Catalogue;
import dev.dedalus.client.Link;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.quota.CreditLedger;
import dev.dedalus.transport.AnswerCredit;
import dev.dedalus.transport.QuotaGrant;
import dev.dedalus.transport.QuotaQuery;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.IntValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The tracker of a router for {@link ShardedSample}, with a clock and nodes that a test controls.
 */
final class ShardedTracker implements NodeLinks {
  /** A message to a node. */
  record Sent(PhysicalNode node, int shard, Row row) {
    long id() {
      return ((IntValue) row.get(1)).value();
    }
  }

  static final ClientValue CLIENT = new ClientValue(1, 2);

  final Placement placement;
  final List<RequestType> entries;
  final List<ReplyType> replies;
  final RequestTracker tracker;
  final List<Sent> sent = new ArrayList<>();

  /** The outcomes that clients have received, each as the id and the reply's name or the reason. */
  final List<String> ended = new ArrayList<>();

  final Requester requester =
      (id, answer) ->
          ended.add(
              switch (answer) {
                case Answer.Replied replied -> id + " " + replied.reply().name();
                case Answer.Refused refused -> id + " " + refused.reason();
              });

  /** The node from which replies come. */
  String sender = "";

  private final Catalogue catalogue;
  final CreditLedger credit;
  private final Map<String, QuotaQuery> queries = new HashMap<>();
  private long nowMillis;

  /**
   * Creates a router.
   *
   * @param outcome the result of every quota query
   */
  ShardedTracker(Placement placement, RouterLimits limits, QuotaQuery.Outcome outcome) {
    this(placement, limits, Optional.of(outcome));
  }

  private ShardedTracker(
      Placement placement, RouterLimits limits, Optional<QuotaQuery.Outcome> outcome) {
    this.placement = placement;
    catalogue = ProgramCatalogue.of(placement.program());
    entries = RequestType.of(placement, catalogue);
    replies = ReplyType.of(placement.program(), catalogue);
    credit =
        outcome.isEmpty()
            ? CreditLedger.unlimited(placement.shards())
            : CreditLedger.of(
                placement,
                (node, query) -> {
                  queries.put(node, query);
                  return outcome.get();
                });
    tracker = new RequestTracker(entries, placement, this, credit, limits, 0);
    credit.advance(0);
  }

  /** Creates a router whose nodes have no quota. */
  ShardedTracker(Placement placement, RouterLimits limits) {
    this(placement, limits, Optional.empty());
  }

  RequestType entry(String request) {
    return entries.get(catalogue.requestNumber(request));
  }

  Session session() {
    return tracker.session(CLIENT).orElseThrow();
  }

  /** Returns the encoded fields of a put with a key of the given shard. */
  WireInput fields(int shard, int valueBytes) {
    Value key = ShardedSample.keyOf(new Shard(shard, placement.shards()));
    return entry("put").rows().fields().bytes(Row.of(Value.bytes("x".repeat(valueBytes)), key));
  }

  void put(long id, int shard) {
    put(id, shard, 1);
  }

  void put(long id, int shard, int valueBytes) {
    tracker.submit(
        session(),
        entry("put"),
        new Submission(id, id, fields(shard, valueBytes), 60_000, requester));
  }

  void stored(long id, int shard) {
    reply("stored", shard, id, Row.of(Value.of(id), Value.bytes("x")));
  }

  void reply(String relation, int shard, long id, Row row) {
    ReplyType reply = replies.get(catalogue.replyNumber(relation));
    tracker.replied(sender, shard, CLIENT, id, new Answer.Replied(reply, reply.codec().bytes(row)));
  }

  /** Answers the latest quota query to a node. */
  void grant(String node, long bytes, String exceeded) {
    grant(node, bytes, exceeded, Optional.empty());
  }

  void grant(String node, long bytes, String exceeded, Optional<AnswerCredit> answers) {
    long settled = Objects.requireNonNull(queries.get(node)).settled();
    credit.granted(node, new QuotaGrant(settled, bytes, exceeded, answers));
    tracker.creditChanged();
  }

  void advance(long millis) {
    for (long end = nowMillis + millis; nowMillis < end; ) {
      step(TimerWheel.TICK_MILLIS);
    }
  }

  /** Advances the clock at once. */
  void step(long millis) {
    nowMillis += millis;
    credit.advance(nowMillis);
    tracker.advance(nowMillis);
  }

  /** Returns and clears the messages, each as the id and the node. */
  List<String> takeSent() {
    List<String> all = sent.stream().map(one -> one.id() + " " + one.node().name()).toList();
    sent.clear();
    return all;
  }

  @Override
  public long passNanos() {
    return nowMillis * 1_000_000;
  }

  @Override
  public Link to(PhysicalNode node, String relation, int shard) {
    return new Link() {
      @Override
      public void send(RowBytes row) {
        WireInput in = new WireInput(row.array(), 0, row.size());
        sent.add(new Sent(node, shard, entry(relation).rows().whole().row(in)));
      }

      @Override
      public boolean isOpen() {
        return true;
      }
    };
  }
}
