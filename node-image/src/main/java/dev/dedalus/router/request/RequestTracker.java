package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.courier.Low;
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
public final class RequestTracker implements RequestPath {
  /**
   * The initial delay before an unanswered {@code to any} request may be retried at another
   * instance ({@link RetryPolicy}). Later retries back off exponentially.
   */
  static final long RETRY_MILLIS = 1_000;

  /** The rejection of a request whose session does not fit the session table. */
  static final Refused TOO_MANY_SESSIONS =
      new Refused(
          RefusalReason.BUSY,
          "the router has too many sessions in use; the request was not sent, retry it later");

  private final NodeLinks nodes;
  private final OwnNodes ownNodes;
  private final Admission admission;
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

    NodeDelivery delivery =
        new NodeDelivery(entries, placement, nodes, shards, open, wheel, counters);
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
    this.admission = new Admission(shards, memory, counters, limits.requestersPerRequest());
    this.ownNodes = new OwnNodes(this, shards, pacing, delivery);
    this.cutover = new Cutover(this, open, ownNodes, wheel, limits.window());
    this.replies = new ReplyMatcher(this, entries, sessions, open, delivery, pacing, nodes);
  }

  @Override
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
      Session session,
      RequestType entry,
      WireInput fields,
      long timeoutMillis,
      Requester requester) {
    submitNext(session, entry, shard(entry, fields), fields, timeoutMillis, requester);
  }

  @Override
  public void submitNext(
      Session session,
      RequestType entry,
      int shard,
      WireInput fields,
      long timeoutMillis,
      Requester requester) {
    GeneratedIds ids = session.generatedIds();
    long id = ids.next();
    if (admit(session, entry, shard, id, fields, requester)) {
      Submission submission = new Submission(id, ids.low(shard), fields, timeoutMillis, requester);
      InFlightRequest request =
          begin(session, entry, shard, submission, RequestFingerprints.UNKNOWN);
      ids.assigned(request);
      send(request, submission, Math.floorMod(id, entry.instances()));
    }
  }

  /**
   * Sends a request with an id that the client chose. If a request with this id is already in
   * flight, it is resent and gains another requester. Without shards or a known leader, all {@code
   * to any} requests of a session go to the same instance while that instance is reachable.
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
          request.requester(),
          RequestFingerprints.refusal(client, request.id()));
    } else if (same != null) {
      join(same, request);
    } else if (entry.storesAnswer() && session.hasFreed(request.id())) {
      counters.errors(RefusalReason.ANSWER_FREED).increment();
      refuse(session, request.id(), request.requester(), Refused.ANSWER_FREED);
    } else {
      int shard = shard(entry, request.fields());
      if (admit(session, entry, shard, request.id(), request.fields(), request.requester())) {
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
      request.requester().ended(request.id(), TOO_MANY_SESSIONS);
    }
  }

  @Override
  public int shard(RequestType entry, WireInput fields) {
    return shardKeys.of(entry, fields);
  }

  /** Returns true if a new request may begin, and rejects it otherwise. */
  private boolean admit(
      Session session,
      RequestType entry,
      int shard,
      long id,
      WireInput fields,
      Requester requester) {
    Refused refusal = admission.check(destination(), entry, shard, fields.left());
    if (refusal != null) {
      refuse(session, id, requester, refusal);
    }
    return refusal == null;
  }

  private Destination destination() {
    return cutover.isActive() ? cutover : ownNodes;
  }

  /** Rejects new requests from now on. Retries of in-flight requests are still accepted. */
  public void stop() {
    admission.stop();
  }

  public boolean isStopping() {
    return admission.isStopping();
  }

  /** Returns the state of this router in a live migration. */
  public Cutover cutover() {
    return cutover;
  }

  @Override
  public boolean isCuttingOver() {
    return cutover.isActive();
  }

  @Override
  public boolean isForwarding() {
    return cutover.isForwarding();
  }

  @Override
  public MemoryPools memory() {
    return memory;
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
    Refused error = request.progress.error();
    boolean isUnsent =
        request.progress.is(RequestState.QUEUED) || RequestPacing.OVERDUE.equals(error);
    if (isUnsent && request.requesters() == 0) {
      return overdue(request);
    }
    if (error != null) {
      return error;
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
      end(request, Refused.STOPPING);
    }
  }

  @Override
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

  @Override
  public void withheld(
      String from, int shard, ClientValue client, long id, Low.WaitAttempt attempt) {
    replies.withheld(from, shard, client, id, attempt);
  }

  /** Runs due retries and timeouts. Call at least every {@link TimerWheel#TICK_MILLIS} ms. */
  public void advance(long now) {
    wheel.advance(now);
    long tick = now / TimerWheel.TICK_MILLIS;
    open.due(tick).forEach(request -> expire(request, tick));
    memory.advance(now);
    pacing.advance();
    destination().flush();
    shards.publish(counters);
    counters.unanswered.set(unanswered());
    counters.sessions.set(sessions.size());
  }

  @Override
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

  @Override
  public long nowMillis() {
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
    admission.reserve(request, submission.fields().left());
    request.fill(submission, fingerprint);
    request.describe(entry.number(), request.row().size(), digest, submission.requester().origin());

    if (fingerprint != RequestFingerprints.UNKNOWN) {
      fingerprints.put(session.client(), submission.id(), fingerprint);
    }
    counters.shards.get(shard).requests.increment();
    shardKeys.sample(request, counters.keyRanges);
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
    destination().add(request);
  }

  /** Releases a request without replies. */
  void discard(InFlightRequest request) {
    admission.release(request);
    replies.ended(request);
    request.session().closed(request);
    sessions.closeIfUnused(request.session());
    open.giveBack(request);
  }

  /** Sends or rejects the requests that wait for credit. Call this after each grant. */
  public void creditChanged() {
    destination().flush();
  }

  private void join(InFlightRequest request, Submission again) {
    Refused refusal = admission.join(request, again);
    if (refusal != null) {
      again.requester().ended(request.id(), refusal);
      return;
    }
    counters.repeated.increment();
    await(request, again);
    destination().repeat(request);
  }

  private void await(InFlightRequest request, Submission submission) {
    long wait = Math.min(submission.timeoutMillis(), limits.timeoutMillisMax());
    request.await(open.timed(submission.requester(), wheel.tickAfter(wait), wait));
    open.plan(request);
  }

  /** Removes a requester without notifying it, and abandons the request if it has no other. */
  void withdraw(ClientValue client, long id, Requester requester) {
    InFlightRequest request = open.find(client, id);
    if (request != null) {
      request.withdraw(requester);
      closeIfAbandoned(request);
    }
  }

  /** Forgets a request that is not the owner of its id, so that the owner can still be retried. */
  void forget(InFlightRequest request) {
    fingerprints.put(request.session().client(), request.id(), RequestFingerprints.UNKNOWN);
  }

  private void refuse(Session session, long id, Requester requester, Refused refusal) {
    sessions.closeIfUnused(session);
    requester.ended(id, refusal);
  }

  /** Processes a request's due retry and timeouts. */
  private void expire(InFlightRequest request, long tick) {
    if (request.takeRetry(tick)) {
      Refused error = request.progress.error();
      if (error != null) {
        end(request, error.equals(RequestPacing.OVERDUE) ? overdue(request) : error);
        return;
      }
      destination().retry(request);
    }
    for (InFlightRequest.TimedRequester over : request.takeOverdue(tick)) {
      over.requester()
          .ended(request.id(), timeOutOf(request, "within " + over.waitMillis() + " ms"));
    }
    open.plan(request);
    closeIfAbandoned(request);
  }

  private void closeIfAbandoned(InFlightRequest request) {
    if (request.requesters() == 0) {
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
    ownNodes.remove(request);
    cutover.remove(request);
    open.remove(request);
    replies.ended(request);
    admission.release(request);
    sessions.closeIfUnused(request.session());
    if (request.progress.isAnswered()) {
      pacing.release(request.shard());
    }
  }
}
