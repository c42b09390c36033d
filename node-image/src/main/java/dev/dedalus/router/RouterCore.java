package dev.dedalus.router;

import dev.dedalus.client.FlushPass;
import dev.dedalus.client.Opened;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Placement;
import dev.dedalus.quota.CreditLedger;
import dev.dedalus.router.binary.BinaryApi;
import dev.dedalus.router.http.HttpApi;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.ClientCounters;
import dev.dedalus.router.request.ForwardedRequests;
import dev.dedalus.router.request.NodeLinks;
import dev.dedalus.router.request.ProgramCatalogue;
import dev.dedalus.router.request.ProgramRejection;
import dev.dedalus.router.request.ReplyType;
import dev.dedalus.router.request.RequestForwarder;
import dev.dedalus.router.request.RequestTracker;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.router.request.RouterLinks;
import dev.dedalus.router.request.RoutingRequestSink;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.router.request.SuccessorLinks;
import dev.dedalus.router.request.TimerWheel;
import dev.dedalus.router.service.ServiceSink;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.transport.deployment.DeploymentId;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;
import java.util.Optional;

/**
 * The request path of a router, without sockets, threads or clocks. {@code RouterProcess}, {@link
 * DirectRouter} and simulations supply those. Used by one thread.
 */
public final class RouterCore {
  /** More than a frame adds to a reply. */
  private static final int HEADER_BYTES = 64;

  private final String title;
  private final RouterLimits limits;
  private final SessionNumbers numbers;
  private final FlushPass pass;
  private final Opened greeting;
  private final List<RequestType> requests;
  private final List<ReplyType> replies;
  private final RequestTracker tracker;
  private final RequestForwarder forwarder;
  private final ForwardedRequests forwarded;
  private final ServiceSink sink;

  /** The connections of a router to the other processes of its plan. */
  public record Peers(NodeLinks nodes, RouterLinks routers, CreditLedger credit) {}

  /** Creates a router whose clock is at 0. */
  public RouterCore(
      Placement placement,
      Optional<DeploymentId> deployment,
      RouterLimits limits,
      SessionNumbers numbers,
      Peers peers,
      FlushPass pass) {
    this.title = placement.program().source().name();
    this.limits = limits;
    this.numbers = numbers;
    this.pass = pass;
    this.greeting = ProgramCatalogue.greeting(placement.program(), limits, deployment);
    this.requests = RequestType.of(placement, greeting.catalogue());
    this.replies = ReplyType.of(placement.program(), greeting.catalogue());
    this.tracker =
        new RequestTracker(requests, placement, peers.nodes(), peers.credit(), limits, 0);
    this.forwarder =
        new RequestForwarder(numbers.router(), tracker, replies, peers.routers(), limits);
    this.forwarded = new ForwardedRequests(tracker, requests, peers.routers());
    this.sink =
        new ServiceSink(
            placement,
            new RoutingRequestSink(tracker, numbers, forwarder),
            tracker,
            numbers,
            peers.nodes(),
            peers.credit(),
            pass);
  }

  /** Returns the entry for all requests. */
  public ServiceSink sink() {
    return sink;
  }

  public RequestTracker tracker() {
    return tracker;
  }

  public RequestForwarder forwarder() {
    return forwarder;
  }

  public ForwardedRequests forwarded() {
    return forwarded;
  }

  /** Returns the types of requests, by number. */
  public List<RequestType> requests() {
    return requests;
  }

  List<ReplyType> replies() {
    return replies;
  }

  Opened greeting() {
    return greeting;
  }

  HttpApi httpApi(ClientCounters counters) {
    HttpApi.Backend backend = new HttpApi.Backend(sink, tracker, numbers, pass, counters);
    return new HttpApi(title, requests, replies, backend, limits);
  }

  BinaryApi binaryApi(ClientCounters counters) {
    return new BinaryApi(greeting, requests, tracker, numbers, sink, limits, counters);
  }

  /**
   * Runs what is due. Call this at least every {@link TimerWheel#TICK_MILLIS} ms.
   *
   * @param hasAddresses whether the nodes can be reached, so that background work can start
   */
  public void advance(long nowMillis, boolean hasAddresses) {
    tracker.advance(nowMillis);
    if (hasAddresses) {
      sink.advance();
    }
    forwarder.review();
  }

  /** Takes a node's decoded message to a client. */
  public void deliver(String node, int shard, ClientValue client, Fact message) {
    Row row = message.row();
    int number = greeting.catalogue().replyNumber(message.relation());
    if (number >= 0) {
      ReplyType reply = replies.get(number);
      long id = reply.hasId() ? ((Value.IntValue) row.get(reply.idColumn())).value() : 0;
      WireInput bytes = reply.codec().bytes(row);
      if (bytes.left() > FrameLayout.BODY_BYTES_MAX - HEADER_BYTES) {
        tracker.replyTooLarge(shard, client, id, reply.name());
      } else {
        tracker.replied(node, shard, client, id, new Answer.Replied(reply, bytes));
      }
    } else if (RouterProtocol.isReply(message.relation())) {
      sink.received(node, shard, client, message.relation(), row);
    } else {
      ProgramRejection rejection = ProgramRejection.of(row);
      tracker.rejected(shard, client, rejection.id(), rejection.refusal());
    }
  }

  /** Queues new requests for a migration. */
  public void hold() {
    tracker.cutover().hold();
  }

  /** Returns whether a node or a home router has a request that it has not answered. */
  boolean awaitsAnswers() {
    return tracker.cutover().awaitsNodes() || forwarder.awaitsHomes();
  }

  /** Ends a hold, unless the router forwards. */
  public void resume() {
    tracker.cutover().resume();
    forwarder.review();
  }

  /** Sends the held and all later requests to the next plan, irreversibly. */
  public void forward(SuccessorLinks successors) {
    tracker.cutover().forward(successors);
    forwarder.review();
  }

  /** Rejects new requests, and ends the open ones without waiting for their replies. */
  public void stopNow() {
    tracker.stop();
    sink.waiting().drain();
    forwarder.giveUp();
    tracker.giveUp();
  }
}
