package dev.dedalus.node;

import dev.dedalus.engine.CompiledNode;
import dev.dedalus.engine.plan.NotCompiledException;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.process.JitCompilers;
import dev.dedalus.transfer.DeltaReceiver;
import dev.dedalus.transport.Epoch;
import dev.dedalus.wal.DurableRowSink;
import dev.dedalus.wal.DurableRowSource;
import java.io.IOException;
import java.lang.ref.Reference;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Runs the first step of a migration's target node on the bulk copy, and discards the result. A
 * node that could not start, or would be full, thus fails the migration while the old plan still
 * serves. The trial also lets the JIT compiler prepare the real first step, for which clients wait.
 *
 * <p>The trial writes nothing to the WAL and sends no message.
 */
final class TrialStart {
  /** The quota is also checked after every so many bytes of rows, before the heap runs out. */
  private static final int CHECK_BYTES = 1024 * 1024;

  private final RuleExecutorFactory executors;
  private final QuotaMonitor quota;
  private final DeltaReceiver migration;
  private final boolean mustFit;
  private long uncheckedBytes;

  private TrialStart(RuleExecutorFactory executors, QuotaMonitor quota, DeltaReceiver migration)
      throws IOException {
    this.executors = executors;
    this.quota = quota;
    this.migration = migration;
    this.mustFit = migration.accumulatesRows();
  }

  /** Ends the trial, also from within a sink. */
  private static final class DoesNotFitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    DoesNotFitException(String exceededQuota) {
      super(exceededQuota);
    }
  }

  /**
   * Runs a {@link WarmUp} and the trial if the node is the target of a live migration and has
   * durable relations.
   *
   * @throws IOException if the node must not start; the coordinator has then been told why
   */
  static void runIfMigrating(
      NodeWal wal, Epoch life, RuleExecutorFactory executors, QuotaMonitor quota)
      throws IOException {
    Optional<DeltaReceiver> migration = wal.migration();
    if (migration.isPresent() && !wal.schema().orElseThrow().relations().isEmpty()) {
      if (JitCompilers.wantsWarmUp()) {
        executors.warmUp(life);
      }
      new TrialStart(executors, quota, migration.get()).run(life, wal.log()::restore);
    }
  }

  private void run(Epoch life, DurableRowSource rows) throws IOException {
    try {
      step(executors.compile(life), rows);
    } catch (NotCompiledException interpreted) {
      measureInterpreted(life, rows);
    }
  }

  private void step(List<CompiledNode> shards, DurableRowSource rows) throws IOException {
    try {
      for (CompiledNode shard : shards) {
        var _ = shard.time();
      }
      executors.loadUnlogged(shards, to -> rows.handOut(checking(shards, to)));
      for (CompiledNode shard : shards) {
        var _ = shard.step(List.of(), StepBatch.EMPTY);
        requireFit(shards);
      }
    } catch (DoesNotFitException full) {
      throw migration.refuseAsFull(String.valueOf(full.getMessage()));
    } catch (StepException | FunctionException failed) {
      throw migration.refuse("its first step fails on the copied data: " + failed.getMessage());
    }
  }

  private DurableRowSink checking(List<CompiledNode> shards, DurableRowSink to) {
    return (relation, comes, row) -> {
      uncheckedBytes += row.left();
      to.row(relation, comes, row);
      if (uncheckedBytes >= CHECK_BYTES) {
        uncheckedBytes = 0;
        requireFit(shards);
      }
    };
  }

  private void requireFit(List<CompiledNode> shards) {
    if (mustFit) {
      long bytes = shards.stream().mapToLong(CompiledNode::peakStateBytes).sum();
      Optional<String> exceeded = quota.exceededBy(OptionalLong.of(bytes));
      if (exceeded.isPresent()) {
        throw new DoesNotFitException(exceeded.get());
      }
    }
  }

  /** An interpreted step takes too long to run twice, so only the loaded rows are measured. */
  private void measureInterpreted(Epoch life, DurableRowSource rows) throws IOException {
    if (mustFit) {
      List<RuleExecutor> loaded = executors.interpreted(life, rows);
      try {
        Optional<String> exceeded = quota.exceededBy(OptionalLong.empty());
        if (exceeded.isPresent()) {
          throw migration.refuseAsFull(exceeded.get());
        }
      } finally {
        Reference.reachabilityFence(loaded);
      }
    }
  }
}
