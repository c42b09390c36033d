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
public final class Cutover implements Destination {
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
  private final OwnNodes nodes;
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
      OwnNodes nodes,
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
    return open.due(InFlightRequest.NEVER).stream()
        .anyMatch(one -> one.progress.is(RequestState.SENT));
  }

  /** Queues new requests, and suspends retries. */
  public void hold() {
    active = true;
    for (InFlightRequest request : nodes.pacing().takeWaiting()) {
      request.progress.hold();
      queue.add(request);
    }
  }

  /** Ends a hold, and sends the queued requests to the own nodes. Does nothing once forwarding. */
  public void resume() {
    if (!active || isForwarding()) {
      return;
    }
    active = false;
    nodes.flush();
    while (!queue.isEmpty()) {
      nodes.add(dequeue());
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
    earlier.removeIf(one ->
        !one.progress.isAtNodes()
            || (one.progress.mayHaveTakenEffect() && !one.entry().isRepeatable()));
    earlier.sort(
        Comparator.comparingLong(InFlightRequest::arrivedNanos)
            .thenComparingLong(InFlightRequest::id));
    for (InFlightRequest request : earlier.reversed()) {
      nodes.delivery().remove(request);
      request.progress.hold();
      request.retry(InFlightRequest.NEVER);
      queue.addFirst(request);
    }
    tracker.schedule(GRACE_MILLIS, this::abandonNodes);
  }

  private void abandonNodes() {
    for (InFlightRequest request : open.due(InFlightRequest.NEVER)) {
      if (request.progress.isAtNodes()) {
        tracker.timeOut(request, "the migration switched plans");
      }
    }
  }

  @Override
  public Answer.@Nullable Refused refusal(RequestType entry, int shard) {
    if (isChanged(entry)) {
      return changed(entry);
    }
    return oneWay >= oneWayMax && !entry.form().answered() ? QUEUE_FULL : null;
  }

  @Override
  public void add(InFlightRequest request) {
    request.progress.hold();
    oneWay += request.entry().form().answered() ? 0 : 1;
    queue.add(request);
    flush();
  }

  @Override
  public void repeat(InFlightRequest request) {
    if (request.progress.is(RequestState.FORWARDED)) {
      takeBack(request);
      add(request);
    }
  }

  @Override
  public void retry(InFlightRequest request) {
    if (request.progress.isAtNodes()) {
      nodes.delivery().postponeRetry(request);
    } else if (request.progress.is(RequestState.HELD)) {
      // The tracker's next flush sends it. A rejection here would end a request that is in use.
      queue.add(request);
    }
  }

  @Override
  public void remove(InFlightRequest request) {
    if (active) {
      queue.remove(request);
      byTicket.remove(request.progress.ticket());
    }
  }

  /** Forwards the queued requests, in order, as far as the connections take them. */
  @Override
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
        request.progress.successor() < 0
            ? HomeRouter.of(request.session().client(), links.count())
            : request.progress.successor() + 1;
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
    boolean again = request.progress.mayHaveTakenEffect();
    boolean accepted = links.accepts(successor, entry);
    if (accepted) {
      if (entry.form().answered()) {
        request.progress.forward(successor, ++lastTicket);
        byTicket.put(lastTicket, request);
      }
      links.send(
          successor,
          new Forward(
              request.progress.ticket(),
              request.session().client(),
              entry.number(),
              request.id(),
              request.low().encoded(),
              (int) request.remainingMillis(clock.nowMillis()),
              again,
              entry.rows().fieldsOf(request.row())));
    }
    if (!entry.form().answered()) {
      tracker.discard(request);
    } else if (!accepted && again) {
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
    if (answer instanceof Answer.Refused refused && refused.isTemporary()) {
      request.progress.holdRefused();
    } else {
      request.progress.hold();
    }
    if (answer instanceof Answer.Refused refused && isRetried(request, refused)) {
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
    return refused.isTemporary()
        && (request.progress.mayHaveTakenEffect() || refused.reason() != RefusalReason.QUOTA);
  }

  /** Handles the end of the connection to a successor. */
  public void disconnected(int successor) {
    List<InFlightRequest> lost =
        byTicket.values().stream()
            .filter(request -> request.progress.successor() == successor)
            .toList();
    lost.forEach(this::takeBack);
    List<InFlightRequest> unknown =
        lost.stream().filter(one -> !one.entry().isRepeatable()).toList();
    List<InFlightRequest> again = lost.stream().filter(one -> one.entry().isRepeatable()).toList();
    unknown.forEach(one -> tracker.timeOut(one, "the connection to the next plan's router broke"));
    again.reversed().forEach(queue::addFirst);
    flush();
  }

  private void takeBack(InFlightRequest request) {
    byTicket.remove(request.progress.ticket());
    request.progress.hold();
  }
}
