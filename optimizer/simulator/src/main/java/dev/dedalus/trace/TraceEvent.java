package dev.dedalus.trace;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One event of a simulated run. */
sealed interface TraceEvent {
  /** A statement of the script or an injected fault, and the nodes that it concerns. */
  record Note(String text, Optional<Shard> shard, List<NodeValue> nodes) implements TraceEvent {}

  /** A client sends a request, whose first column is the client. */
  record Request(String text, Optional<Shard> shard, Fact request, Optional<NodeValue> to)
      implements TraceEvent {}

  /**
   * A step of a node, or the release of messages that a gate has held back.
   *
   * @param start present for the first step after a start or restart
   * @param ticks empty if the rows were not recorded
   * @param failed whether the step ended with an error
   */
  record Step(
      Shard shard,
      PhysicalNode node,
      Optional<Start> start,
      List<Fact> arrivals,
      StepBatch batch,
      Optional<List<Tick>> ticks,
      List<Message> sends,
      boolean failed)
      implements TraceEvent {}

  /** A message or request does not arrive. */
  record Loss(Shard shard, Message message) implements TraceEvent {}

  /** All parts of a logical node stop. */
  record Crash(Shard shard, NodeValue node) implements TraceEvent {}

  /**
   * The rules of a test derive rows that must not exist.
   *
   * @param ticks of the test's rules, up to the tick that has the rows; empty if not recorded
   */
  record Violation(
      Placement observer, Start start, Optional<List<Tick>> ticks, List<Fact> told, List<Fact> rows)
      implements TraceEvent {}

  /** The initial or recovered rows of a node, and its relations that never change. */
  record Start(List<Fact> rows, Map<String, List<Row>> constants) {}

  /** The differences between a tick and the previous tick. */
  record Tick(List<Change> changes) {}

  /** A row appears in a store, or disappears from it. */
  record Change(Catalog.Role role, Fact fact, boolean appears) {}
}
