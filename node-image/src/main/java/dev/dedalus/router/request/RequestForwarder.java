package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.frame.WireInput;
import dev.dedalus.transport.RouterRelations;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.IntValue;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Forwards the requests of a session to its home router and relays the answers. Used by one thread.
 */
public final class RequestForwarder {
  /**
   * The home router reports timeouts. If it is down, this router does so after this extra delay.
   */
  private static final long GRACE_MILLIS = 1_000;

  private final int self;
  private final RequestTracker tracker;
  private final List<RequestType> entries;
  private final List<ReplyType> replies;
  private final RouterLinks routers;
  private final int waitingMax;
  private final int[] waitingByShard;
  private final Map<Long, Waiting> waiting = new HashMap<>();
  private long lastTicket;

  private record Waiting(long id, int shard, Waiter waiter, TimerWheel.Deadline deadline) {}

  /**
   * Creates a forwarder.
   *
   * @param limits the window also limits the forwarded requests of each shard
   */
  public RequestForwarder(
      int self,
      RequestTracker tracker,
      List<RequestType> entries,
      List<ReplyType> replies,
      RouterLinks routers,
      RouterLimits limits) {
    this.self = self;
    this.tracker = tracker;
    this.entries = List.copyOf(entries);
    this.replies = List.copyOf(replies);
    this.routers = routers;
    this.waitingByShard = new int[tracker.counters().shards.size()];
    this.waitingMax = limits.windowPerShard(waitingByShard.length);
  }

  /** Forwards a request to its session's home router. */
  void submit(int home, ClientValue client, RequestType entry, Submission request) {
    if (tracker.isStopping()) {
      request.waiter().ended(request.id(), RequestTracker.STOPPING);
      return;
    }
    long ticket = 0;
    if (entry.form().answered()) {
      int shard = tracker.shard(client, entry, request);
      if (waitingByShard[shard] >= waitingMax) {
        String detail =
            "too many requests to router-"
                + home
                + " are in flight; the request was not sent, retry it later";
        request.waiter().ended(request.id(), new Answer.Refused(RefusalReason.BUSY, detail));
        return;
      }
      ticket = await(home, shard, request);
    }
    routers.send(
        home,
        RouterRelations.REQUEST,
        Row.of(
            Value.of(ticket),
            Value.of(self),
            client,
            Value.of(entry.number()),
            Value.of(request.id()),
            Value.of(request.low()),
            Value.of(request.timeoutMillis()),
            bytes(request.fields())));
  }

  /** Handles a request that another router forwarded to this home router. */
  public void requested(Row row) throws MalformedFrameException {
    long ticket = number(row, 0);
    long asker = number(row, 1);
    long entryNumber = number(row, 3);
    if (entryNumber < 0 || entryNumber >= entries.size()) {
      throw new MalformedFrameException("request " + entryNumber + " does not exist");
    }
    RequestType entry = entries.get((int) entryNumber);
    WireInput fields = checked(entry.rows().fields(), row.get(7));
    Waiter waiter = (id, answer) -> answer((int) asker, ticket, answer);
    Optional<Session> session = tracker.session((ClientValue) row.get(2));
    if (session.isPresent()) {
      tracker.submit(
          session.get(),
          entry,
          new Submission(number(row, 4), number(row, 5), fields, number(row, 6), waiter));
    } else {
      waiter.ended(0, RequestTracker.TOO_MANY_SESSIONS);
    }
  }

  /** Handles the outcome of a request that this router forwarded. */
  public void answered(Row row) throws MalformedFrameException {
    Waiting request = waiting.remove(number(row, 0));
    if (request == null) {
      return;
    }
    waitingByShard[request.shard()]--;
    request.deadline().cancel();
    int outcome = (int) number(row, 1);
    request.waiter().ended(request.id(), read(outcome, row.get(2)));
  }

  /** Returns whether no forwarded request is waiting for an answer. */
  public boolean isIdle() {
    return waiting.isEmpty();
  }

  /** Fails all forwarded requests with a timeout. */
  public void giveUp() {
    for (Waiting request : List.copyOf(waiting.values())) {
      request.deadline().cancel();
      String detail =
          "this router shut down before the session's home router answered; the request may still take effect";
      request.waiter().ended(request.id(), new Answer.Refused(RefusalReason.TIME_OUT, detail));
    }
    waiting.clear();
    Arrays.fill(waitingByShard, 0);
  }

  private Answer read(int outcome, Value content) throws MalformedFrameException {
    if (outcome >= replies.size()) {
      throw new MalformedFrameException("reply " + outcome + " does not exist");
    }
    if (outcome >= 0) {
      ReplyType reply = replies.get(outcome);
      return new Answer.Replied(reply, checked(reply.codec(), content));
    }
    String message = new String(((BytesValue) content).array(), StandardCharsets.UTF_8);
    RefusalReason reason = RefusalReason.of(-outcome, message).orElse(RefusalReason.UNREACHABLE);
    return new Answer.Refused(reason, reason.detail(message));
  }

  private long await(int home, int shard, Submission request) {
    long ticket = ++lastTicket;
    TimerWheel.Deadline deadline =
        tracker.schedule(
            request.timeoutMillis() + GRACE_MILLIS,
            () -> {
              waiting.remove(ticket);
              waitingByShard[shard]--;
              String detail =
                  "router-"
                      + home
                      + ", the session's home router, did not answer; the request may still take effect";
              request
                  .waiter()
                  .ended(request.id(), new Answer.Refused(RefusalReason.TIME_OUT, detail));
            });
    waitingByShard[shard]++;
    waiting.put(ticket, new Waiting(request.id(), shard, request.waiter(), deadline));
    return ticket;
  }

  private void answer(int asker, long ticket, Answer answer) {
    if (ticket == 0) {
      return;
    }
    if (answer instanceof Answer.Replied replied
        && replied.row().left() > RouterRelations.CONTENT_BYTES_MAX) {
      tracker.counters().errors(RefusalReason.REPLY_TOO_LARGE).increment();
      answer(asker, ticket, Answer.Refused.replyTooLarge(replied.reply().name()));
      return;
    }
    Row row =
        switch (answer) {
          case Answer.Replied replied ->
              Row.of(Value.of(ticket), Value.of(replied.reply().number()), bytes(replied.row()));
          case Answer.Refused refused ->
              Row.of(
                  Value.of(ticket),
                  Value.of(-refused.reason().number()),
                  Value.bytes(refused.reason().message(refused.detail())));
        };
    routers.send(asker, RouterRelations.ANSWER, row);
  }

  private static Value bytes(WireInput row) {
    int from = row.position();
    return BytesValue.wrap(Arrays.copyOfRange(row.array(), from, from + row.left()));
  }

  private static WireInput checked(RowCodec codec, Value content) throws MalformedFrameException {
    byte[] bytes = ((BytesValue) content).array();
    codec.check(new WireInput(bytes, 0, bytes.length));
    return new WireInput(bytes, 0, bytes.length);
  }

  private static long number(Row row, int column) {
    return ((IntValue) row.get(column)).value();
  }
}
