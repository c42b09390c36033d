package dev.dedalus.engine;

import dev.dedalus.analysis.GateDataflow;
import dev.dedalus.engine.io.InterpretedDurableState;
import dev.dedalus.engine.io.LoggedRelation;
import dev.dedalus.engine.io.StoredGateRows;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.engine.plan.NotCompiledException;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.gate.MissingSteps;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import dev.dedalus.wal.DurableRowSource;
import dev.dedalus.wal.PreparedFile;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Applies the logged batches or the prepared changes that a partition has lost to its durable rows
 * (docs/internals/gates.md#the-logged-gate). Only the rules on which those rows depend run, so a
 * replay sends nothing and forgets nothing. It has no limits, because it could not be skipped.
 */
public final class BatchReplay {
  private static final StepSettings SETTINGS = StepSettings.STANDARD.withLimits(StepLimits.NONE);

  private final Placement placement;
  private final PhysicalNode node;
  private final List<LoggedRelation> relations;
  private final StoredGateRows stored;
  private final ChangeBuffer changes;

  /**
   * Prepares a replay.
   *
   * @param changes receives the changes of the rows, to be written together with those of the gate
   */
  public BatchReplay(
      Placement placement, PhysicalNode node, WalSchema schema, ChangeBuffer changes) {
    this.placement = placement;
    this.node = node;
    this.relations = schema.programRelations();
    this.stored = new StoredGateRows(schema, changes);
    this.changes = changes;
  }

  /**
   * Runs the replay.
   *
   * @param rows the partition's durable rows
   */
  public void apply(MissingSteps steps, DurableRowSource rows, PreparedFile prepared)
      throws IOException {
    OptionalLong number = steps.prepared();
    if (number.isPresent()) {
      prepared.commit(number.getAsLong(), changes);
    } else {
      steps.replay(load(rows));
    }
  }

  private Consumer<StepBatch> load(DurableRowSource rows) throws IOException {
    Placement cone =
        GateDataflow.of(placement, placement.gateAt(node.part()).orElseThrow()).forReplay();
    CompiledNode compiled;
    try {
      compiled = CompiledNode.of(cone, node, SETTINGS);
    } catch (NotCompiledException notCompiled) {
      return loadInterpreted(cone, rows);
    }
    DurableRowSink sink = stored.before(compiled.keep(relations, 0, changes));
    rows.handOut(sink);
    sink.endBatch();
    return batch -> compiled.step(List.of(), batch);
  }

  private Consumer<StepBatch> loadInterpreted(Placement cone, DurableRowSource rows)
      throws IOException {
    InterpretedDurableState durable = new InterpretedDurableState(relations, 0, changes);
    rows.handOut(stored.before(durable));
    StepFunction function = StepFunction.of(cone, node, SETTINGS);
    return new Consumer<>() {
      private NodeState state = function.start(durable.before(), durable::has);

      @Override
      public void accept(StepBatch batch) {
        StepResult result = function.step(state, List.of(), batch, _ -> false);
        state = result.state();
        durable.stepped(result.carried());
      }
    };
  }
}
