package dev.dedalus.node;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.health.BudgetVariables;
import dev.dedalus.engine.CompiledNode;
import dev.dedalus.engine.PartCompiler;
import dev.dedalus.engine.io.InterpretedDurableState;
import dev.dedalus.engine.io.LoggedRelation;
import dev.dedalus.engine.io.NetworkContext;
import dev.dedalus.engine.io.StoredGateRows;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.engine.plan.NotCompiledException;
import dev.dedalus.evaluate.SendGuard;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.function.FunctionException;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.health.RateLimitedLog;
import dev.dedalus.placement.DeclaredTimers;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.process.MemoryBudget;
import dev.dedalus.process.TerminationMessage;
import dev.dedalus.quota.LoadForecast;
import dev.dedalus.semantics.Request;
import dev.dedalus.timer.Clock;
import dev.dedalus.timer.KeyedTimers;
import dev.dedalus.transport.Epoch;
import dev.dedalus.transport.Transport;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import dev.dedalus.wal.DurableRowSource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Creates the rule executors for each incarnation of a node. */
final class RuleExecutorFactory {
  private final NodeSettings settings;
  private final List<Shard> shards;
  private final WireRelations relations;
  private final Transport network;
  private final NodeCounters counters;
  private final DurabilityBarrier barrier;
  private final Consumer<String> log;
  private final PartCompiler compiler;
  private BooleanSupplier diskOverfull = () -> false;
  private SendGuard sendGuard = SendGuard.NONE;
  private StoredGateRows gateRows = StoredGateRows.unlogged();
  private boolean recovering;
  private boolean warmingUp;
  private Optional<Shard> failed = Optional.empty();

  /**
   * Creates the factory for a node.
   *
   * @param log receives log messages
   */
  RuleExecutorFactory(
      NodeSettings settings,
      WireRelations relations,
      Transport network,
      NodeCounters counters,
      DurabilityBarrier barrier,
      Consumer<String> log) {
    this.settings = settings;
    this.shards = settings.shards().shards();
    this.relations = relations;
    this.network = network;
    this.counters = counters;
    this.barrier = barrier;
    this.log = log;
    this.compiler = new PartCompiler(settings.placement());
  }

  /**
   * Creates one executor for each hosted shard, in order. All are compiled, or all are interpreted
   * if the rules cannot be compiled.
   *
   * @param kept supplies the initial rows of all shards
   */
  List<RuleExecutor> start(Epoch life, DurableRowSource kept) throws IOException {
    List<CompiledNode> compiled;
    try {
      compiled = compile(life);
    } catch (NotCompiledException notCompiled) {
      log.accept("rules are interpreted, which is slow: " + notCompiled.getMessage());
      return interpreted(life, kept);
    }
    counters.interpreted.set(0);
    compiled.forEach(shard -> shard.budget().watchDisk(diskOverfull));
    compiled.forEach(shard -> shard.budget().guardSends(sendGuard));
    int[] requests =
        settings.placement().program().requests().stream()
            .map(Request::relation)
            .mapToInt(relations::number)
            .toArray();
    List<RuleExecutor> executors =
        perShard(at -> new CompiledExecutor(compiled.get(at), counters, context(at), requests));
    // Loading comes last, because in a migration it ends only at the cutover, while clients wait.
    if (barrier.schema().isPresent()) {
      load(compiled, to -> kept.handOut(forecast(compiled, to)), barrier.changes().orElseThrow());
    }
    return executors;
  }

  /**
   * Compiles the rules of each hosted shard, in order.
   *
   * @throws NotCompiledException if the rules must be interpreted
   */
  List<CompiledNode> compile(Epoch life) {
    return compiler.compileShards(settings.node(), steps(life));
  }

  /** Returns the rows of a logged gate that were loaded with those of the latest executors. */
  StoredGateRows gateRows() {
    return gateRows;
  }

  /** Runs a {@link WarmUp}. It only saves time, so no failure of it stops the node. */
  void warmUp(Epoch life) {
    warmingUp = true;
    try {
      var _ = WarmUp.run(settings, compiler, steps(life), Clock.SYSTEM);
    } catch (NotCompiledException | StepException | FunctionException expected) {
      // Generated requests can fail a step. The real start reports the other causes.
    } catch (IOException | RuntimeException failed) {
      log.accept("the warm-up failed, so the first steps may be slow: " + Causes.describe(failed));
    } finally {
      warmingUp = false;
    }
  }

  /** Loads the initial rows into compiled shards whose changes never reach the WAL. */
  void loadUnlogged(List<CompiledNode> compiled, DurableRowSource kept) throws IOException {
    load(compiled, kept, new ChangeBuffer());
  }

  private DurableRowSink forecast(List<CompiledNode> compiled, DurableRowSink to) {
    return new LoadForecast(
        to,
        barrier.recoveredBytesMax(),
        () -> compiled.stream().mapToLong(CompiledNode::peakStateBytes).sum(),
        MemoryBudget.PROCESS,
        log.andThen(TerminationMessage.CONTAINER::write));
  }

  private NetworkContext context(int position) {
    return new NetworkContext(
        settings.placement(),
        settings.node(),
        shards.get(position),
        settings.routers(),
        relations,
        network);
  }

  /** Makes later executors defer the large writes and the messages that a quota cannot hold. */
  void watch(QuotaMonitor quota) {
    diskOverfull = quota::isDiskOverfull;
    sendGuard = quota.sendGuard();
  }

  /** Sets whether the relation of {@code recovers from peers as} holds in later executors. */
  void recovering(boolean holds) {
    recovering = holds;
  }

  /** Sets the shard in whose later executors {@code self::failed()} holds, if any. */
  void failed(Optional<Shard> shard) {
    failed = shard;
  }

  private StepSettings steps(Epoch life) {
    RateLimitedLog failures = new RateLimitedLog(log, System::nanoTime);
    FunctionRegistry functions =
        FunctionRegistry.INSTALLED
            .reportingTo(failure ->
                failures.log("function", "the step continues, although " + failure.getMessage()))
            .reportingOverflowsTo(operation -> overflowed(operation, failures));
    return StepSettings.STANDARD
        .withLimits(StepLimits.STANDARD.withRequestBudget(BudgetVariables.read(System.getenv())))
        .withFunctions(functions)
        .withIncarnation(life.startMillis())
        .withRecovering(recovering)
        .withFailed(failed);
  }

  /** The generated requests of a warm-up run the same compiled rules, and do not count. */
  private void overflowed(String operation, RateLimitedLog failures) {
    if (!warmingUp) {
      counters.overflows.increment();
      failures.log(
          operation,
          "`"
              + operation
              + "` overflows and has no value, so its rule does not match; see"
              + " docs/write/language.md#overflow");
    }
  }

  /** Creates executors that use the reference evaluator, like {@link #start}. */
  List<RuleExecutor> interpreted(Epoch life, DurableRowSource kept) throws IOException {
    counters.interpreted.set(1);
    Placement placement = settings.placement();
    Map<String, Long> periods =
        DeclaredTimers.keyedMillis(placement, placement.part(settings.node().part()));
    List<InterpretedDurableState> states =
        barrier.schema().isPresent()
            ? load(
                kept,
                (_, relations, first) ->
                    new InterpretedDurableState(relations, first, barrier.changes().orElseThrow()))
            : perShard(_ -> new InterpretedDurableState(List.of(), 0, new ChangeBuffer()));
    return perShard(at ->
        new InterpretedExecutor(
            StepFunction.of(placement, settings.node(), steps(life).withShard(shards.get(at)))
                .withSendGuard(sendGuard),
            new KeyedTimers(periods),
            states.get(at)));
  }

  /** Connects the shard at a position in the hosted range to the WAL. */
  private interface WalAttachment<S extends DurableRowSink> {
    S attach(int position, List<LoggedRelation> relations, int firstNumber);
  }

  private void load(List<CompiledNode> compiled, DurableRowSource kept, ChangeBuffer changes)
      throws IOException {
    load(kept, (at, relations, first) -> compiled.get(at).keep(relations, first, changes));
  }

  /** Connects all shards to the WAL, and passes each recovered row to the sink of its shard. */
  private <S extends DurableRowSink> List<S> load(
      DurableRowSource kept, WalAttachment<S> attachment) throws IOException {
    WalSchema schema = barrier.schema().orElseThrow();
    List<S> sinks =
        perShard(at ->
            attachment.attach(at, schema.programRelations(), schema.firstNumber(shards.get(at))));
    DurableRowSink all =
        new DurableRowSink() {
          @Override
          public void row(int number, boolean comes, WireInput row) throws MalformedFrameException {
            sinks.get(schema.shardOffsetOf(number)).row(number, comes, row);
          }

          @Override
          public void endBatch() {
            sinks.forEach(DurableRowSink::endBatch);
          }
        };
    gateRows = new StoredGateRows(schema, barrier.changes().orElseThrow());
    kept.handOut(gateRows.before(all));
    all.endBatch();
    return sinks;
  }

  private <T> List<T> perShard(IntFunction<T> atPosition) {
    return IntStream.range(0, shards.size()).mapToObj(atPosition).toList();
  }
}
