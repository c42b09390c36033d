package dev.dedalus.node.gate;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.placement.Gate;
import dev.dedalus.value.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The downstream end of a gate. Its first step takes the first batch of every upstream node,
 * because these batches are parts of one first step. Each later batch has its own step. If the gate
 * is acknowledged, the node processes arrivals between batches and acknowledges each batch.
 *
 * <p>Messages that a batch's step sends on a sealed channel go to the upstream node, ahead of the
 * acknowledgement. The upstream node combines the messages of all downstream nodes and sends them
 * together.
 *
 * <p>If there are several downstream nodes, each is <em>frozen</em> after a batch: it processes no
 * arrivals and holds the step's messages until the upstream node reports that all of them have
 * processed the batch. A frozen node may process further batches, but not while arrivals are
 * waiting. The node that is furthest behind is therefore released and processes its arrivals before
 * another batch, so no node stays frozen forever.
 */
public final class DownstreamGateEnd implements GateEnd {
  private final boolean acknowledged;
  private final boolean oneOfMany;
  private final String release;
  private final Set<String> sealed;
  private final MessageSender sender;
  private final SequencedMap<String, GateBatchAssembler> readers = new TreeMap<>();
  private final List<GateBatchAssembler> order;
  private final List<Long> released = new ArrayList<>();
  private final HeldMessages held;
  private final long bytesMax;
  private final List<Taken> taken = new ArrayList<>();
  private boolean started;
  private int turn;

  private record Taken(String from, long number) {}

  /**
   * Creates the gate end for a new incarnation.
   *
   * @param before the names of the upstream nodes
   * @param nodes the number of downstream nodes
   * @param bytesMax the limit on {@link #heldBytes}, at which a frozen node takes no further batch
   */
  public DownstreamGateEnd(
      Gate gate,
      List<String> before,
      int nodes,
      MessageSender sender,
      UnsentMessages executor,
      long bytesMax) {
    this.bytesMax = bytesMax;
    this.acknowledged = gate.delivery() == Gate.Delivery.ACKNOWLEDGED;
    this.oneOfMany = nodes > 1;
    this.release = gate.released().name();
    this.sealed = gate.sealed();
    this.sender = sender;
    this.held = new HeldMessages(sender, executor);
    before.forEach(name -> readers.put(name, new GateBatchAssembler(gate, name)));
    this.order = List.copyOf(readers.values());
  }

  @Override
  public void arrived(String from, Fact fact) {
    GateBatchAssembler reader = readers.get(from);
    if (reader == null) {
      throw GateEnd.unexpectedSender(from, fact);
    }
    if (fact.relation().equals(release)) {
      released.add(GateRows.integer(fact, 0));
    } else {
      reader.arrived(fact);
    }
  }

  @Override
  public Optional<StepBatch> take(boolean arrivalsWait) {
    boolean frozen = !held.isEmpty();
    released.forEach(held::settle);
    released.clear();
    if (!started) {
      return first();
    }
    return (arrivalsWait && frozen) || held.bytes() >= bytesMax ? Optional.empty() : next();
  }

  /** Combines the first batches of all upstream nodes, once all have arrived. */
  private Optional<StepBatch> first() {
    if (!order.stream().allMatch(GateBatchAssembler::hasBatch)) {
      return Optional.empty();
    }
    started = true;
    List<StepBatch.Entry> entries = new ArrayList<>();
    order.forEach(reader -> entries.addAll(take(reader).entries()));
    return Optional.of(new StepBatch(entries));
  }

  /** Takes the next batch, choosing among the upstream nodes round-robin. */
  private Optional<StepBatch> next() {
    for (int i = 0; i < order.size(); i++) {
      GateBatchAssembler reader = order.get(turn);
      turn = (turn + 1) % order.size();
      if (reader.hasBatch()) {
        return Optional.of(take(reader));
      }
    }
    return Optional.empty();
  }

  private StepBatch take(GateBatchAssembler reader) {
    taken.add(new Taken(reader.from(), reader.next()));
    return reader.take();
  }

  @Override
  public boolean takesArrivals() {
    return acknowledged && started && held.isEmpty();
  }

  @Override
  public void stepped(List<StepBatch> batches, List<Message> sends, int unsent) {
    List<Message> own = new ArrayList<>();
    for (Message message : sends) {
      if (sealed.contains(message.relation())) {
        Taken batch = taken.getFirst();
        sender.seal(batch.from(), batch.number(), message);
      } else {
        own.add(message);
      }
    }
    if (acknowledged) {
      for (Taken batch : taken) {
        sender.acknowledge(batch.from(), batch.number());
        if (oneOfMany) {
          held.waitFor(batch.number(), 0);
        }
      }
    }
    taken.clear();
    held.send(own, unsent);
  }

  @Override
  public boolean hasMore(boolean arrivalsWait) {
    return started
        && !(arrivalsWait && !held.isEmpty())
        && held.bytes() < bytesMax
        && order.stream().anyMatch(GateBatchAssembler::hasBatch);
  }

  @Override
  public long heldBytes() {
    return held.bytes();
  }

  @Override
  public long queuedBytes() {
    long bytes = 0;
    for (GateBatchAssembler reader : order) {
      bytes += reader.bytes();
    }
    return bytes;
  }

  @Override
  public int outstanding() {
    return held.batches();
  }
}
