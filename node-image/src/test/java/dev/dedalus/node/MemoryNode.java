package dev.dedalus.node;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.simulation.network.SimulatedClocks;
import dev.dedalus.timer.Clock;
import dev.dedalus.transport.Epoch;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.transport.RowSink;
import dev.dedalus.transport.WireMessage;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.wal.DurableRowSource;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A node of a {@link MemoryNetwork}, whose lives follow each other. */
final class MemoryNode implements MemoryTransport {
  private final MemoryNetwork network;
  private final WireRelations relations;
  private final PhysicalNode node;
  private Optional<MemoryWal> log;
  private final ByteBuf box;
  private final NodeCounters counters = new NodeCounters(new SimpleMeterRegistry());
  private final NodeReadiness readiness;
  private StepLoop stepLoop;
  private long life;
  private boolean started;
  private boolean goesOn;

  /** One that begins with what its log has, if it has one. */
  MemoryNode(MemoryNetwork network, PhysicalNode node, Optional<MemoryWal> log) {
    this.network = network;
    this.relations = network.relations();
    this.node = node;
    this.log = log;
    this.box = network.box(node.name());
    this.readiness = new NodeReadiness(network.placement(), node, network::now);
    readiness.reachable();
    this.stepLoop = begin(stored());
  }

  PhysicalNode node() {
    return node;
  }

  Optional<MemoryWal> log() {
    return log;
  }

  /** Whether it counts among the living. */
  boolean isReady() {
    return readiness.waitsFor().isEmpty();
  }

  /** Nanoseconds until it has something to do though nothing arrives. */
  OptionalLong nanosLeft() {
    return stepLoop.nanosLeft();
  }

  private DurableRowSource stored() {
    return log.<DurableRowSource>map(one -> one::restore).orElse(DurableRowSource.NONE);
  }

  /** Begins a life that is later than all before. */
  private StepLoop begin(DurableRowSource kept) {
    // A log tells of all lives before, whatever the clocks of other machines said.
    long known =
        log.map(MemoryWal::lifeMillis).orElse(TimeUnit.NANOSECONDS.toMillis(network.now()));
    life = Math.max(life, known) + 1;
    Epoch epoch = new Epoch(life, 1);
    NodeSettings settings = new NodeSettings("", network.placement(), 1, node, epoch, 0, 0);
    DurabilityBarrier barrier =
        log.<DurabilityBarrier>map(one -> one).orElse(DurabilityBarrier.NOTHING);
    barrier.startLife(life);
    NetworkMessageSender sender =
        new NetworkMessageSender(settings, relations, this, this::arrived, counters);
    RuleExecutorFactory executors =
        new RuleExecutorFactory(settings, relations, this, counters, barrier, MemoryNode::refuse);
    try {
      List<RuleExecutor> shards =
          readiness.startLife(
              network.isCompiled()
                  ? executors.start(epoch, kept)
                  : executors.interpreted(epoch, kept));
      return StepLoop.of(
          settings, epoch, shards, executors.gateRows(), sender, clock(), counters, barrier);
    } catch (IOException wrong) {
      throw new UncheckedIOException(wrong);
    }
  }

  /** Returns a clock whose wall time is simulated too. */
  private Clock clock() {
    return new Clock() {
      @Override
      public long nanos() {
        return network.now();
      }

      @Override
      public ClockReading read() {
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos());
        return new ClockReading(SimulatedClocks.START_MILLIS + millis, millis);
      }
    };
  }

  private static void refuse(String line) {
    throw new IllegalStateException(line);
  }

  /**
   * Goes on with what it keeps; what is under way to it is lost.
   *
   * @param hasFailed whether it has only what is on its disk
   */
  void restart(boolean hasFailed) {
    box.clear();
    started = false;
    StepLoop before = stepLoop;
    if (hasFailed && log.isPresent()) {
      try {
        log.get().restart();
      } catch (IOException wrong) {
        throw new UncheckedIOException(wrong);
      }
    }
    stepLoop = begin(hasFailed ? stored() : before::handOut);
  }

  /** Restarts with a blank WAL. */
  void replaceDisk(MemoryWal blank) {
    log = Optional.of(blank);
    restart(true);
  }

  private void arrived(Fact fact, int shard) {
    stepLoop.arrived(shard, fact);
    goesOn = true;
  }

  /** Takes what has arrived; whether there was anything to do. */
  boolean go() throws MalformedFrameException {
    if (started && !goesOn && !box.isReadable() && stepLoop.nanosLeft().orElse(1) > 0) {
      return false;
    }
    Optional<RowSink> rows = stepLoop.rows();
    if (rows.isPresent()) {
      read(rows.get());
    } else {
      while (box.isReadable()) {
        WireMessage message = relations.read(box);
        stepLoop.arrived(message.shard(), new Fact(message.relation().name(), message.row()));
      }
    }
    box.clear();
    started = true;
    goesOn = false;
    goesOn |= stepLoop.pass();
    return true;
  }

  private void read(RowSink rows) throws MalformedFrameException {
    WireInput in = new WireInput(box.array(), box.readerIndex(), box.writerIndex());
    rows.begin();
    while (in.left() > 0) {
      int tag = in.readUnsignedShortLe();
      rows.read(relations.shardOf(tag), relations.relationOf(tag), in, true);
    }
    rows.end();
  }

  @Override
  public void send(String to, int tag, @Nullable ClientValue client, Row row) {
    relations.write(
        network.box(to),
        new WireMessage(
            relations.relation(relations.relationOf(tag)),
            Optional.ofNullable(client),
            row,
            relations.shardOf(tag)));
  }

  @Override
  public int number(String peer) {
    return network.number(peer);
  }

  @Override
  public void send(int to, int tag, RowBytes row) {
    ByteBuf out = network.box(to);
    out.writeShortLE(tag);
    row.write(out);
  }
}
