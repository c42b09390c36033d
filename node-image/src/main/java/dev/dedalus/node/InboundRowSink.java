package dev.dedalus.node;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.transport.RowSink;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes received messages to the rule executor, or to the gate if they came through it, once their
 * frame is complete.
 */
final class InboundRowSink implements RowSink {
  private final WireRelations relations;
  private final boolean[] throughGate;
  private final Runnable planPass;
  private final List<Fact> came = new ArrayList<>();
  private @Nullable RowSink machine;
  private @Nullable Consumer<Fact> gate;

  /**
   * Creates a sink that has no destination yet.
   *
   * @param throughGate the names of the relations that arrive through the gate
   * @param planPass schedules a pass; called after each frame
   */
  InboundRowSink(WireRelations relations, Set<String> throughGate, Runnable planPass) {
    this.relations = relations;
    this.planPass = planPass;
    this.throughGate = new boolean[relations.size()];
    for (int relation = 0; relation < this.throughGate.length; relation++) {
      this.throughGate[relation] = throughGate.contains(relations.relation(relation).name());
    }
  }

  /** Sets the rule executor's sink and the gate end that receive the following messages. */
  RowSink to(RowSink rows, Consumer<Fact> end) {
    machine = rows;
    gate = end;
    return this;
  }

  /** Drops the references to an incarnation that has ended, so that its memory can be reused. */
  void detach() {
    machine = null;
    gate = null;
  }

  @Override
  public void begin() {
    Objects.requireNonNull(machine).begin();
  }

  @Override
  public void read(int shard, int relation, WireInput in, boolean isNew)
      throws MalformedFrameException {
    if (!throughGate[relation]) {
      Objects.requireNonNull(machine).read(shard, relation, in, isNew);
      return;
    }
    Row row = relations.rows(relation).read(in);
    if (isNew) {
      came.add(new Fact(relations.relation(relation).name(), row));
    }
  }

  @Override
  public void drop() {
    came.clear();
    Objects.requireNonNull(machine).drop();
  }

  @Override
  public void end() {
    Objects.requireNonNull(machine).end();
    came.forEach(Objects.requireNonNull(gate));
    came.clear();
    planPass.run();
  }
}
