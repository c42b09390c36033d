package dev.dedalus.router.request;

import dev.dedalus.placement.Placement;
import java.util.List;
import java.util.function.BiConsumer;

/** Takes requests to the nodes of this plan: waits for credit, sends them, and retries them. */
final class NodeDelivery {
  /** The delay before a retry that the policy declined is considered again. */
  private static final long LOOK_AGAIN_MILLIS = 250;

  private final RequestDispatcher dispatcher;
  private final LeaderHints leaders;
  private final ShardStates shards;
  private final InFlightRequests open;
  private final TimerWheel clock;
  private final RequestCounters counters;

  NodeDelivery(
      List<RequestType> entries,
      Placement placement,
      NodeLinks nodes,
      ShardStates shards,
      InFlightRequests open,
      TimerWheel clock,
      RequestCounters counters) {
    this.dispatcher = new RequestDispatcher(entries, placement, nodes);
    this.leaders = new LeaderHints(entries.size(), placement);
    this.shards = shards;
    this.open = open;
    this.clock = clock;
    this.counters = counters;
    dispatcher.onBreak(this::redirect);
  }

  /** Sends a new request, whose instance is the choice for an unsharded plan. */
  void send(InFlightRequest request) {
    RequestType entry = request.entry();
    int unsharded = quota(request).leaderOr(entry, leaders.instanceFor(request));
    request.instance(policy(request).first(entry, unsharded, clock.nowMillis()));
    request.progress.awaitCredit();
    boolean admitted = quota(request).admit(request);
    if (!entry.form().answered()) {
      dispatch(request);
    } else if (admitted) {
      start(request);
    }
  }

  /** Sends a request that the client has retried. */
  void repeat(InFlightRequest request) {
    dispatcher.send(request);
  }

  /** Sends or rejects the requests that wait for credit. */
  void release(BiConsumer<InFlightRequest, Answer.Refused> reject) {
    shards.release(this::start, reject);
  }

  /** Retries a request at another instance, and returns true, if the policy allows it now. */
  boolean considerRetry(InFlightRequest request) {
    if (policy(request).take(request, clock.nowMillis())) {
      resend(request);
      scheduleRetry(request, request.nextRepeatMillis());
      return true;
    }
    postponeRetry(request);
    return false;
  }

  void postponeRetry(InFlightRequest request) {
    scheduleRetry(request, LOOK_AGAIN_MILLIS);
  }

  /** Records the reply of the node with this name. */
  void replied(InFlightRequest request, String from) {
    leaders.answered(request, from);
    answered(request);
  }

  /** Records that a node has answered a request, with a reply or a rejection. */
  void answered(InFlightRequest request) {
    counters.shards.get(request.shard()).replies.increment();
    policy(request).replied(request, clock.nowMillis());
  }

  /** Settles the credit of a request with replies that is about to enter another state. */
  void remove(InFlightRequest request) {
    if (request.progress.isAtNodes()) {
      quota(request).ended(request);
    }
  }

  /** Sends a request that has replies for the first time. */
  private void start(InFlightRequest request) {
    request.progress.send();
    request.sent(clock.nowMillis());
    scheduleRetry(request, request.nextRepeatMillis());
    open.plan(request);
    dispatch(request);
  }

  private void dispatch(InFlightRequest request) {
    counters.sent.increment();
    request.instance(dispatcher.reachable(request, request.instance()));
    dispatcher.send(request);
  }

  private void scheduleRetry(InFlightRequest request, long afterMillis) {
    if (request.entry().hasChoice()) {
      request.retry(clock.tickAfter(afterMillis));
    }
  }

  /**
   * Resends a request to the next reachable instance. That may be the same one, which can have lost
   * the request by forwarding it to an instance that has failed.
   */
  private void resend(InFlightRequest request) {
    int next = (request.instance() + 1) % request.entry().instances();
    int instance = dispatcher.reachable(request, next);
    counters.resent.increment();
    if (instance != request.instance()) {
      request.move(instance, clock.nowMillis());
    }
    dispatcher.send(request);
  }

  /**
   * Resends the requests of an unreachable instance, which may have stopped before reading them.
   */
  private void redirect() {
    for (InFlightRequest request : open.due(InFlightRequest.NEVER)) {
      if (request.progress.is(RequestState.SENT)
          && dispatcher.reachable(request, request.instance()) != request.instance()) {
        resend(request);
      }
    }
  }

  private RetryPolicy policy(InFlightRequest request) {
    return shards.get(request.shard()).retryPolicy();
  }

  private QuotaAdmission quota(InFlightRequest request) {
    return shards.get(request.shard()).quota();
  }
}
