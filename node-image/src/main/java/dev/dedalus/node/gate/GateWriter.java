package dev.dedalus.node.gate;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes the messages for the other end of a gate: the entries and end marker of each batch,
 * acknowledgements, and releases. Both ends belong to one restart group, whose channels neither
 * lose nor reorder messages until the group restarts.
 */
public final class GateWriter {
  /** Receives the encoded messages. */
  public interface Sink {
    /** Stages a message for the named node. */
    void send(String to, String relation, Row row);
  }

  private final Gate gate;
  private final List<String> others;
  private final Sink sink;

  /** Creates the writer of a node. */
  public GateWriter(Placement placement, Gate gate, PhysicalNode self, Sink sink) {
    this.gate = gate;
    this.others = placement.across(gate, self).stream().map(PhysicalNode::name).toList();
    this.sink = sink;
  }

  /** Stages a batch for every downstream node. */
  public void handOver(long number, StepBatch batch) {
    for (StepBatch.Entry entry : batch.entries()) {
      List<Value> columns = new ArrayList<>(entry.row().arity() + 3);
      columns.add(Value.of(number));
      columns.add(Value.of(entry.tick()));
      columns.add(Value.of(change(entry.kind())));
      columns.addAll(entry.row().values());
      sendToAll(entry.relation(), Row.of(columns));
    }
    sendToAll(gate.end().name(), Row.of(Value.of(number), Value.of(batch.entries().size())));
  }

  /** Stages the acknowledgement of a batch for its upstream node. */
  public void acknowledge(String before, long number) {
    sink.send(before, gate.taken().name(), Row.of(Value.of(number)));
  }

  /** Stages a message on a sealed channel for an upstream node. */
  public void seal(String before, long number, Message message) {
    List<Value> columns = new ArrayList<>(message.row().arity() + 2);
    columns.add(Value.of(number));
    columns.add(message.location());
    columns.addAll(message.row().values());
    sink.send(before, gate.sealed(message.relation()), Row.of(columns));
  }

  /** Stages, for each downstream node, the notice that all of them have processed a batch. */
  public void release(long number) {
    sendToAll(gate.released().name(), Row.of(Value.of(number)));
  }

  private static int change(StepBatch.Kind kind) {
    return switch (kind) {
      case COMES -> 1;
      case PASSES -> 0;
      case GOES -> -1;
    };
  }

  private void sendToAll(String relation, Row row) {
    others.forEach(other -> sink.send(other, relation, row));
  }
}
