package dev.dedalus.router;

import dev.dedalus.health.Log;
import dev.dedalus.router.request.RequestForwarder;
import dev.dedalus.router.request.RequestTracker;
import dev.dedalus.router.service.WaitingRequests;
import dev.dedalus.transport.PeerNetwork;
import dev.dedalus.transport.RouterChannels;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The graceful shutdown of a router (docs/internals/processes.md#graceful-shutdown). It first
 * serves its clients while it retires their connections, and then rejects new requests and answers
 * the rest.
 */
final class RouterDrain {
  /** Connections that have all been unused for this time no longer delay the exit. */
  private static final Duration IDLE = Duration.ofSeconds(1);

  /**
   * The time before the deadline from which new requests are rejected, so that the last ones end.
   */
  private static final Duration LAST_ANSWERS = Duration.ofSeconds(1);

  /** How long requests may wait for the first connection to a node before they are rejected. */
  private static final Duration FIRST_CONTACT = Duration.ofMillis(500);

  private static final long POLL_MILLIS = 20;

  private final EventLoop loop;
  private final ClientServer clients;
  private final RequestTracker tracker;
  private final WaitingRequests waiting;
  private final RequestForwarder forwarder;
  private final PeerNetwork network;
  private final RouterChannels channels;
  private final Consumer<String> announceExit;
  private final Log log;
  private long activity;
  private long usedNanos;

  /**
   * Prepares the shutdown.
   *
   * @param announceExit tells the router with a name to forward no further request
   */
  RouterDrain(
      EventLoop loop,
      ClientServer clients,
      RequestTracker tracker,
      WaitingRequests waiting,
      RequestForwarder forwarder,
      PeerNetwork network,
      Consumer<String> announceExit,
      Log log) {
    this.loop = loop;
    this.clients = clients;
    this.tracker = tracker;
    this.waiting = waiting;
    this.forwarder = forwarder;
    this.network = network;
    this.channels = new RouterChannels(network);
    this.announceExit = announceExit;
    this.log = log;
  }

  /**
   * Drains the router, and blocks until its network and its client connections are closed.
   *
   * @param answersMax the time after which the remaining requests time out
   */
  void run(Duration answersMax) {
    long endNanos = System.nanoTime() + answersMax.toNanos();
    clients.stopListening();
    onLoop(this::retire);
    await(this::isUnused, endNanos - Math.min(LAST_ANSWERS.toNanos(), answersMax.toNanos() / 2));
    onLoop(this::stop);
    await(this::isAnswered, endNanos);
    onLoop(this::giveUp);
    // The second wait covers the rejection of requests that crossed the announcement.
    network.settle().join();
    network.settle().join();
    // The other routers take over this router's sessions once they cannot connect to it.
    network.close();
    clients.finish();
  }

  private void retire() {
    log.info("shutting down; requests in flight: " + tracker.unanswered());
    usedNanos = System.nanoTime();
    clients.retire();
    waiting.drain();
  }

  private void noteActivity() {
    if (activity != clients.activity()) {
      activity = clients.activity();
      usedNanos = System.nanoTime();
    }
  }

  private boolean isUnused() {
    long now = System.nanoTime();
    return tracker.isStopping()
        || !clients.hasConnections()
        || (now - usedNanos >= IDLE.toNanos()
            && waiting.size() == 0
            && forwarder.isIdle()
            && !tracker.hasRequestFromBefore(usedNanos + IDLE.toNanos() / 2));
  }

  private void stop() {
    tracker.stop();
    clients.retire();
    channels.connectedRouters().forEach(announceExit);
  }

  private boolean isAnswered() {
    return tracker.unanswered() == 0 && forwarder.isIdle() && !tracker.cutover().hasQueued();
  }

  private void giveUp() {
    forwarder.giveUp();
    tracker.giveUp();
  }

  /** After a migration's rollback, the nodes never start, and clients should retry at once. */
  private void refuseIfNodesNeverStarted() {
    if (!tracker.cutover().isActive()
        && tracker.hasRequestFromBefore(System.nanoTime() - FIRST_CONTACT.toNanos())
        && channels.closeNodesIfNeverAccepted()) {
      tracker.stop();
      tracker.refuseUnsent();
    }
  }

  private void onLoop(Runnable action) {
    CompletableFuture.runAsync(action, loop).join();
  }

  /** Blocks until a condition holds on the loop's thread, or until a time. */
  private void await(BooleanSupplier condition, long untilNanos) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    Runnable look =
        () -> {
          noteActivity();
          refuseIfNodesNeverStarted();
          if (condition.getAsBoolean() || System.nanoTime() - untilNanos >= 0) {
            over.complete(null);
          }
        };
    Future<?> timer = loop.scheduleWithFixedDelay(look, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    over.join();
    timer.cancel(false);
  }
}
