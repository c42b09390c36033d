package dev.dedalus.cli.dev;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.RequestBudget;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.function.FunctionException;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.Component;
import dev.dedalus.timer.Clock;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The nodes of one version of a program, and the messages between them. Used by one thread. */
final class MemoryNetwork {
  /** The requests of a service that share a step. */
  private static final int BATCH_MAX = 128;

  /** The limits of the waiting messages. Further ones are lost, as they could be in any network. */
  private static final int MESSAGES_MAX = 100_000;

  private static final long MESSAGE_BYTES_MAX = 256 << 20;

  /** The pause after a failed step, which may fail again. */
  private static final long BACKOFF_NANOS = 500_000_000;

  private final Placement placement;
  private final StepSettings settings;
  private final Clock clock;
  private final RequestTrace trace;
  private final Listener listener;
  private final Map<Value, PhysicalNode> physical = new LinkedHashMap<>();
  private final Map<Value, MemoryNode> nodes = new HashMap<>();
  private final Deque<Message> internal = new ArrayDeque<>();
  private final Deque<Message> requests = new ArrayDeque<>();
  private long bytes;
  private long resumeNanos;

  /** Receives what leaves the network. */
  interface Listener {
    void replied(String node, Message reply);

    void failed(String problem);
  }

  /**
   * Runs the first step of each node.
   *
   * @throws StepException if that exceeds a limit
   */
  MemoryNetwork(
      Placement placement,
      RequestBudget budget,
      Map<String, List<Row>> recovered,
      Clock clock,
      RecentEntries entries,
      Listener listener) {
    this.placement = placement;
    this.settings = StepSettings.STANDARD.withLimits(StepLimits.STANDARD.withRequestBudget(budget));
    this.clock = clock;
    this.listener = listener;
    this.trace = new RequestTrace(placement.program(), entries);
    this.resumeNanos = clock.nanos();
    placement.nodes().forEach(node -> physical.put(node.logical(), node));
    physical.values().forEach(node -> start(node, settings, recovered));
  }

  private void start(
      PhysicalNode node, StepSettings of, Map<String, ? extends Collection<Row>> recovered) {
    MemoryNode started = new MemoryNode(placement, node, of, recovered, clock);
    // The router may still be that of the previous version.
    send(
        node,
        started.step(List.of(), TickListener.NONE).stream()
            .filter(one -> one.location() instanceof NodeValue)
            .toList());
    nodes.put(node.logical(), started);
  }

  Placement placement() {
    return placement;
  }

  /**
   * Returns the rows of a node's relation, in no particular order. A node that is down has none.
   */
  List<Row> rows(NodeValue node, String relation) {
    MemoryNode found = nodes.get(node);
    return found == null ? List.of() : found.state().rows(relation);
  }

  long count(NodeValue node, String table) {
    MemoryNode found = nodes.get(node);
    return found == null ? 0 : found.state().carriedCounts().getOrDefault(table, 0L);
  }

  /** Takes a message from the router. */
  void submit(Message message) {
    enqueue(requests, message);
  }

  /** Removes and returns the router's messages that no node has taken. */
  List<Message> takeRequests() {
    return Stream.generate(() -> dequeue(requests)).limit(requests.size()).toList();
  }

  private void enqueue(Deque<Message> queue, Message message) {
    if (queue.size() >= MESSAGES_MAX || bytes >= MESSAGE_BYTES_MAX) {
      listener.failed("too many messages are waiting, so further ones are dropped");
    } else {
      queue.add(message);
      bytes += size(message);
    }
  }

  private Message dequeue(Deque<Message> queue) {
    bytes -= size(queue.element());
    return queue.remove();
  }

  private static int size(Message message) {
    return CanonicalBytes.ofKey(message.row().values()).length;
  }

  /** Runs a step on each node whose timers are due. */
  void fireTimers() {
    for (PhysicalNode node : physical.values()) {
      MemoryNode running = nodes.get(node.logical());
      List<Fact> due = running == null || isPaused() ? List.of() : running.takeTimers();
      if (!due.isEmpty()) {
        trace.endRequest();
        step(node.logical(), due);
      }
    }
  }

  private boolean isPaused() {
    return clock.nanos() - resumeNanos < 0;
  }

  /**
   * Delivers messages for about some time, and returns whether more can be delivered. Each
   * request's consequences precede the next request, unless they take the whole time.
   */
  boolean run(Duration slice) {
    long endNanos = clock.nanos() + slice.toNanos();
    for (boolean isFirst = true;
        !isPaused() && !(internal.isEmpty() && requests.isEmpty());
        isFirst = false) {
      if (clock.nanos() - endNanos > 0) {
        return true;
      }
      if (!requests.isEmpty() && (isFirst || internal.isEmpty())) {
        deliverRequests();
      } else {
        Message message = dequeue(internal);
        step(message.location(), List.of(new Fact(message.relation(), message.row())));
      }
    }
    return false;
  }

  private void deliverRequests() {
    Set<Fact> batch = new LinkedHashSet<>();
    Message request;
    do {
      request = dequeue(requests);
      trace.arrived(request);
      batch.add(new Fact(request.relation(), request.row()));
    } while (!requests.isEmpty()
        && batch.size() < BATCH_MAX
        && trace.hasOwnTick(request)
        && trace.hasOwnTick(requests.element()));
    step(request.location(), List.copyOf(batch));
  }

  private void step(Value address, List<Fact> arrivals) {
    MemoryNode running = nodes.get(address);
    PhysicalNode node = physical.get(address);
    if (running == null || node == null) {
      return;
    }
    try {
      send(node, running.step(arrivals, trace.listener(node.logical())));
    } catch (StepException | FunctionException failure) {
      restart(node, running, failure);
    }
  }

  /** Restarts a node with its durable rows, as its process would. */
  private void restart(PhysicalNode node, MemoryNode failed, RuntimeException failure) {
    listener.failed("a step of " + node.logical() + " has failed: " + failure.getMessage());
    nodes.remove(node.logical());
    Map<String, NavigableSet<Row>> carried = failed.state().carried();
    Component component = placement.program().component(node.component());
    Map<String, Set<Row>> durable = new HashMap<>();
    KeptRelations.carried(component.rules())
        .filter(component::keeps)
        .forEach(name -> durable.put(name, carried.getOrDefault(name, new TreeSet<>())));
    try {
      start(node, settings.withFailed(Optional.of(Shard.WHOLE)), durable);
    } catch (StepException | FunctionException again) {
      listener.failed(
          node.logical() + " has stopped, and its rows are gone: " + again.getMessage());
    }
    resumeNanos = clock.nanos() + BACKOFF_NANOS;
  }

  private void send(PhysicalNode from, List<Message> messages) {
    for (Message message : messages) {
      if (message.location() instanceof ClientValue) {
        trace.replied(message);
        listener.replied(from.name(), message);
      } else {
        enqueue(internal, message);
      }
    }
  }
}
