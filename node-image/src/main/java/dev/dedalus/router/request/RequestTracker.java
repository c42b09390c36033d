package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Placement;
import dev.dedalus.quota.CreditLedger;
import dev.dedalus.router.memory.MemoryPools;
import dev.dedalus.router.request.Answer.Refused;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;
import java.util.Optional;

/**
 * Tracks the in-flight requests of this router's sessions: sends them, matches replies to them, and
 * times out those without a reply. Used by one thread.
 */
public final class RequestTracker {
  /**
   * The initial delay before an unanswered {@code to any} request may be retried at another
   * instance ({@link RetryPolicy}). Later retries back off exponentially.
   */
  static final long RETRY_MILLIS = 1_000;

  /** The rejection of requests that arrive during shutdown. */
  static final Refused STOPPING =
      new Refused(
          RefusalReason.STOPPING,
          "this router is shutting down; the request was not sent, retry it at another router");

  /** The rejection of a request whose session does not fit the session table. */
  static final Refused TOO_MANY_SESSIONS =
      new Refused(
          RefusalReason.BUSY,
          "the router has too many sessions in use; the request was not sent, retry it later");

  private final NodeLinks nodes;
  private final NodeDelivery delivery;
  private final RequestPacing pacing;
  private final MemoryPools memory;
  private final Cutover cutover;
  private final RouterLimits limits;
  private final TimerWheel wheel;
  private final SessionTable sessions;
  private final InFlightRequests open = new InFlightRequests();
  private final ShardKeys shardKeys;
  private final ShardStates shards;
  private final ReplyMatcher replies;
  private final RequestCounters counters;
  private final RequestFingerprints fingerprints = new RequestFingerprints();

  private boolean stopping;

  /**
   * Creates a tracker without sessions.
   *
   * @param entries all request types, indexed by number
   * @param nowMillis the time on a monotonic clock, which {@link #advance} must also use
   */
  public RequestTracker(
      List<RequestType> entries,
      Placement placement,
      NodeLinks nodes,
      CreditLedger credit,
      RouterLimits limits,
      long nowMillis) {
    this.nodes = nodes;
    this.limits = limits;
    this.wheel = new TimerWheel(nowMillis);
    this.sessions = new SessionTable(limits.sessions());
    this.shardKeys = new ShardKeys(placement, entries);
    this.shards = new ShardStates(placement.shards(), limits, credit);
    this.counters = new RequestCounters(placement.shards());

    this.delivery = new NodeDelivery(entries, placement, nodes, shards, open, wheel, counters);
    this.memory = new MemoryPools(limits.memory(), placement.shards());
    this.pacing =
        new RequestPacing(
            entries,
            placement,
            limits.routers(),
            open,
            delivery,
            nodes,
            wheel,
            counters,
            memory.unread());
    this.cutover = new Cutover(this, open, delivery, wheel, limits.window());
    this.replies = new ReplyMatcher(this, entries, sessions, open, delivery, pacing, nodes);
  }

  /** Returns or creates a session; empty at the session limit. */
  public Optional<Session> session(ClientValue client) {
    return sessions.getOrOpen(client);
  }

  /** Unbinds a session from the connection that was bound. Its requests remain in flight. */
  public void disconnect(Session session, Session.Listener connection) {
    session.disconnect(connection);
    sessions.closeIfUnused(session);
  }

  /**
   * Sends a request with the session's next id. In an unsharded plan, requests {@code to any} go
   * round-robin.
   */
  void submitNext(
      Session session, RequestType entry, WireInput fields, long timeoutMillis, Waiter waiter) {
    submitNext(session, entry, shard(entry, fields), fields, timeoutMillis, waiter);
  }

  void submitNext(
      Session session,
      RequestType entry,
      int shard,
      WireInput fields,
      long timeoutMillis,
      Waiter waiter) {
    GeneratedIds ids = session.generatedIds();
    long id = ids.next();
    long low = ids.low(shard);
    if (admit(session, entry, shard, low, fields, waiter)) {
      Submission submission = new Submission(id, low, fields, timeoutMillis, waiter);
      InFlightRequest request =
          begin(session, entry, shard, submission, RequestFingerprints.UNKNOWN);
      ids.assigned(request);
      send(request, submission, Math.floorMod(id, entry.instances()));
    }
  }

  /**
   * Sends a request with an id that the client chose. If a request with this id is already in
   * flight, it is resent and gains another waiter. Without shards or a known leader, all {@code to
   * any} requests of a session go to the same instance while that instance is reachable.
   *
   * <p>A request is rejected if its id is known to belong to a different request. A request without
   * replies is never compared, because its sender may already have been told that it was sent.
   */
  void submit(Session session, RequestType entry, Submission request) {
    ClientValue client = session.client();
    InFlightRequest same = null;
    long fingerprint = RequestFingerprints.UNKNOWN;
    long earlier = RequestFingerprints.UNKNOWN;
    if (entry.form().answered()) {
      same = open.find(client, request.id());
      fingerprint = fingerprints.of(client, entry, request);
      earlier = same != null ? same.fingerprint() : fingerprints.get(client, request.id());
    }
    if (earlier != RequestFingerprints.UNKNOWN && earlier != fingerprint) {
      counters.errors(RefusalReason.KEY_REUSED).increment();
      refuse(
          session,
          request.id(),
          request.waiter(),
          RequestFingerprints.refusal(client, request.id()));
    } else if (same != null) {
      join(same, request);
    } else {
      int shard = shard(entry, request.fields());
      if (admit(session, entry, shard, request.id(), request.fields(), request.waiter())) {
        int first = CanonicalBytes.partition(session.slot(), entry.instances());
        send(begin(session, entry, shard, request, fingerprint), request, first);
      }
    }
  }

  /** Sends a request in a session, which is opened if necessary. */
  void submit(ClientValue client, RequestType entry, Submission request) {
    Optional<Session> session = session(client);
    if (session.isPresent()) {
      submit(session.get(), entry, request);
    } else {
      request.waiter().ended(request.id(), TOO_MANY_SESSIONS);
    }
  }

  /** Returns the index of a request's shard. */
  int shard(RequestType entry, WireInput fields) {
    return shardKeys.of(entry, fields);
  }

  /** Takes a place in the shard's window for a new request, or rejects it and returns false. */
  private boolean admit(
      Session session, RequestType entry, int shard, long id, WireInput fields, Waiter waiter) {
    ShardStates.State state = shards.get(shard);
    Refused closed = stopping ? STOPPING : cutover.refusal(entry);
    if (closed != null) {
      refuse(session, id, waiter, closed);
    } else if (!cutover.isActive() && state.quota().rejects(entry)) {
      counters.errors(RefusalReason.QUOTA).increment();
      refuse(session, id, waiter, state.quota().refusal());
    } else if (!memory.fits(shard, fields.left())) {
      counters.refused.increment();
      refuse(session, id, waiter, Refused.NO_MEMORY);
    } else if (entry.form().answered() && !state.admission().tryAcquire(entry.part())) {
      counters.refused.increment();
      refuse(session, id, waiter, state.admission().refusal(entry.part()));
    } else {
      return true;
    }
    return false;
  }

  /** Rejects new requests from now on. Retries of in-flight requests are still accepted. */
  public void stop() {
    stopping = true;
  }

  public boolean isStopping() {
    return stopping;
  }

  /** Returns the state of this router in a live migration. */
  public Cutover cutover() {
    return cutover;
  }

  public MemoryPools memory() {
    return memory;
  }

  /** Removes and returns the requests that wait to be sent to the nodes. */
  List<InFlightRequest> takeWaiting() {
    return pacing.takeWaiting();
  }

  /** Fails all in-flight requests with a timeout. */
  public void giveUp() {
    open.due(InFlightRequest.NEVER).forEach(request -> timeOut(request, "the router shut down"));
  }

  /** Ends a request with an unknown outcome, because of an event. */
  void timeOut(InFlightRequest request, String event) {
    end(request, timeOutOf(request, "before " + event));
  }

  private Refused timeOutOf(InFlightRequest request, String when) {
    if (request.paced && request.waiters() == 0) {
      return overdue(request);
    }
    if (request.outcome != null) {
      return request.outcome;
    }
    counters.timedOut.increment();
    String name = request.entry().form().name();
    return new Refused(
        RefusalReason.TIME_OUT,
        "no reply to " + name + " " + when + "; the request may still take effect");
  }

  private Refused overdue(InFlightRequest request) {
    counters.refused.increment();
    forget(request);
    return RequestPacing.OVERDUE;
  }

  /** Rejects all in-flight requests as not sent. The caller ensures that no node receives them. */
  public void refuseUnsent() {
    for (InFlightRequest request : open.due(InFlightRequest.NEVER)) {
      end(request, STOPPING);
    }
  }

  /** Schedules an action, which the returned deadline can cancel. */
  public TimerWheel.Deadline schedule(long afterMillis, Runnable action) {
    return wheel.schedule(wheel.nowMillis() + afterMillis, action);
  }

  /**
   * Handles a reply from a node.
   *
   * @param shard the index of the shard that sent the reply
   * @param id the id of the answered request; ignored if the reply has no id column
   */
  public void replied(String from, int shard, ClientValue client, long id, Answer.Replied answer) {
    replies.replied(from, shard, client, id, answer);
  }

  /** Handles a node's error reply, which answers a request like any other reply. */
  public void rejected(int shard, ClientValue client, long id, Refused refusal) {
    replies.rejected(shard, client, id, refusal);
  }

  /** Handles a node's notice that it could not send a reply because of the reply's size. */
  public void replyTooLarge(int shard, ClientValue client, long id, String reply) {
    replies.replyTooLarge(shard, client, id, reply);
  }

  ReplyMatcher replies() {
    return replies;
  }

  private ShardStates.State state(InFlightRequest request) {
    return shards.get(request.shard());
  }

  /** Runs due retries and timeouts. Call at least every {@link TimerWheel#TICK_MILLIS} ms. */
  public void advance(long now) {
    wheel.advance(now);
    long tick = now / TimerWheel.TICK_MILLIS;
    open.due(tick).forEach(request -> expire(request, tick));
    memory.advance(now);
    pacing.advance();
    creditChanged();
    cutover.flush();
    shards.publish(counters);
    counters.unanswered.set(unanswered());
    counters.sessions.set(sessions.size());
  }

  public RequestCounters counters() {
    return counters;
  }

  /**
   * Returns whether a request that arrived before a time, as of {@link System#nanoTime}, is open.
   */
  public boolean hasRequestFromBefore(long nanos) {
    return open.due(InFlightRequest.NEVER).stream()
        .anyMatch(one -> one.arrivedNanos() - nanos <= 0);
  }

  long nowMillis() {
    return wheel.nowMillis();
  }

  int sessions() {
    return sessions.size();
  }

  public int unanswered() {
    return open.size();
  }

  private InFlightRequest begin(
      Session session, RequestType entry, int shard, Submission submission, long fingerprint) {
    InFlightRequest request = open.begin(session, submission.id(), entry, wheel.nowMillis());
    request.shard(shard);
    request.arrived(nodes.passNanos());
    long digest =
        fingerprint != RequestFingerprints.UNKNOWN
            ? fingerprint
            : fingerprints.of(session.client(), entry, submission);
    request.fill(submission, fingerprint);
    request.describe(entry.number(), request.row().size(), digest, submission.waiter().origin());
    memory.acquire(shard, request.fieldBytes);
    if (fingerprint != RequestFingerprints.UNKNOWN) {
      fingerprints.put(session.client(), submission.id(), fingerprint);
    }
    counters.shards.get(shard).requests.increment();
    return request;
  }

  private void send(InFlightRequest request, Submission submission, int unshardedFirst) {
    request.instance(unshardedFirst);
    if (request.entry().form().answered()) {
      open.add(request);
      await(request, submission);
    } else {
      request.session().opened();
    }
    if (cutover.isActive()) {
      cutover.add(request);
    } else {
      sendToNodes(request);
    }
  }

  void sendToNodes(InFlightRequest request) {
    if (request.entry().form().answered()) {
      pacing.submit(request);
    } else {
      delivery.send(request);
      discard(request);
    }
  }

  /** Releases a request without replies. */
  void discard(InFlightRequest request) {
    memory.release(request.shard(), request.fieldBytes);
    replies.ended(request);
    request.session().closed(request);
    sessions.closeIfUnused(request.session());
    open.giveBack(request);
  }

  /** Sends or rejects the requests that wait for credit. Call this after each grant. */
  public void creditChanged() {
    if (!cutover.isActive()) {
      delivery.release(this::fail);
    }
  }

  private void join(InFlightRequest request, Submission again) {
    if (!request.canAnswer(again)
        || request.waiters() >= limits.waitersPerRequest()
        || !memory.fits(request.shard(), 0)) {
      counters.refused.increment();
      again
          .waiter()
          .ended(request.id(), state(request).admission().refusal(request.entry().part()));
      return;
    }
    counters.repeated.increment();
    if (request.waiters() > request.joined) {
      request.joined++;
      memory.acquire(request.shard(), 0);
    }
    await(request, again);
    if (cutover.isActive()) {
      cutover.repeat(request);
    } else {
      pacing.repeat(request);
    }
  }

  private void await(InFlightRequest request, Submission submission) {
    long wait = Math.min(submission.timeoutMillis(), limits.timeoutMillisMax());
    request.await(open.waiting(submission.waiter(), wheel.tickAfter(wait), wait));
    open.plan(request);
  }

  /** Removes a waiter without notifying it, and abandons the request if it has no other. */
  void withdraw(ClientValue client, long id, Waiter waiter) {
    InFlightRequest request = open.find(client, id);
    if (request != null) {
      request.withdraw(waiter);
      closeIfAbandoned(request);
    }
  }

  /** Forgets a request that is not the owner of its id, so that the owner can still be retried. */
  void forget(InFlightRequest request) {
    fingerprints.put(request.session().client(), request.id(), RequestFingerprints.UNKNOWN);
  }

  private void refuse(Session session, long id, Waiter waiter, Refused refusal) {
    sessions.closeIfUnused(session);
    waiter.ended(id, refusal);
  }

  /** Processes a request's due retry and timeouts. */
  private void expire(InFlightRequest request, long tick) {
    if (request.takeRetry(tick)) {
      Refused outcome = request.outcome;
      if (outcome != null) {
        end(request, request.paced ? overdue(request) : outcome);
        return;
      }
      if (cutover.isActive()) {
        cutover.retry(request);
      } else {
        pacing.retry(request);
      }
    }
    for (InFlightRequest.Waiting over : request.takeOverdue(tick)) {
      over.waiter().ended(request.id(), timeOutOf(request, "within " + over.waitMillis() + " ms"));
    }
    open.plan(request);
    closeIfAbandoned(request);
  }

  private void closeIfAbandoned(InFlightRequest request) {
    if (request.waiters() == 0) {
      close(request);
      open.giveBack(request);
    }
  }

  void fail(InFlightRequest request, Refused error) {
    counters.errors(error.reason()).increment();
    end(request, error);
  }

  void end(InFlightRequest request, Answer answer) {
    close(request);
    request.end(answer);
    open.giveBack(request);
  }

  private void close(InFlightRequest request) {
    pacing.remove(request);
    open.remove(request);
    replies.ended(request);
    delivery.remove(request);
    cutover.remove(request);
    state(request).admission().release(request.entry().part());
    memory.release(request.shard(), request.fieldBytes);
    for (; request.joined > 0; request.joined--) {
      memory.release(request.shard(), 0);
    }
    sessions.closeIfUnused(request.session());
    if (request.answered) {
      pacing.release(request.shard());
    }
  }
}
