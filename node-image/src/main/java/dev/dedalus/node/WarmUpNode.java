package dev.dedalus.node;

import dev.dedalus.engine.CompiledNode;
import dev.dedalus.engine.io.NetworkContext;
import dev.dedalus.engine.io.StoredGateRows;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.Relation;
import dev.dedalus.timer.Clock;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.transport.RowSink;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One shard of a node in a {@link WarmUp}. It has the real step loop and the real encodings, but
 * passes its messages through memory and discards its durable changes.
 */
final class WarmUpNode implements MemoryTransport {
  /** A node that has this many bytes of messages queued loses further ones. */
  static final int QUEUED_BYTES_MAX = 256 * 1024;

  private final String name;
  private final WireRelations relations;
  private final Map<String, WarmUpNode> peers;
  private final List<String> peerNames = new ArrayList<>();
  private final Deque<Arrival> arrivals = new ArrayDeque<>();
  private final ChangeBuffer changes = new ChangeBuffer();
  private final InboundRowSink inbound;
  private final CompiledNode engine;
  private final RowSink rows;
  private final StepLoop loop;
  private int queuedBytes;
  private long replies;

  private record Arrival(String from, int tag, WireInput row) {}

  /**
   * Starts a node with the initial rows of its program.
   *
   * @param peers all nodes of the warm-up by name, which may be added later
   */
  WarmUpNode(
      NodeSettings settings,
      Shard shard,
      CompiledNode engine,
      WireRelations relations,
      Map<String, WarmUpNode> peers,
      Clock clock) {
    this.name = settings.node().name();
    this.relations = relations;
    this.peers = peers;
    this.engine = engine;
    this.inbound = new InboundRowSink(relations, settings.throughGate(), () -> {});
    Placement placement = settings.placement();
    NodeCounters counters = new NodeCounters(new SimpleMeterRegistry());
    NetworkContext wire =
        new NetworkContext(placement, settings.node(), shard, settings.routers(), relations, this);
    RuleExecutor executor = new CompiledExecutor(engine, counters, wire, new int[0]);
    this.rows =
        ShardDemultiplexer.of(shard.index(), executor.rows().stream().toList()).orElseThrow();
    if (WalSchema.isLogged(placement, settings.node())) {
      loadInitialRows(WalSchema.of(placement, settings.node(), settings.plan()), shard);
    }
    NetworkMessageSender sender =
        new NetworkMessageSender(settings, relations, this, this::sendToSelf, counters);
    this.loop =
        StepLoop.of(
            settings,
            List.of(shard),
            settings.epoch(),
            List.of(executor),
            StoredGateRows.unlogged(),
            sender,
            clock,
            counters,
            DurabilityBarrier.NOTHING);
  }

  private void loadInitialRows(WalSchema schema, Shard shard) {
    DurableRowSink durable =
        engine.keep(schema.programRelations(), schema.firstNumber(shard), changes);
    schema.begin((number, comes, row) -> {
      if (schema.shardOf(number).equals(shard)) {
        durable.row(number, comes, row);
      }
    });
    durable.endBatch();
  }

  private void sendToSelf(Fact fact, int shard) {
    loop.arrived(shard, fact);
  }

  /** Queues a message for the next pass. */
  void receive(String from, int tag, WireInput row) {
    if (queuedBytes < QUEUED_BYTES_MAX) {
      queuedBytes += Short.BYTES + row.left();
      arrivals.add(new Arrival(from, tag, row));
    }
  }

  /** Runs a pass, and returns whether the node had or still has messages to process. */
  boolean pass() throws IOException {
    boolean hadArrivals = !arrivals.isEmpty();
    while (!arrivals.isEmpty()) {
      decode(arrivals.remove());
    }
    queuedBytes = 0;
    boolean more = loop.pass();
    changes.clear();
    return more || hadArrivals;
  }

  private void decode(Arrival arrival) throws IOException {
    RowSink sink = inbound.to(rows, fact -> loop.cameThroughGate(arrival.from(), fact));
    int tag = arrival.tag();
    try {
      sink.begin();
      sink.read(relations.shardOf(tag), relations.relationOf(tag), arrival.row(), true);
      sink.end();
    } catch (MalformedFrameException wrong) {
      throw new IOException("a message of the warm-up cannot be decoded", wrong);
    }
  }

  long stateBytes() {
    return engine.stateBytes();
  }

  /** Returns the number of replies that the node has sent. */
  long replies() {
    return replies;
  }

  @Override
  public void send(String to, int tag, @Nullable ClientValue client, Row row) {
    deliver(to, tag, relations.rows(relations.relationOf(tag)).bytes(row));
  }

  @Override
  public void send(int to, int tag, RowBytes row) {
    byte[] copy = Arrays.copyOf(row.array(), row.size());
    deliver(peerNames.get(to), tag, new WireInput(copy, 0, copy.length));
  }

  private void deliver(String to, int tag, WireInput row) {
    WarmUpNode peer = peers.get(to);
    if (peer != null) {
      peer.receive(name, tag, row);
    } else if (relations.relation(relations.relationOf(tag)).kind() == Relation.Kind.REPLY) {
      replies++;
    }
  }

  @Override
  public int number(String peer) {
    peerNames.add(peer);
    return peerNames.size() - 1;
  }
}
