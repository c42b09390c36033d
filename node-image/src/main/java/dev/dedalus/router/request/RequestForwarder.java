package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.frame.WireInput;
import dev.dedalus.router.request.Answer.Refused;
import dev.dedalus.transport.RouterChannels;
import dev.dedalus.transport.RouterRelations;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.IntValue;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Forwards the requests of a session to its home router and relays the answers. While the home is
 * down, this router's own tracker serves them, because nodes then send the replies to every router.
 * Used by one thread.
 */
public final class RequestForwarder {
  /**
   * The home router reports timeouts. If it is silent, this router does so after this extra delay.
   */
  private static final long GRACE_MILLIS = 1_000;

  /** How long a request {@code to any} waits for an attempt to connect to its home. */
  static final long CONNECT_MILLIS = 500;

  private final int self;
  private final RequestTracker tracker;
  private final List<ReplyType> replies;
  private final RouterLinks routers;
  private final int pendingMax;
  private final int[] pendingByShard;
  private final Map<Long, Pending> pending = new LinkedHashMap<>();

  /** The routers that reject new requests because they are about to exit. */
  private final BitSet exiting = new BitSet();

  /** The homes for which a request is parked. Later requests must not overtake it. */
  private final BitSet parked = new BitSet();

  private long lastTicket;

  /** The place of a request's current attempt. */
  private enum Place {
    PARKED,
    HOME,
    HERE
  }

  /** A request that has not ended. As a requester, it receives the outcome of an attempt here. */
  private final class Pending implements Requester {
    final long ticket = ++lastTicket;
    final int home;
    final ClientValue client;
    final RequestType entry;
    final int shard;
    final Submission request;
    final long untilMillis;
    Place place = Place.PARKED;

    /** When the request arrived, or its home was last known to be reachable. */
    long reachedMillis = tracker.nowMillis();

    /** Whether an attempt before the current one may have taken effect. */
    boolean wasSent;

    Pending(int home, ClientValue client, RequestType entry, int shard, Submission given) {
      this.home = home;
      this.client = client;
      this.entry = entry;
      this.shard = shard;
      byte[] fields = given.fields().copyRest();
      this.request =
          new Submission(
              given.id(),
              given.low(),
              new WireInput(fields, 0, fields.length),
              given.timeoutMillis(),
              given.requester());
      this.untilMillis = tracker.nowMillis() + given.timeoutMillis();
    }

    byte[] fields() {
      return request.fields().array();
    }

    long remainingMillis() {
      return Math.max(0, untilMillis - tracker.nowMillis());
    }

    @Override
    public void ended(long id, Answer answer) {
      attemptEnded(this, Place.HERE, answer);
    }
  }

  /**
   * Creates a forwarder.
   *
   * @param limits the window also limits the forwarded requests of each shard
   */
  public RequestForwarder(
      int self,
      RequestTracker tracker,
      List<ReplyType> replies,
      RouterLinks routers,
      RouterLimits limits) {
    this.self = self;
    this.tracker = tracker;
    this.replies = List.copyOf(replies);
    this.routers = routers;
    this.pendingByShard = new int[tracker.counters().shards.size()];
    this.pendingMax = limits.windowPerShard(pendingByShard.length);
  }

  /** Takes a request whose session has another home. */
  void submit(int home, ClientValue client, RequestType entry, Submission request) {
    if (tracker.isStopping()) {
      request.requester().ended(request.id(), Refused.STOPPING);
      return;
    }
    int shard = tracker.shard(entry, request.fields());
    Place place = parked.get(home) ? Place.PARKED : destination(home);
    if (place == Place.HERE && !entry.form().answered()) {
      tracker.submit(client, entry, request);
    } else if (pendingByShard[shard] >= pendingMax
        && (entry.form().answered() || place == Place.PARKED)) {
      String detail =
          "too many requests to router-"
              + home
              + " are in flight; the request was not sent, retry it later";
      request.requester().ended(request.id(), new Refused(RefusalReason.BUSY, detail));
    } else if (!tracker.memory().fits(shard, request.fields().left())) {
      tracker.counters().refused.increment();
      request.requester().ended(request.id(), Refused.NO_MEMORY);
    } else {
      Pending one = new Pending(home, client, entry, shard, request);
      pendingByShard[shard]++;
      tracker.memory().acquire(shard, one.fields().length);
      pending.put(one.ticket, one);
      move(one, place);
    }
  }

  private Place destination(int home) {
    if (tracker.isCuttingOver()) {
      return tracker.isForwarding() ? Place.HERE : Place.PARKED;
    }
    return switch (routers.watch(home)) {
      case OPEN -> exiting.get(home) ? Place.PARKED : Place.HOME;
      case CONNECTING -> Place.PARKED;
      case DOWN -> Place.HERE;
    };
  }

  /** Times out requests, and moves those whose home has changed its state. Call it every tick. */
  public void review() {
    parked.clear();
    for (Pending one : List.copyOf(pending.values())) {
      if (pending.containsKey(one.ticket)) {
        review(one);
      }
    }
  }

  private void review(Pending one) {
    long now = tracker.nowMillis();
    boolean isOpen = routers.watch(one.home) == RouterChannels.State.OPEN;
    one.reachedMillis = isOpen ? now : one.reachedMillis;
    long limit = one.untilMillis + (one.place == Place.PARKED ? 0 : GRACE_MILLIS);
    if (now >= limit && one.entry.form().answered()) {
      timeOut(one, "router-" + one.home + ", the session's home router, did not answer");
      return;
    }
    Place wanted = destination(one.home);
    if (one.entry.isRepeatable()
        && !tracker.isCuttingOver()
        && now - one.reachedMillis >= CONNECT_MILLIS) {
      wanted = Place.HERE;
    }
    if (one.place == Place.PARKED) {
      move(one, wanted);
    } else if (wanted != Place.PARKED && wanted != one.place && one.entry.isRepeatable()) {
      one.wasSent = true;
      withdraw(one);
      move(one, wanted);
    } else if (one.place == Place.HOME && !isOpen && tracker.isForwarding()) {
      timeOut(one, "the migration switched plans before the session's home router answered");
    }
  }

  private void move(Pending one, Place place) {
    one.place = place;
    Submission request = one.request;
    if (place != Place.PARKED && !one.entry.form().answered()) {
      remove(one);
    }
    switch (place) {
      case PARKED -> parked.set(one.home);
      case HOME ->
          routers.send(
              one.home,
              RouterRelations.REQUEST,
              Row.of(
                  Value.of(one.entry.form().answered() ? one.ticket : 0),
                  Value.of(self),
                  one.client,
                  Value.of(one.entry.number()),
                  Value.of(request.id()),
                  Value.of(request.low().encoded()),
                  Value.of(one.remainingMillis()),
                  BytesValue.wrap(one.fields())));
      case HERE -> {
        WireInput fields = new WireInput(one.fields(), 0, one.fields().length);
        tracker.submit(
            one.client,
            one.entry,
            new Submission(request.id(), request.low(), fields, one.remainingMillis(), one));
      }
    }
  }

  /** Handles the outcome of a request that this router forwarded, or a router's exit notice. */
  public void answered(int router, Row row) throws MalformedFrameException {
    long ticket = number(row, 0);
    Pending one = pending.get(ticket);
    if (ticket == RouterRelations.EXIT_TICKET) {
      exiting.set(router);
    } else if (one != null) {
      attemptEnded(one, Place.HOME, read((int) number(row, 1), row.get(2)));
    }
  }

  /** Records that a router has started. */
  public void started(int router) {
    exiting.clear(router);
  }

  private void attemptEnded(Pending one, Place place, Answer answer) {
    if (!pending.containsKey(one.ticket)) {
      return;
    }
    if (answer instanceof Refused refused) {
      boolean homeStops = place == Place.HOME && refused.reason() == RefusalReason.STOPPING;
      boolean abandoned =
          place == Place.HOME
              && refused.reason() == RefusalReason.TIME_OUT
              && one.entry.isRepeatable()
              && one.remainingMillis() > CONNECT_MILLIS;
      if (homeStops || abandoned || (refused.isTemporary() && one.wasSent)) {
        one.wasSent |= abandoned;
        // The next review sends it again. The outcome of an earlier attempt changes nothing.
        one.place = one.place == place ? Place.PARKED : one.place;
        return;
      }
    }
    if (place == Place.HOME) {
      withdraw(one);
    }
    end(one, answer);
  }

  /** Returns whether no request is waiting for an answer. */
  public boolean isIdle() {
    return pending.isEmpty();
  }

  /** Returns whether a home router has a request that it has not answered. */
  public boolean awaitsHomes() {
    return pending.values().stream().anyMatch(one -> one.place == Place.HOME);
  }

  /** Fails all requests with a timeout. */
  public void giveUp() {
    for (Pending one : List.copyOf(pending.values())) {
      timeOut(one, "this router shut down before the session's home router answered");
    }
  }

  private void timeOut(Pending one, String cause) {
    withdraw(one);
    end(one, new Refused(RefusalReason.TIME_OUT, cause + "; the request may still take effect"));
  }

  private void withdraw(Pending one) {
    if (one.place == Place.HERE) {
      tracker.withdraw(one.client, one.request.id(), one);
    }
  }

  private void end(Pending one, Answer answer) {
    remove(one);
    if (one.entry.form().answered()) {
      one.request.requester().ended(one.request.id(), answer);
    }
  }

  private void remove(Pending one) {
    pending.remove(one.ticket);
    pendingByShard[one.shard]--;
    tracker.memory().release(one.shard, one.fields().length);
  }

  private Answer read(int outcome, Value content) throws MalformedFrameException {
    if (outcome >= replies.size()) {
      throw new MalformedFrameException("reply " + outcome + " does not exist");
    }
    if (outcome >= 0) {
      ReplyType reply = replies.get(outcome);
      return new Answer.Replied(reply, checked(reply.codec(), content));
    }
    return Refused.of(-outcome, new String(((BytesValue) content).array(), StandardCharsets.UTF_8));
  }

  static WireInput checked(RowCodec codec, Value content) throws MalformedFrameException {
    byte[] bytes = ((BytesValue) content).array();
    codec.check(new WireInput(bytes, 0, bytes.length));
    return new WireInput(bytes, 0, bytes.length);
  }

  static long number(Row row, int column) {
    return ((IntValue) row.get(column)).value();
  }
}
