package dev.dedalus.node.flow;

import dev.dedalus.process.MemoryBudget;
import dev.dedalus.transport.Epoch;
import dev.dedalus.transport.PeerFlow;
import dev.dedalus.transport.PeerNetwork;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.transport.Transport;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Paces a node's messages. A step can derive thousands of messages that share one large value.
 * Those beyond the window of their channel are <em>deferred</em>: they wait in order, without being
 * encoded. Used by the node's thread.
 *
 * <p>A deferred message is staged between two passes, and then leaves with the messages of the
 * latest pass. It therefore never overtakes the fsync that it depends on.
 *
 * <p>While deferred messages exceed their memory, the node runs no step. A peer that would keep it
 * waiting counts as failed, unless it is a sibling.
 */
public final class PacedTransport implements Transport {
  /** How long a node waits without freeing any memory. */
  static final long STALL_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  /** How long a message may be deferred. */
  static final long AGE_NANOS_MAX = TimeUnit.SECONDS.toNanos(60);

  /** A message with smaller values takes less space once it is encoded. */
  private static final int VALUE_BYTES_MIN = 256;

  private static final int ENTRY_BYTES = 48;
  private static final int POLL_MILLIS = 20;

  private final PeerNetwork network;
  private final EventLoop loop;
  private final Runnable planPass;
  private final LongSupplier nanos;
  private final long heldBytesMax;
  private final Map<String, Integer> numbers = new HashMap<>();
  private final List<Backlog> backlogs = new ArrayList<>();
  private long heldBytes;
  private long progressNanos;
  private boolean full;
  private boolean withheld;
  private boolean pollPlanned;

  private record Entry(int tag, DeferredMessage message, long sinceNanos) {}

  private record DeferredRow(String name, @Nullable ClientValue client, Row row, long heapBytes)
      implements DeferredMessage {
    @Override
    public void sendTo(Transport network, int to, int tag) {
      network.send(name, tag, client, row);
    }
  }

  /** The deferred messages of one peer. */
  private final class Backlog {
    final Deque<Entry> entries = new ArrayDeque<>();
    final PeerFlow flow;
    final int number;
    Optional<Epoch> epoch = Optional.empty();

    /** Whether the peer was treated as failed, and has completed no handshake since. */
    boolean failed;

    Backlog(String name) {
      flow = PeerFlow.of(network, name);
      number = network.number(name);
      flow.onAcknowledged(() -> {
        if (heldBytes > 0) {
          planPass.run();
        }
      });
    }

    void drain(long now) {
      dropIfRestarted();
      failed &= !flow.isOpen();
      while (!entries.isEmpty() && flow.hasRoom(entries.element().tag())) {
        entries.element().message().sendTo(network, number, entries.element().tag());
        removeFirst();
        progressNanos = now;
      }
      if (mayFail() && now - entries.element().sinceNanos() > AGE_NANOS_MAX) {
        fail();
      }
    }

    void dropIfRestarted() {
      Optional<Epoch> current = flow.epoch();
      if (epoch.isPresent() && !epoch.equals(current)) {
        drop();
      }
      epoch = current;
    }

    boolean mayFail() {
      return !entries.isEmpty() && !flow.isSibling();
    }

    void fail() {
      drop();
      failed = true;
      flow.fail();
    }

    void drop() {
      flow.lost(entries.size());
      while (!entries.isEmpty()) {
        removeFirst();
      }
    }

    private void removeFirst() {
      DeferredMessage message = entries.remove().message();
      heldBytes -= ENTRY_BYTES + message.heapBytes();
      message.release();
    }
  }

  /**
   * Paces the messages of this process.
   *
   * @param planPass schedules a pass, which must begin with {@link #drain}
   */
  public PacedTransport(PeerNetwork network, EventLoop loop, Runnable planPass) {
    this(network, loop, planPass, System::nanoTime, MemoryBudget.PROCESS.deferredBytes());
  }

  /** Paces messages with another clock and another limit. */
  public PacedTransport(
      PeerNetwork network,
      EventLoop loop,
      Runnable planPass,
      LongSupplier nanos,
      long heldBytesMax) {
    this.network = network;
    this.loop = loop;
    this.planPass = planPass;
    this.nanos = nanos;
    this.heldBytesMax = heldBytesMax;
  }

  @Override
  public int number(String peer) {
    Integer known = numbers.get(peer);
    if (known != null) {
      return known;
    }
    numbers.put(peer, backlogs.size());
    backlogs.add(new Backlog(peer));
    return backlogs.size() - 1;
  }

  @Override
  public void send(String to, int tag, @Nullable ClientValue client, Row row) {
    int number = number(to);
    // A row is measured only if its size can matter.
    long bytes = mustDefer(number, tag, Long.MAX_VALUE) ? ValueBytes.of(row) : 0;
    if (mustDefer(number, tag, bytes)) {
      defer(number, tag, new DeferredRow(to, client, row, bytes));
    } else {
      network.send(to, tag, client, row);
    }
  }

  @Override
  public void send(int to, int tag, RowBytes row) {
    network.send(backlogs.get(to).number, tag, row);
  }

  @Override
  public boolean mustDefer(int to, int tag, long valueBytes) {
    return (heldBytes > 0 && !backlogs.get(to).entries.isEmpty())
        || (valueBytes >= VALUE_BYTES_MIN && !backlogs.get(to).flow.hasRoom(tag));
  }

  @Override
  public void defer(int to, int tag, DeferredMessage message) {
    Backlog backlog = backlogs.get(to);
    backlog.dropIfRestarted();
    backlog.entries.add(new Entry(tag, message, nanos.getAsLong()));
    heldBytes += ENTRY_BYTES + message.heapBytes();
    planPoll();
  }

  @Override
  public void retained(long bytes) {
    heldBytes += bytes;
  }

  /** Sends the deferred messages that fit, and enforces their limits. No step may have failed. */
  public void drain() {
    if (heldBytes > 0) {
      long now = nanos.getAsLong();
      if (!full || withheld) {
        progressNanos = now;
      }
      backlogs.forEach(backlog -> backlog.drain(now));
      if (heldBytes > heldBytesMax) {
        relieve(now);
      }
      if (!withheld) {
        network.flush();
      }
      planPoll();
    }
    full = heldBytes > heldBytesMax;
  }

  private void relieve(long now) {
    boolean stalled = now - progressNanos > STALL_NANOS_MAX;
    for (Backlog backlog : backlogs) {
      if (backlog.mayFail() && (stalled || backlog.failed || backlog.flow.isDown())) {
        backlog.fail();
      } else if (!backlog.entries.isEmpty()) {
        // The peer may be waiting for this node in the same way.
        backlog.flow.acknowledge();
      }
    }
  }

  private void planPoll() {
    if (!pollPlanned) {
      pollPlanned = true;
      var _ =
          loop.schedule(
              () -> {
                pollPlanned = false;
                planPass.run();
              },
              POLL_MILLIS,
              TimeUnit.MILLISECONDS);
    }
  }

  /** Drops all deferred messages, because their incarnation has ended. */
  public void clear() {
    backlogs.forEach(Backlog::drop);
    full = false;
  }

  @Override
  public boolean isBlocked() {
    return full || network.isBlocked();
  }

  @Override
  public void reportWorking() {
    network.reportWorking();
  }

  @Override
  public void taken() {
    network.taken();
  }

  @Override
  public void withhold() {
    withheld = true;
    network.withhold();
  }

  @Override
  public void mark() {
    network.mark();
  }

  @Override
  public void flushMarked() {
    network.flushMarked();
  }

  @Override
  public void flush() {
    withheld = false;
    network.flush();
  }

  @Override
  public void hold(boolean tooMany) {
    network.hold(tooMany);
  }
}
