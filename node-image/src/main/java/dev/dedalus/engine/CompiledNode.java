package dev.dedalus.engine;

import dev.dedalus.engine.codegen.EngineState;
import dev.dedalus.engine.codegen.RuleGenerator;
import dev.dedalus.engine.codegen.SharedRuleClasses;
import dev.dedalus.engine.codegen.StageGenerator;
import dev.dedalus.engine.io.DurableState;
import dev.dedalus.engine.io.Inbox;
import dev.dedalus.engine.io.LoggedRelation;
import dev.dedalus.engine.io.NetworkBridge;
import dev.dedalus.engine.io.NetworkContext;
import dev.dedalus.engine.operators.CogroupOperator;
import dev.dedalus.engine.operators.CompiledRuleSet;
import dev.dedalus.engine.operators.CompiledTimers;
import dev.dedalus.engine.operators.DeltaWiring;
import dev.dedalus.engine.operators.HeadSink;
import dev.dedalus.engine.operators.NodeMemory;
import dev.dedalus.engine.operators.NodeStores;
import dev.dedalus.engine.operators.OutgoingMessages;
import dev.dedalus.engine.operators.Preloader;
import dev.dedalus.engine.operators.RegisterRelation;
import dev.dedalus.engine.operators.RowTimers;
import dev.dedalus.engine.operators.StageSchedule;
import dev.dedalus.engine.operators.StageWorklist;
import dev.dedalus.engine.operators.StepBudget;
import dev.dedalus.engine.operators.StoredRowCount;
import dev.dedalus.engine.plan.JoinPlans;
import dev.dedalus.engine.plan.PartPlan;
import dev.dedalus.engine.plan.RulePlan;
import dev.dedalus.engine.storage.BlobPool;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.NodeDictionary;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepAllowance;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepBatchBuilder;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.evaluate.TimerRowChange;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.placement.DeclaredTimers;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A physical node that runs compiled rules. It sends the same messages as {@link
 * dev.dedalus.evaluate.StepFunction}, but in the order of their derivation. Not thread-safe.
 */
public final class CompiledNode {
  private final StepRules given;
  private final Catalog catalog;
  private final LeafCodec codec;
  private final StageWorklist worklist;
  private final NodeStores stores;
  private final OutgoingMessages outgoing = new OutgoingMessages();
  private final CompiledRuleSet code;
  private final Preloader preloader;
  private final DeltaWiring wiring;
  private final StepBatchBuilder batchBuilder;
  private final TickLoop tickLoop;
  private final StepLimits limits;
  private final StepBudget budget;
  private final NodeMemory memory;
  private final StoredRowCount storedRows;
  private @Nullable NetworkBridge bridge;
  private @Nullable DurableState durable;
  private boolean started;

  /** The limits of the current step, after a number of changes have come through a gate. */
  private LongFunction<StepAllowance> allowance = _ -> StepAllowance.ANY;

  private boolean isPaused;
  private long gateRows;

  /**
   * The outcome of a step.
   *
   * @param sends the outgoing messages, without duplicates; for a connected node, only those of
   *     sealed relations, which are combined with the messages of other nodes
   * @param unsent the number of messages that this step queued at a gate for {@link #send}
   * @param batches the batches to pass through a gate
   * @param standing the changes to the rows of keyed timers, in order; empty after {@link #time}
   */
  public record Result(
      List<Message> sends,
      int unsent,
      List<StepBatch> batches,
      List<TimerRowChange> standing,
      long ticks,
      long rows) {}

  /**
   * Creates the tables and operators of a node, and generates its code.
   *
   * @param given the planned rules, with the constant and initial rows of this node
   * @param cogroupRowsMax the limit on the rows of a cogroup
   * @param shared the classes of the process's other shards; empty if it has only one
   */
  CompiledNode(
      Placement placement,
      Part part,
      PartPlan planned,
      StepRules given,
      StepLimits limits,
      int cogroupRowsMax,
      Optional<SharedRuleClasses> shared) {
    this.given = given;
    this.limits = limits;
    this.catalog = given.catalog();
    this.codec = new LeafCodec(new NodeDictionary(placement.program()), new BlobPool());
    RulePlan plan = planned.rules();
    JoinPlans joins = planned.joins();
    int[] stageOf = new int[catalog.size()];
    this.memory = new NodeMemory(codec.blobs());
    this.budget = new StepBudget(catalog, given.errors(), memory);
    this.worklist = new StageWorklist(stageOf, planned.stagesMax(), budget);
    this.stores =
        new NodeStores(
            given,
            plan,
            planned.duplicates(),
            planned.columns(),
            codec,
            worklist,
            outgoing,
            memory,
            cogroupRowsMax);
    this.storedRows = new StoredRowCount(given, stores);
    EngineState engine = new EngineState(stores, codec, worklist, shared);
    this.code = RuleGenerator.compile(plan.order(), joins, engine);
    StageSchedule schedule =
        new StageSchedule(given, plan, joins, stores, code, codec, worklist, stageOf);
    worklist.runWith(StageGenerator.compile(schedule, catalog, engine));
    this.batchBuilder = new StepBatchBuilder(given.gates().handedOver());
    this.wiring =
        new DeltaWiring(
            given,
            joins,
            stores,
            code,
            codec,
            worklist,
            outgoing,
            schedule,
            batchBuilder,
            new CompiledTimers(DeclaredTimers.keyedMillis(placement, part)));
    this.preloader = new Preloader(planned, stores, code, worklist, schedule, wiring, limits);
    HeadSink full = given.containment().readsFull() ? stores.arrivals(Relation.FULL) : null;
    this.tickLoop = new TickLoop(schedule, worklist, stores, registers(), batchBuilder, full);
  }

  private @Nullable RegisterRelation[] registers() {
    @Nullable RegisterRelation[] registers = new RegisterRelation[stores.size()];
    given
        .registers()
        .forEach(declared -> registers[declared.top()] = stores.registerOf(declared.rows()));
    return registers;
  }

  /**
   * Compiles a node, which starts without durable state.
   *
   * @throws dev.dedalus.engine.plan.NotCompiledException if only the reference evaluator can run
   *     its rules
   * @throws dev.dedalus.evaluate.StepException if the constant relations have too many rows
   */
  public static CompiledNode of(Placement placement, PhysicalNode node, StepSettings settings) {
    return new PartCompiler(placement).compile(node, settings, false);
  }

  /** Returns the limits of the current or last step, and what it has used. */
  public StepBudget budget() {
    return budget;
  }

  NodeMemory memory() {
    return memory;
  }

  /** Returns the generated class, for tests. */
  Class<?> generatedClass() {
    return code.getClass();
  }

  /** Returns the number of rows that the first step must still visit, for tests. */
  long pendingRows() {
    return preloader.pendingRows() + (durable == null ? 0 : durable.stagedRows());
  }

  /** Returns the node's cogroup operators, for tests. */
  List<CogroupOperator> cogroups() {
    return stores.cogroups();
  }

  /**
   * Runs one step. The first step must have no arrivals.
   *
   * @param batch the changes that come through a gate
   * @throws dev.dedalus.evaluate.StepException if a limit is exceeded, after which the node is
   *     unusable
   */
  public Result step(Collection<Fact> arrivals, StepBatch batch) {
    return step(arrivals, batch, Integer.MAX_VALUE);
  }

  /**
   * Runs one step with a limit on its input, or completes the quiet one that {@link #begin} began.
   *
   * @param most the maximum number of arrivals; further queued messages wait for later steps
   */
  public Result step(Collection<Fact> arrivals, StepBatch batch, int most) {
    boolean first = !started;
    if (!isPaused) {
      takeInput(arrivals, batch.entries().size(), most);
    }
    int before = unsent();
    long ticks =
        isPaused ? tickLoop.end() : tickLoop.run(new GateInput(batch, this::takeThroughGate));
    isPaused = false;
    started = true;
    List<Message> sends = new ArrayList<>();
    flushOutgoing(sends);
    if (tickLoop.forget()) {
      ticks += tickLoop.run(GateInput.NONE);
      flushOutgoing(sends);
    }
    List<TimerRowChange> standing = List.copyOf(wiring.takeStanding());
    if (durable != null) {
      durable.endStep();
    }
    if (first) {
      endFirstStep();
    }
    sweepBlobs();
    memory.endStep(budget.derived(), budget.deleted());
    return new Result(
        sends, unsent() - before, batchBuilder.batches(first), standing, ticks, budget.derived());
  }

  /** Begins a step at a gate with links up. */
  public PausedStep begin(Collection<Fact> arrivals, int most) {
    takeInput(arrivals, 0, most);
    isPaused = true;
    tickLoop.startPaused();
    return changes -> {
      gateRows += changes.size();
      budget.raise(allowance.apply(gateRows));
      changes.forEach(change -> takeThroughGate(change.relation(), change.row(), change.sign()));
      return tickLoop.runLevel();
    };
  }

  private void takeInput(Collection<Fact> arrivals, int batchRows, int most) {
    gateRows = batchRows;
    if (started) {
      takeArrivals(arrivals, most);
    } else if (arrivals.isEmpty()) {
      loadInitialRows();
    } else {
      throw new IllegalArgumentException("a node's first step takes no arrivals");
    }
    batchBuilder.clear();
  }

  /** Frees memory between steps, as the end of the next step would. */
  public void reclaim() {
    if (started && !isPaused) {
      sweepBlobs();
      memory.compact();
    }
  }

  private void sweepBlobs() {
    if (bridge != null) {
      bridge.inbox().retainBlobs();
    }
    codec.blobs().sweep();
  }

  private void takeArrivals(Collection<Fact> arrivals, int most) {
    int queued = Math.clamp((long) most - arrivals.size(), 0, waiting());
    long count = ClockReading.countOthers(arrivals) + queued;
    long stored = storedRows.get();
    allowance = rows -> limits.forStep(count + rows, stored);
    budget.startStep(allowance.apply(gateRows));
    arrivals.forEach(this::arrive);
    if (bridge != null) {
      bridge.take(queued);
    }
  }

  /** Feeds the first tick with the initial rows and the recovered durable rows. */
  private void loadInitialRows() {
    DurableState recovered = durable;
    Collection<Fact> others = given.start(recovered == null ? Set.of() : recovered.names());
    long recoveredRows = recovered == null ? 0 : recovered.size();
    int count = others.size();
    allowance =
        rows ->
            recoveredRows > 0 ? limits.forRecovery(recoveredRows) : limits.forStep(count + rows, 0);
    budget.startStep(allowance.apply(gateRows));
    preloader.runConstantRules();
    if (recovered != null) {
      recovered.finishLoading();
    }
    for (Fact fact : others) {
      if (!wiring.recordIfSeen(fact)) {
        arrive(fact);
      }
    }
    if (recovered != null) {
      recovered.begin(given, wiring);
    }
  }

  private void endFirstStep() {
    wiring.endFirstStep();

    if (durable != null) {
      durable.endStart();
    }
  }

  /** Adds a fact to the next tick, unless no rule reads its relation. */
  private void arrive(Fact fact) {
    HeadSink head = stores.arrivals(fact.relation());
    if (head != null) {
      codec.write(fact.row(), head.key());
      head.derive();
    }
  }

  /** Inserts (1) or deletes (-1) a row that came through a gate, unless no rule reads it. */
  private void takeThroughGate(String relation, Row row, int sign) {
    HeadSink head = stores.arrivals(relation);
    if (head != null) {
      codec.write(row, head.key());
      head.support(sign);
    }
  }

  /**
   * Sends the messages that were derived since the last call.
   *
   * @param taken receives the messages of sealed relations, or all if the node is not connected
   */
  private void flushOutgoing(List<Message> taken) {
    NetworkBridge connected = bridge;
    for (int i = 0; i < outgoing.stores.size; i++) {
      int store = outgoing.stores.items[i];
      if (connected == null || connected.isSealed(store)) {
        for (int row = outgoing.firsts.items[i]; row < outgoing.ends.items[i]; row++) {
          taken.add(message(store, row));
        }
      } else {
        connected.send(store, outgoing.firsts.items[i], outgoing.ends.items[i]);
      }
    }
    outgoing.clear();
    wiring.endStep();
  }

  private Message message(int store, int row) {
    RowLayout columns = stores.columns(store);
    Table table = stores.table(store);
    long[] cells = table.page(row);
    int from = table.offset(row);
    return new Message(
        catalog.shape(store).relation(),
        codec.read(columns.types().getFirst(), cells, from),
        codec.row(columns, 1, columns.types().size(), cells, from));
  }

  private int unsent() {
    return bridge == null ? 0 : bridge.unsent();
  }

  /** Returns the size of the messages that are queued at a gate. */
  public long unsentBytes() {
    return bridge == null ? 0 : bridge.unsentBytes();
  }

  /** Passes the oldest messages that are queued at a gate to the network. */
  public void send(int most) {
    if (bridge != null) {
      bridge.send(most);
    }
  }

  /**
   * Connects the node to the network. Incoming messages are then queued for the next step, and
   * outgoing messages are passed to the network instead of being returned. At a gate they are
   * queued until {@link #send} is called.
   *
   * @return the sink for incoming messages
   */
  public Inbox connect(NetworkContext wire) {
    NetworkBridge made = new NetworkBridge(wire, stores, catalog, codec);
    bridge = made;
    return made.inbox();
  }

  /** Makes the node schedule its own keyed timers. Call this before the first step. */
  public RowTimers time() {
    return wiring.time();
  }

  /**
   * Makes the node log the changes to its durable relations.
   *
   * @param relations the durable relations
   * @param firstNumber the number in the WAL of the first of these relations
   * @param changes receives the changes of each step
   * @return the sink for recovered rows, which must be filled before the first step
   */
  public DurableRowSink keep(
      List<LoggedRelation> relations, int firstNumber, ChangeBuffer changes) {
    DurableState made =
        new DurableState(
            relations, firstNumber, changes, stores, catalog, codec, preloader, this::sweepBlobs);
    durable = made;
    return made;
  }

  /** Writes a snapshot of the durable rows. Call this between steps. */
  public void handOut(DurableRowSink to) throws MalformedFrameException {
    if (durable != null) {
      durable.handOut(to);
    }
  }

  /** Returns the number of queued incoming messages. */
  public int waiting() {
    return bridge == null ? 0 : bridge.inbox().size();
  }

  /** Returns how many messages of a relation, given by its number, steps have consumed. */
  public long taken(int relation) {
    return bridge == null ? 0 : bridge.taken()[relation];
  }

  /** Returns the number of sent messages that had no recipient. */
  public long unread() {
    return bridge == null ? 0 : bridge.unread();
  }

  /**
   * Returns the heap space of all rows, indexes and blobs, which falls as soon as rows are deleted.
   * It excludes spare capacity. Call this between steps; it visits every relation.
   */
  public long stateBytes() {
    return memory.usedBytes();
  }

  /** Like {@link #stateBytes}, but an upper estimate; see {@link NodeMemory#peakBytes}. */
  public long peakStateBytes() {
    return memory.peakBytes() + (durable == null ? 0 : 2 * durable.stagedBytes());
  }

  /** Returns the number of rows that each relation retains across ticks. */
  public SortedMap<String, Long> carriedCounts() {
    return contents().carriedCounts();
  }

  /** Returns whether a relation had a row in the last tick. */
  public boolean holds(String relation) {
    return contents().holds(relation);
  }

  /** Returns the rows of a relation in the last tick, for tests and tools. */
  public List<Row> rows(String relation) {
    return contents().rows(relation);
  }

  /** Returns a view of the stores, for use between steps. */
  public StoreInspector contents() {
    return new StoreInspector(given, catalog, stores, codec);
  }
}
