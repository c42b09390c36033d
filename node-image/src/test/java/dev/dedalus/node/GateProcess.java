package dev.dedalus.node;

import dev.dedalus.engine.io.LoggedRelation;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.node.flow.MessageSender;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.semantics.Relation;
import dev.dedalus.transfer.PausableNode;
import dev.dedalus.transport.Epoch;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.transport.RowSink;
import dev.dedalus.transport.WireMessage;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DiskFullHandler;
import dev.dedalus.wal.DurableRowSink;
import dev.dedalus.wal.DurableRowSource;
import dev.dedalus.wal.PreparedFile;
import dev.dedalus.wal.SimulatedDisk;
import dev.dedalus.wal.WalSettings;
import dev.dedalus.wal.WriteAheadLog;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assertions;

/**
 * A node of a {@link GateSimulation}. It has the step loop, the gate, the group commit and the WAL
 * of a real node, on a simulated disk. A pass, the end of a write and the arrival of a message are
 * separate events.
 */
final class GateProcess implements MemoryTransport, DurabilityBarrier, PausableNode {
  final PhysicalNode node;
  final SimulatedDisk disk;
  final GateMutation mutation;
  boolean isDown;
  boolean isFenced;

  private final GateWorld simulation;
  private final Placement placement;
  private final WireRelations relations;
  private final WalSchema schema;
  private final boolean isCompiled;
  private final NodeCounters counters = new NodeCounters(new SimpleMeterRegistry());
  private final List<String> peers = new ArrayList<>();
  private final List<Staged> staged = new ArrayList<>();
  private final DrainingNode draining = new DrainingNode(this, Runnable::run, this::loop, () -> {});
  private WriteAheadLog log;
  private GroupCommit commit = new GroupCommit(this::startWrite);
  private Optional<Runnable> write = Optional.empty();
  private @Nullable StepLoop loop;
  private Epoch epoch = new Epoch(0, 1);
  private int marked;
  private boolean isPaused;
  private boolean hasWork;

  private record Staged(String to, WireMessage message) {}

  /** Creates a node whose WAL has its share of some rows, or else its {@code init} rows. */
  GateProcess(
      GateWorld simulation,
      Placement placement,
      PhysicalNode node,
      Optional<Set<Fact>> rows,
      long seed,
      boolean isCompiled)
      throws IOException {
    this.simulation = simulation;
    this.placement = placement;
    this.node = node;
    this.relations = new WireRelations(placement);
    this.schema = WalSchema.of(placement, node, "");
    this.isCompiled = isCompiled;
    this.disk = new SimulatedDisk(512, seed);
    this.mutation = new GateMutation(simulation.mutant, node.part().equals(GateKind.UPSTREAM));
    this.log = open();
    ChangeBuffer initial = new ChangeBuffer();
    rows.ifPresentOrElse(
        all -> all.forEach(fact -> store(fact, initial)), () -> schema.begin(initial::add));
    log.write(initial, 1);
  }

  private void store(Fact fact, ChangeBuffer changes) {
    for (int number = 0; number < schema.relations().size(); number++) {
      LoggedRelation stored = schema.relations().get(number);
      if (stored.relation().name().equals(fact.relation())
          && Routing.partitions(placement.part(node.part()), fact.relation(), fact.row())
              .anyMatch(partition -> partition == node.partition())) {
        changes.add(number, true, stored.rows().bytes(fact.row()));
      }
    }
  }

  private WriteAheadLog open() throws IOException {
    DiskFullHandler never =
        because -> {
          throw because;
        };
    return new WriteAheadLog(
        disk, schema.owner(), new WalSettings(16 * 1024, never, Runnable::run, _ -> {}));
  }

  private StepLoop loop() {
    return Objects.requireNonNull(loop);
  }

  /**
   * Starts the next incarnation.
   *
   * @param fromMemory whether a surviving node leaves its write in flight, as if it were stalled
   */
  void start(long life, boolean fromMemory) throws IOException {
    DurableRowSource rows = this::replay;
    staged.clear();
    marked = 0;
    if (isDown) {
      disk.restart();
      log = open();
      commit = new GroupCommit(this::startWrite);
      write = Optional.empty();
      isDown = false;
    } else if (fromMemory && loop != null && !loop.isUncommitted()) {
      rows = loop::handOut;
    } else if (write.isPresent()) {
      endWrite();
    }
    epoch = new Epoch(life, 1);
    commit.startLife(life);
    mutation.restart();
    begin(mutation.recovering(rows, schema));
  }

  private void replay(DurableRowSink to) throws IOException {
    commit.changes().clear();
    log.replay(to);
  }

  private void begin(DurableRowSource rows) throws IOException {
    NodeSettings settings = new NodeSettings("", placement, 1, node, epoch, 0, 0);
    RuleExecutorFactory factory =
        new RuleExecutorFactory(settings, relations, this, counters, this, Assertions::fail);
    RuleExecutor executor =
        (isCompiled ? factory.start(epoch, rows) : factory.interpreted(epoch, rows)).getFirst();
    loop =
        StepLoop.of(
            settings,
            epoch,
            List.of(mutation.executor(executor)),
            factory.gateRows(),
            new NetworkMessageSender(settings, relations, this, (_, _) -> {}, counters),
            simulation.clockOf(placement, node),
            counters,
            this);
    hasWork = true;
  }

  void receive(String from, WireMessage message) throws MalformedFrameException {
    Fact fact = new Fact(message.relation().name(), message.row());
    Optional<RowSink> rows = loop().rows();
    hasWork = true;
    if (message.relation().kind() != Relation.Kind.REQUEST) {
      loop().cameThroughGate(from, fact);
    } else if (rows.isPresent()) {
      int number = relations.number(fact.relation());
      rows.get().begin();
      rows.get().read(0, number, relations.rows(number).bytes(fact.row()), true);
      rows.get().end();
    } else {
      loop().arrived(0, fact);
    }
  }

  /** Whether the node's event loop would run a pass. */
  boolean wantsPass() {
    return (hasWork || loop().nanosLeft().orElse(1) == 0) && (isDrained() || !isFenced);
  }

  private boolean isDrained() {
    return placement.drainedGateAt(node.part()).isPresent();
  }

  void pass() throws IOException {
    StepLoop.PendingReplay replay = loop().pendingReplay().orElse(null);
    if (replay != null) {
      simulation.replays++;
      ChangeBuffer changes = new ChangeBuffer();
      replay.gate().replay(schema, this::replay, changes);
      log.write(changes, log.lifeMillis());
      begin(this::replay);
      replay.continueIn(loop());
    }
    if (isDrained()) {
      loop().setMode(draining.mode(isFenced));
    }
    hasWork = loop().passOrOverlap();
    draining.afterPass();
  }

  void setFenced(boolean fenced) {
    isFenced = fenced;
    hasWork = true;
  }

  private void startWrite(ChangeBuffer changes, long life, Runnable durable) {
    startWrite(() -> log.write(changes, life), durable);
  }

  private void startWrite(Write operation, Runnable durable) {
    write =
        Optional.of(() -> {
          try {
            operation.run();
          } catch (IOException failed) {
            throw new UncheckedIOException(failed);
          }
          write = Optional.empty();
          durable.run();
        });
  }

  private interface Write {
    void run() throws IOException;
  }

  @Override
  public void prepare(MessageSender sender, long number) {
    commit.endPassWith(
        (changes, _, durable) -> startWrite(() -> log.prepare(changes, number), durable), sender);
  }

  @Override
  public Optional<PreparedFile> prepared() {
    return Optional.of(log.prepared());
  }

  boolean hasWrite() {
    return write.isPresent();
  }

  void endWrite() {
    write.orElseThrow().run();
    hasWork = true;
  }

  void requestPause(boolean drains) {
    var _ = (drains && isDrained() ? draining : this).pause(Extent.ALL);
    hasWork = true;
  }

  void endPause() {
    draining.resume();
    hasWork = true;
  }

  /** The rows in the WAL, including those of the gate. */
  Set<Fact> durableRows() throws IOException {
    Set<Fact> rows = new HashSet<>();
    log.replay((number, comes, row) -> {
      LoggedRelation stored = schema.relations().get(number);
      Fact fact = new Fact(stored.relation().name(), stored.rows().read(row));
      var _ = comes ? rows.add(fact) : rows.remove(fact);
    });
    return rows;
  }

  @Override
  public CompletableFuture<Copy> pause(Extent extent) {
    isPaused = true;
    return new CompletableFuture<>();
  }

  @Override
  public void resume() {
    isPaused = false;
  }

  @Override
  public void endCopies() {}

  @Override
  public boolean isPaused() {
    return isPaused;
  }

  @Override
  public boolean isWriting() {
    return commit.isWriting() || isPaused;
  }

  @Override
  public boolean tryOverlap(MessageSender sender) {
    boolean overlaps = !isPaused && commit.tryOverlap(sender);
    simulation.overlaps += overlaps ? 1 : 0;
    return overlaps;
  }

  @Override
  public boolean hasOverlapped() {
    return commit.hasOverlapped();
  }

  @Override
  public void endPass(MessageSender sender) {
    commit.endPass(sender);
  }

  @Override
  public Optional<WalSchema> schema() {
    return Optional.of(schema);
  }

  @Override
  public Optional<ChangeBuffer> changes() {
    return Optional.of(commit.changes());
  }

  @Override
  public int number(String peer) {
    peers.add(peer);
    return peers.size() - 1;
  }

  @Override
  public void send(String to, int tag, @Nullable ClientValue client, Row row) {
    stage(to, new WireMessage(relations.relation(tag), Optional.ofNullable(client), row, 0));
  }

  @Override
  public void send(int to, int tag, RowBytes row) {
    ByteBuf bytes = Unpooled.buffer().writeShortLE(tag);
    row.write(bytes);
    try {
      stage(peers.get(to), relations.read(bytes));
    } catch (MalformedFrameException wrong) {
      throw new AssertionError(wrong);
    }
  }

  private void stage(String to, WireMessage message) {
    if (mutation.sendsEarly(message, simulation.nanos())) {
      simulation.send(this, to, message);
    } else {
      staged.add(new Staged(to, message));
    }
  }

  @Override
  public void mark() {
    marked = staged.size();
  }

  @Override
  public void flushMarked() {
    List<Staged> leaving = staged.subList(0, marked);
    leaving.forEach(one -> simulation.send(this, one.to(), one.message()));
    leaving.clear();
    marked = 0;
  }

  @Override
  public void flush() {
    mark();
    flushMarked();
  }
}
