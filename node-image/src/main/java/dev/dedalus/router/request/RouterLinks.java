package dev.dedalus.router.request;

import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.RouterChannels;
import dev.dedalus.value.Row;

/** The router's outbound links to the other routers. */
public interface RouterLinks {
  /**
   * Stages a message for a router. The messages of one event loop pass are sent in one write.
   *
   * @param router the router's number, from 0
   */
  void send(int router, Relation relation, Row row);

  /** Keeps the link to a router open from now on, and returns its present state. */
  RouterChannels.State watch(int router);
}
