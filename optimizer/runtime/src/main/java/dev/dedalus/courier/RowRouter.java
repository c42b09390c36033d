package dev.dedalus.courier;

import dev.dedalus.evaluate.Message;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.util.function.Consumer;

/**
 * The whole request path of a service's router, with rows instead of frames, and without sockets,
 * threads or a clock. The node image implements it, because that path works on the wire encoding.
 * Simulations find it with a {@link java.util.ServiceLoader}.
 */
public interface RowRouter {
  /** The position of a request's first field, after the client, the id and {@code low}. */
  int FIRST_FIELD = 3;

  /** Creates routers. */
  interface Factory {
    /**
     * Returns a router whose clock is at 0.
     *
     * @param window the limit of each shard's unanswered requests
     */
    RowRouter create(Placement placement, Servers servers, int window);
  }

  /** The servers of all shards, as a router sees them. They must not call the router at once. */
  interface Servers {
    /** Takes a request, or a message on a channel. */
    void send(int shard, Message message);

    boolean isReachable(int shard, Value.NodeValue server);

    /** Returns the {@linkplain NodeSpace.Report#freeBytes free space} of each server. */
    long freeBytes();

    /** Returns a number for a session of the router, which no earlier router has had. */
    long nextSession();
  }

  /** How a request has ended. */
  sealed interface Outcome {}

  /** A reply or a rejection, with the client's id. */
  record Replied(Fact reply) implements Outcome {}

  /** The router has refused to send this attempt. */
  record Refused() implements Outcome {}

  /** There is no reply, but the request may take effect. */
  record Unknown() implements Outcome {}

  /**
   * Takes a request or its retry.
   *
   * @param request with the client, the id and {@code low} as its first columns
   * @param waitMillis how long a reply that waits is withheld, or 0
   * @param requester receives one outcome
   */
  void submit(Fact request, long waitMillis, Consumer<Outcome> requester);

  /** Ends the waits of a session below an id, and lets the service free those answers. */
  void release(Value.ClientValue session, long low);

  /** Takes a server's message to a client or to the router. */
  void deliver(int shard, Message message);

  /** Tells the router that a server has become unreachable. */
  void linkBroke();

  /** Advances the clock, and runs what is due. */
  void advance(long nowMillis);

  /** Ends all waits, as if their time were over. */
  void endWaits();

  /**
   * Returns the number of requests that the router has admitted, and that have not ended. Between
   * its attempts, a waiter does not count.
   */
  int unanswered();

  /**
   * Returns the memory and the places in windows that were reserved at the last {@link #advance},
   * as a sum.
   */
  long reserved();
}
