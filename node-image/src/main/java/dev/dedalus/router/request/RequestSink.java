package dev.dedalus.router.request;

import dev.dedalus.frame.WireInput;
import dev.dedalus.value.Value.ClientValue;

/** Accepts the requests of client connections, whichever router is the home of the session. */
public interface RequestSink {
  /**
   * Sends a request in the router's own session.
   *
   * @param fields the validated fields in the wire encoding, valid only during the call
   */
  void submit(RequestType entry, WireInput fields, long timeoutMillis, Requester requester);

  /** Sends a request in the session that this router holds for an authenticated caller. */
  void submitFor(
      String caller, RequestType entry, WireInput fields, long timeoutMillis, Requester requester);

  /** Sends a request in a given session, directly or through the session's home router. */
  void submit(ClientValue client, RequestType entry, Submission request);

  /** Returns whether the router is shutting down and therefore rejects new requests. */
  boolean isStopping();
}
