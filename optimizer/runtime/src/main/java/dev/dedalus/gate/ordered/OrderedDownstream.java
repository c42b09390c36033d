package dev.dedalus.gate.ordered;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.gate.ordered.BatchAssembler.Batch;
import dev.dedalus.placement.Gate;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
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
public class OrderedDownstream extends OrderedEnd {
  private final boolean oneOfMany;
  private final String release;
  private final SortedMap<String, BatchAssembler> readers = new TreeMap<>();
  private final List<BatchAssembler> order;
  private final List<Long> released = new ArrayList<>();
  private final long bytesMax;
  private final List<Batch> taken = new ArrayList<>();
  private long queuedBytes;
  private boolean started;
  private int turn;

  /**
   * Creates the end for a new incarnation.
   *
   * @param before the names of the upstream nodes
   * @param nodes the number of downstream nodes
   * @param bytesMax the limit on {@link #heldBytes}, at which a frozen node takes no further batch
   */
  public OrderedDownstream(
      Gate gate,
      List<String> before,
      int nodes,
      GateHost host,
      StoredMessages stored,
      long bytesMax) {
    super(gate, host, stored);
    this.oneOfMany = nodes > 1;
    this.release = gate.released().name();
    this.bytesMax = bytesMax;
    before.forEach(name -> readers.put(name, new BatchAssembler(gate, name, host)));
    this.order = List.copyOf(readers.values());
  }

  @Override
  public void arrived(String from, Fact fact) {
    BatchAssembler reader = readers.get(from);
    if (reader == null) {
      throw new IllegalStateException(
          "gate: received " + fact.relation() + " from the unexpected sender " + from);
    }
    if (fact.relation().equals(release)) {
      released.add(GateRows.integer(fact, 0));
    } else {
      queuedBytes += reader.arrived(fact);
    }
  }

  @Override
  public Optional<StepBatch> take(boolean arrivalsWait) {
    boolean yields = arrivalsWait && isFrozen();
    released.forEach(this::settle);
    released.clear();
    if (!started) {
      return first();
    }
    return yields || heldBytes() >= bytesMax ? Optional.empty() : next();
  }

  /** Combines the first batches of all upstream nodes, once all have arrived. */
  private Optional<StepBatch> first() {
    if (!order.stream().allMatch(BatchAssembler::hasBatch)) {
      return Optional.empty();
    }
    started = true;
    List<StepBatch.Entry> entries = new ArrayList<>();
    order.forEach(reader -> entries.addAll(take(reader).entries()));
    entries.sort(Comparator.comparingInt(StepBatch.Entry::tick));
    return Optional.of(new StepBatch(entries));
  }

  /** Takes the next batch, choosing among the upstream nodes round-robin. */
  private Optional<StepBatch> next() {
    for (int i = 0; i < order.size(); i++) {
      BatchAssembler reader = order.get(turn);
      turn = (turn + 1) % order.size();
      if (reader.hasBatch()) {
        return Optional.of(take(reader));
      }
    }
    return Optional.empty();
  }

  private StepBatch take(BatchAssembler reader) {
    Batch batch = reader.take();
    taken.add(batch);
    queuedBytes -= batch.bytes();
    return batch.rows();
  }

  /** Returns whether the node has taken its first batch. */
  public boolean hasStarted() {
    return started;
  }

  private boolean isFrozen() {
    return outstanding() > 0;
  }

  /** Returns whether a step may take the node's own arrivals. */
  public boolean takesArrivals() {
    return acknowledged && started && !isFrozen();
  }

  @Override
  public void stepped(List<StepBatch> batches, List<Message> sends, int unsent) {
    List<Message> own = new ArrayList<>();
    for (Message message : sends) {
      if (gate.sealed().contains(message.relation())) {
        Batch batch = taken.getFirst();
        Row piece = GateRows.encode(batch.number(), message);
        host.toPeer(batch.from(), gate.sealed(message.relation()), piece);
      } else {
        own.add(message);
      }
    }
    if (acknowledged) {
      for (Batch batch : taken) {
        host.toPeer(batch.from(), gate.taken().name(), Row.of(Value.of(batch.number())));
        if (oneOfMany) {
          waitFor(batch.number(), 0);
        }
      }
    }
    taken.clear();
    sendOrHold(own, unsent);
  }

  /** Returns whether another batch can be taken immediately. */
  public boolean hasMore(boolean arrivalsWait) {
    return started
        && !(arrivalsWait && isFrozen())
        && heldBytes() < bytesMax
        && order.stream().anyMatch(BatchAssembler::hasBatch);
  }

  /** Returns the size of the complete batches that wait for their steps. */
  public long queuedBytes() {
    return queuedBytes;
  }
}
