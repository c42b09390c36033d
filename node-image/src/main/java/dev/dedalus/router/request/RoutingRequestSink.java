package dev.dedalus.router.request;

import dev.dedalus.frame.WireInput;
import dev.dedalus.value.Value.ClientValue;
import java.util.LinkedHashMap;

/**
 * Sends the requests of this router's sessions to the nodes, and all other requests to their home
 * router.
 */
public final class RoutingRequestSink implements RequestSink {
  /**
   * The number of authenticated callers for which the router holds a session. The least recently
   * active caller gets a new session with its next request.
   */
  static final int CALLERS_MAX = 1_024;

  private static final Session.Listener NO_RECIPIENT = RoutingRequestSink::ignore;

  private final LinkedHashMap<String, Session> byCaller = new LinkedHashMap<>(16, 0.75f, true);
  private final RequestTracker tracker;
  private final SessionNumbers numbers;
  private final RequestForwarder forwarder;
  private final Session own;

  public RoutingRequestSink(
      RequestTracker tracker, SessionNumbers numbers, RequestForwarder forwarder) {
    this.tracker = tracker;
    this.numbers = numbers;
    this.forwarder = forwarder;
    this.own = tracker.session(numbers.draw()).orElseThrow();
    own.connect(NO_RECIPIENT, false);
  }

  @Override
  public void submit(RequestType entry, WireInput fields, long timeoutMillis, Requester requester) {
    tracker.submitNext(own, entry, fields, timeoutMillis, requester);
  }

  @Override
  public void submitFor(
      String caller, RequestType entry, WireInput fields, long timeoutMillis, Requester requester) {
    Session session = byCaller.get(caller);
    if (session == null) {
      if (byCaller.size() == CALLERS_MAX) {
        tracker.disconnect(byCaller.pollFirstEntry().getValue(), NO_RECIPIENT);
      }
      session = tracker.session(numbers.draw()).orElse(null);
      if (session == null) {
        requester.ended(0, RequestTracker.TOO_MANY_SESSIONS);
        return;
      }
      session.connect(NO_RECIPIENT, false);
      byCaller.put(caller, session);
    }
    tracker.submitNext(session, entry, fields, timeoutMillis, requester);
  }

  @Override
  public void submit(ClientValue client, RequestType entry, Submission request) {
    int home = numbers.home(client);
    if (home == numbers.router()) {
      tracker.submit(client, entry, request);
    } else {
      forwarder.submit(home, client, entry, request);
    }
  }

  @Override
  public boolean isStopping() {
    return tracker.isStopping();
  }

  /** Drops unmatched replies to the router's own sessions, which have no recipient. */
  private static void ignore(Answer.Replied reply) {}
}
