package dev.dedalus.router.request;

import dev.dedalus.transport.forwarding.Forward;

/** The connections to the routers of the next plan, which are numbered from 0. */
public interface SuccessorLinks {
  /** Returns the number of routers. */
  int count();

  /** Returns whether a router is connected. */
  boolean isOpen(int successor);

  /** Returns whether the connection to a router has room for another request. */
  boolean isWritable(int successor);

  /** Returns whether a connected router has the same request, with the same replies. */
  boolean accepts(int successor, RequestType entry);

  /**
   * Stages a request that the router {@link #accepts}.
   *
   * @param request has the number of the request in this router's catalogue
   */
  void send(int successor, Forward request);
}
