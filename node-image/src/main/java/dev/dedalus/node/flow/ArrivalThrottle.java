package dev.dedalus.node.flow;

import dev.dedalus.transport.PeerFlow;
import dev.dedalus.transport.PeerNetwork;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Bounds the queued arrivals of a node. While the queue is full, each peer may deliver one more
 * frame, and is then paused. All resume together, so no peer can starve another. Used by the node's
 * thread.
 */
public final class ArrivalThrottle {
  private static final int POLL_MILLIS = 20;

  private final PeerNetwork network;
  private final EventLoop loop;
  private final Supplier<Arrivals> arrivals;
  private final List<PeerFlow> paused = new ArrayList<>();
  private boolean pollPlanned;

  /** The queue of a node's arrivals. */
  public interface Arrivals {
    /** Whether the queue has reached its limit in bytes. */
    boolean isFull();

    /** Whether steps may be unable to take arrivals until a sibling's message has been read. */
    boolean dependsOnSiblings();
  }

  public ArrivalThrottle(PeerNetwork network, EventLoop loop, Supplier<Arrivals> arrivals) {
    this.network = network;
    this.loop = loop;
    this.arrivals = arrivals;
  }

  /** Handles a frame of messages, before they are queued. */
  public void arriving(String from) {
    if (arrivals.get().isFull()) {
      PeerFlow flow = PeerFlow.of(network, from);
      if (!flow.isPaused() && !mustRead(flow)) {
        flow.pause(true);
        paused.add(flow);
        planPoll();
      }
    }
  }

  /** Resumes the peers that need no longer wait. */
  public void update() {
    for (int i = paused.size() - 1; i >= 0; i--) {
      if (mustRead(paused.get(i))) {
        paused.remove(i).pause(false);
      }
    }
  }

  private boolean mustRead(PeerFlow flow) {
    return !arrivals.get().isFull() || (flow.isSibling() && arrivals.get().dependsOnSiblings());
  }

  /** A node can also become blocked or lose its queue without a pass. */
  private void planPoll() {
    if (!pollPlanned && !paused.isEmpty()) {
      pollPlanned = true;
      var _ =
          loop.schedule(
              () -> {
                pollPlanned = false;
                update();
                planPoll();
              },
              POLL_MILLIS,
              TimeUnit.MILLISECONDS);
    }
  }
}
