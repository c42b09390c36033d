package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.ShardRange;
import dev.dedalus.router.memory.BufferPool;
import dev.dedalus.router.pacing.FailureThrottle;
import dev.dedalus.router.pacing.NodeWindow;
import dev.dedalus.router.pacing.PacedRequest;
import dev.dedalus.router.pacing.RequestProfile;
import dev.dedalus.router.pacing.RequestTraits;
import dev.dedalus.router.request.Answer.Refused;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value.ClientValue;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Takes admitted requests through their shard's {@link FailureThrottle} and {@link NodeWindow} to
 * {@link NodeDelivery}. A waiting request whose id the router chose gets a new id when it is sent.
 * It would otherwise hold down the session's {@code low}, and the nodes would retain all later
 * answers.
 */
final class RequestPacing implements NodeWindow.Sender {
  /** The rejection of a request whose time has run out while it waited. */
  static final Refused OVERDUE =
      new Refused(
          RefusalReason.BUSY,
          "the request waited too long behind large, unanswered or failing requests; it was not sent, retry it later");

  /** The elements of a set become rows or objects in a node. */
  private static final int SET_WEIGHT = 4;

  /** A request that has waited needs a quarter of that time for its reply, up to this limit. */
  private static final long RESERVE_MILLIS_MAX = 2_000;

  private static final long EXPIRY_PERIOD_MILLIS = 250;
  private static final int ABANDONED_MAX = 1_024;

  private record RequestId(ClientValue client, long id) {}

  private record Attempt(RequestTraits traits, long sentMillis) {}

  private final InFlightRequests open;
  private final NodeDelivery delivery;
  private final NodeLinks nodes;
  private final TimerWheel clock;
  private final RequestCounters counters;
  private final BufferPool unread;
  private final ShardKeys keys;
  private final NodeWindow[] windows;
  private final FailureThrottle[] throttles;

  /** The latest requests that timed out, whose failure may still arrive. */
  private final SequencedMap<RequestId, Attempt> abandoned = new LinkedHashMap<>();

  private int waiting;
  private long expiredMillis;

  RequestPacing(
      List<RequestType> entries,
      Placement placement,
      int routers,
      InFlightRequests open,
      NodeDelivery delivery,
      NodeLinks nodes,
      TimerWheel clock,
      RequestCounters counters,
      BufferPool unread) {
    this.open = open;
    this.delivery = delivery;
    this.nodes = nodes;
    this.clock = clock;
    this.counters = counters;
    this.unread = unread;
    this.keys = new ShardKeys(placement, entries);
    this.windows = new NodeWindow[placement.shards()];
    this.throttles = new FailureThrottle[placement.shards()];
    Arrays.setAll(throttles, _ -> new FailureThrottle(routers));
    List<RequestProfile> profiles =
        entries.stream().map(entry -> profile(placement.program(), entry)).toList();
    int first = 0;
    while (first < windows.length) {
      ShardRange range = widestRange(placement, first);
      Arrays.fill(windows, first, range.end(), new NodeWindow(range, profiles, routers, unread));
      first = range.end();
    }
  }

  /** Returns the shards from an index on that share a node with that shard. */
  private static ShardRange widestRange(Placement placement, int first) {
    int end =
        placement.nodes().stream()
            .map(placement::shardsOf)
            .filter(range -> range.contains(first))
            .mapToInt(ShardRange::end)
            .max()
            .orElse(placement.shards());
    return new ShardRange(first, end, placement.shards());
  }

  private static RequestProfile profile(CheckedProgram program, RequestType entry) {
    return new RequestProfile(
        entry.answerSize() != AnswerSize.NONE,
        entry.answerSize() == AnswerSize.VARIABLE
            || AnswerSize.mayReturnStoredValues(program, entry.form()),
        weight(program, List.of(entry.form().name())),
        weight(program, entry.form().replies()));
  }

  private static int weight(CheckedProgram program, List<String> relations) {
    boolean hasSet =
        relations.stream()
            .flatMap(name -> program.global(name).columns().stream())
            .anyMatch(column -> column.type() instanceof Type.SetOf);
    return hasSet ? SET_WEIGHT : 1;
  }

  /** Sends a request that has replies, now or later. */
  void submit(InFlightRequest request) {
    if (passThrottle(request) && windows[request.shard()].admit(request)) {
      send(request);
      return;
    }
    request.progress.queue();
    waiting++;
    request.session().releaseId(request);
  }

  private boolean passThrottle(InFlightRequest request) {
    FailureThrottle throttle = throttles[request.shard()];
    long now = nowMillis();
    if (!throttle.isActive(now) || throttle.admit(request, traits(request), now)) {
      return true;
    }
    counters.delayed.increment();
    return false;
  }

  @Override
  public boolean divert(PacedRequest paced) {
    InFlightRequest request = (InFlightRequest) paced;
    long waited = clock.nowMillis() - request.sentMillis();
    if (request.remainingMillis(clock.nowMillis()) < Math.min(waited / 4, RESERVE_MILLIS_MAX)) {
      // Under lasting overload, every request would otherwise time out just after it was sent.
      throttles[request.shard()].remove(request);
      waiting--;
      endLater(request, OVERDUE, 0);
      return true;
    }
    return !passThrottle(request);
  }

  @Override
  public void send(PacedRequest paced) {
    InFlightRequest request = (InFlightRequest) paced;
    if (request.progress.is(RequestState.QUEUED)) {
      endWait(request);
    }
    request.releasedMillis = nowMillis();
    delivery.send(request);
  }

  private void endWait(InFlightRequest request) {
    waiting--;
    if (request.fingerprint() == RequestFingerprints.UNKNOWN) {
      GeneratedIds ids = request.session().generatedIds();
      open.remove(request);
      request.renumber(ids.next(), ids.low(request.shard()));
      ids.assigned(request);
      open.add(request);
      open.plan(request);
    }
  }

  private void endLater(InFlightRequest request, Refused outcome, long afterMillis) {
    request.progress.fail(outcome);
    request.retry(clock.tickAfter(afterMillis));
    open.plan(request);
  }

  /** Removes and returns the waiting requests, in the order of their arrival. */
  List<InFlightRequest> takeWaiting() {
    List<InFlightRequest> taken = open.due(InFlightRequest.NEVER);
    taken.removeIf(request -> !request.progress.is(RequestState.QUEUED));
    taken.sort(
        Comparator.comparingLong(InFlightRequest::arrivedNanos)
            .thenComparingLong(InFlightRequest::id));
    for (InFlightRequest request : taken) {
      leave(request);
      endWait(request);
    }
    return taken;
  }

  /** Sends a request again because its client has retried it, if the window allows that. */
  void repeat(InFlightRequest request) {
    NodeWindow window = windows[request.shard()];
    if (request.progress.is(RequestState.SENT) && window.mayResend(request)) {
      window.resent(request);
      delivery.repeat(request);
    }
  }

  /** Handles a request whose retry is due. */
  void retry(InFlightRequest request) {
    NodeWindow window = windows[request.shard()];
    if (!window.mayResend(request)) {
      delivery.postponeRetry(request);
    } else if (delivery.considerRetry(request)) {
      window.resent(request);
    }
  }

  /** Records a node's answer other than a failure. */
  void answered(InFlightRequest request, int replyBytes) {
    FailureThrottle throttle = throttles[request.shard()];
    long now = nowMillis();
    request.progress.answer();
    throttle.answered(now);
    throttle.served(Math.max(0, now - request.releasedMillis));
    if (throttle.wantsSuccess(now)) {
      throttle.succeeded(request, traits(request), now);
    }
    windows[request.shard()].replied(request, replyBytes);
  }

  /** Records a failure. Returns true if it is withheld, and ends the request later. */
  boolean failed(InFlightRequest request, Refused failure) {
    FailureThrottle throttle = throttles[request.shard()];
    long now = nowMillis();
    request.progress.answer();
    throttle.answered(now);
    long cost = throttle.takeCostMillis(request.releasedMillis);
    if (cost == 0) {
      return false;
    }
    windows[request.shard()].failed(request);
    long delay = throttle.failed(traits(request), request.releasedMillis, cost, now);
    if (delay == 0) {
      return false;
    }
    counters.delayed.increment();
    leave(request);
    delivery.remove(request);
    request.session().releaseId(request);
    endLater(request, failure, delay);
    return true;
  }

  /** Records the failure of a request that has already ended. */
  void failedLate(int shard, ClientValue client, long id) {
    Attempt attempt = abandoned.remove(new RequestId(client, id));
    if (attempt != null) {
      FailureThrottle throttle = throttles[shard];
      throttle.answered(nowMillis());
      long cost = throttle.takeCostMillis(attempt.sentMillis());
      if (cost > 0) {
        throttle.failed(attempt.traits(), attempt.sentMillis(), cost, nowMillis());
      }
    }
  }

  /** Forgets a request that is about to end. */
  void remove(InFlightRequest request) {
    if (request.progress.is(RequestState.QUEUED)) {
      waiting--;
    } else if (!request.progress.isAnswered() && request.progress.is(RequestState.SENT)) {
      windows[request.shard()].abandon(request);
      abandoned.put(
          new RequestId(request.session().client(), request.id()),
          new Attempt(traits(request), request.releasedMillis));
      if (abandoned.size() > ABANDONED_MAX) {
        abandoned.pollFirstEntry();
      }
    }
    leave(request);
  }

  private void leave(InFlightRequest request) {
    throttles[request.shard()].remove(request);
    windows[request.shard()].remove(request, request.older);
  }

  /** Sends the requests that no longer need to wait for a shard or its nodes. Ends no request. */
  void release(int shard) {
    if (waiting == 0) {
      return;
    }
    NodeWindow window = windows[shard];
    window.release(this);
    if (throttles[shard].hasWaiting()) {
      throttles[shard].release(
          nowMillis(),
          request -> {
            if (!divert(request) && window.admit(request)) {
              send(request);
            }
          });
    }
  }

  /** Lets charges and pauses expire. Call this every tick. */
  void advance() {
    long now = clock.nowMillis();
    for (NodeWindow window : windows) {
      window.advance(now);
    }
    if (now - expiredMillis >= EXPIRY_PERIOD_MILLIS) {
      expiredMillis = now;
      open.due(InFlightRequest.NEVER).forEach(one -> windows[one.shard()].expire(one));
    }
    if (waiting > 0) {
      unread.relieve();
    }
    for (int shard = 0; shard < windows.length; shard++) {
      release(shard);
    }
    counters.waiting.set(waiting);
  }

  private RequestTraits traits(InFlightRequest request) {
    return request.traits(keys.hash(request));
  }

  /** The throttle needs a finer clock than the timer's. */
  private long nowMillis() {
    return nodes.passNanos() / 1_000_000;
  }
}
