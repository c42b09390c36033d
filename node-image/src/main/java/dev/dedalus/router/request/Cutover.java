package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.transport.HomeRouter;
import dev.dedalus.transport.forwarding.Forward;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides where the requests of a {@link RequestTracker} go during a live migration. A router that
 * <em>holds</em> queues them. It then either <em>resumes</em>, and sends them to its own nodes, or
 * <em>forwards</em> them to the routers of the next plan, its <em>successors</em>, from then on
 * (docs/decisions/0059-routers-forward-across-plans.md).
 */
public final class Cutover {
  /** How long the old nodes' reply may still take, if its request cannot be sent again. */
  static final long GRACE_MILLIS = 250;

  /** The delay before a request that a successor has rejected is offered again. */
  static final long RETRY_MILLIS = 100;

  private static final Answer.Refused QUEUE_FULL =
      new Answer.Refused(
          RefusalReason.BUSY,
          "too many requests wait for a migration; the request was not sent, retry it later");

  private final RequestTracker tracker;
  private final InFlightRequests open;
  private final NodeDelivery nodes;
  private final TimerWheel clock;
  private final int oneWayMax;
  private final SequencedSet<InFlightRequest> queue = new LinkedHashSet<>();
  private final Map<Long, InFlightRequest> byTicket = new LinkedHashMap<>();

  /** The number of queued requests without replies, which no window counts. */
  private int oneWay;

  private long lastTicket;
  private boolean active;
  private @Nullable SuccessorLinks successors;

  Cutover(
      RequestTracker tracker,
      InFlightRequests open,
      NodeDelivery nodes,
      TimerWheel clock,
      int oneWayMax) {
    this.tracker = tracker;
    this.open = open;
    this.nodes = nodes;
    this.clock = clock;
    this.oneWayMax = oneWayMax;
  }

  /** Returns whether the router holds or forwards, and thus sends nothing to its own nodes. */
  public boolean isActive() {
    return active;
  }

  public boolean isForwarding() {
    return successors != null;
  }

  /** Returns whether a request is queued. */
  public boolean hasQueued() {
    return !queue.isEmpty();
  }

  /** Returns whether the own nodes have a request that they have not answered. */
  public boolean awaitsNodes() {
    return open.due(InFlightRequest.NEVER).stream().anyMatch(one -> one.atNodes && one.wasSent);
  }

  /** Queues new requests, and suspends retries. */
  public void hold() {
    active = true;
    queue.addAll(tracker.takeWaiting());
  }

  /** Ends a hold, and sends the queued requests to the own nodes. Does nothing once forwarding. */
  public void resume() {
    if (!active || isForwarding()) {
      return;
    }
    active = false;
    tracker.creditChanged();
    while (!queue.isEmpty()) {
      tracker.sendToNodes(dequeue());
    }
  }

  /** Sends all requests to the successors from now on. A further call replaces the links. */
  public void forward(SuccessorLinks links) {
    boolean first = !isForwarding();
    hold();
    successors = links;
    if (first) {
      takeFromNodes();
    }
    flush();
  }

  private void takeFromNodes() {
    List<InFlightRequest> earlier = open.due(InFlightRequest.NEVER);
    earlier.removeIf(one -> !one.atNodes || (one.wasSent && !one.entry().isRepeatable()));
    earlier.sort(
        Comparator.comparingLong(InFlightRequest::arrivedNanos)
            .thenComparingLong(InFlightRequest::id));
    for (InFlightRequest request : earlier.reversed()) {
      nodes.remove(request);
      request.retry(InFlightRequest.NEVER);
      queue.addFirst(request);
    }
    tracker.schedule(GRACE_MILLIS, this::abandonNodes);
  }

  private void abandonNodes() {
    for (InFlightRequest request : open.due(InFlightRequest.NEVER)) {
      if (request.atNodes) {
        tracker.timeOut(request, "the migration switched plans");
      }
    }
  }

  /** Returns the rejection of a new request, or null if the cutover admits it. */
  Answer.@Nullable Refused refusal(RequestType entry) {
    if (!active) {
      return null;
    }
    if (isChanged(entry)) {
      return changed(entry);
    }
    return oneWay >= oneWayMax && !entry.form().answered() ? QUEUE_FULL : null;
  }

  /** Takes a new request while the cutover {@linkplain #isActive is active}. */
  void add(InFlightRequest request) {
    oneWay += request.entry().form().answered() ? 0 : 1;
    queue.add(request);
    flush();
  }

  /** Handles a client's retry of a request. */
  void repeat(InFlightRequest request) {
    if (request.ticket != 0) {
      takeBack(request);
      add(request);
    }
  }

  /** Handles a request whose retry is due. */
  void retry(InFlightRequest request) {
    if (request.atNodes) {
      nodes.postponeRetry(request);
    } else if (request.ticket == 0) {
      // The tracker's next flush sends it. A rejection here would end a request that is in use.
      queue.add(request);
    }
  }

  /** Forgets a request that has ended. */
  void remove(InFlightRequest request) {
    if (active) {
      queue.remove(request);
      byTicket.remove(request.ticket);
    }
  }

  /** Forwards the queued requests, in order, as far as the connections take them. */
  public void flush() {
    SuccessorLinks links = successors;
    while (links != null && links.count() > 0 && !queue.isEmpty()) {
      int successor = choose(links, queue.getFirst());
      if (successor < 0 || !links.isWritable(successor)) {
        return;
      }
      send(links, successor, dequeue());
    }
  }

  private InFlightRequest dequeue() {
    InFlightRequest first = queue.removeFirst();
    oneWay -= first.entry().form().answered() ? 0 : 1;
    return first;
  }

  /** Prefers the session's home, and then takes turns. Returns -1 if no successor is connected. */
  private static int choose(SuccessorLinks links, InFlightRequest request) {
    int first =
        request.successor < 0
            ? HomeRouter.of(request.session().client(), links.count())
            : request.successor + 1;
    for (int i = 0; i < links.count(); i++) {
      int successor = (first + i) % links.count();
      if (links.isOpen(successor)) {
        return successor;
      }
    }
    return -1;
  }

  private void send(SuccessorLinks links, int successor, InFlightRequest request) {
    RequestType entry = request.entry();
    boolean accepted = links.accepts(successor, entry);
    if (accepted) {
      if (entry.form().answered()) {
        request.ticket = ++lastTicket;
        request.successor = successor;
        byTicket.put(request.ticket, request);
      }
      links.send(
          successor,
          new Forward(
              request.ticket,
              request.session().client(),
              entry.number(),
              request.id(),
              request.low(),
              (int) request.remainingMillis(clock.nowMillis()),
              request.wasSent,
              entry.rows().fieldsOf(request.row())));
    }
    if (!entry.form().answered()) {
      tracker.discard(request);
    } else if (!accepted && request.wasSent) {
      tracker.timeOut(request, "a new program changed this request");
    } else if (!accepted) {
      tracker.end(request, changed(entry));
    }
  }

  /** Returns whether a request must be rejected, because the next plan has changed it. */
  private boolean isChanged(RequestType entry) {
    SuccessorLinks links = successors;
    for (int i = 0; links != null && i < links.count(); i++) {
      if (links.isOpen(i)) {
        return !links.accepts(i, entry);
      }
    }
    return false;
  }

  private static Answer.Refused changed(RequestType entry) {
    return new Answer.Refused(
        RefusalReason.STOPPING,
        "a new program has changed or removed "
            + entry.form().name()
            + "; the request was not sent, connect again and retry it");
  }

  /** Handles a successor's outcome for a ticket. */
  public void answered(long ticket, Answer answer) {
    InFlightRequest request = byTicket.remove(ticket);
    if (request == null) {
      return;
    }
    request.ticket = 0;
    if (answer instanceof Answer.Refused refused && isRetried(request, refused)) {
      request.wasSent |= !refused.isTemporary();
      request.retry(clock.tickAfter(RETRY_MILLIS));
      open.plan(request);
    } else {
      tracker.end(request, answer);
    }
  }

  /** A successor that shuts down reports a timeout before the request's time is over. */
  private static boolean isRetried(InFlightRequest request, Answer.Refused refused) {
    if (refused.reason() == RefusalReason.TIME_OUT) {
      return request.entry().isRepeatable();
    }
    return refused.isTemporary() && (request.wasSent || refused.reason() != RefusalReason.QUOTA);
  }

  /** Handles the end of the connection to a successor. */
  public void disconnected(int successor) {
    List<InFlightRequest> lost =
        byTicket.values().stream().filter(request -> request.successor == successor).toList();
    lost.forEach(this::takeBack);
    List<InFlightRequest> unknown =
        lost.stream().filter(one -> !one.entry().isRepeatable()).toList();
    List<InFlightRequest> again = lost.stream().filter(one -> one.entry().isRepeatable()).toList();
    unknown.forEach(one -> tracker.timeOut(one, "the connection to the next plan's router broke"));
    again.reversed().forEach(queue::addFirst);
    flush();
  }

  private void takeBack(InFlightRequest request) {
    byTicket.remove(request.ticket);
    request.ticket = 0;
    request.wasSent = true;
  }
}
