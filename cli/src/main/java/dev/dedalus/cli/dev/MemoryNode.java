package dev.dedalus.cli.dev;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.placement.DeclaredTimers;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.timer.Clock;
import dev.dedalus.timer.KeyedTimers;
import dev.dedalus.timer.TimerSpec;
import dev.dedalus.timer.Timers;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** One incarnation of a node, with its timers. */
final class MemoryNode {
  private static final int TIMERS_MAX = 1_024;

  private final StepFunction function;
  private final Clock clock;
  private final Timers timers;
  private final KeyedTimers keyed;
  private NodeState state;

  /**
   * Creates a node before its first step. A relation that is not among the recovered ones has its
   * {@code init} rows.
   */
  MemoryNode(
      Placement placement,
      PhysicalNode node,
      StepSettings settings,
      Map<String, ? extends Collection<Row>> recovered,
      Clock clock) {
    this.function =
        StepFunction.of(placement, node, settings.withIncarnation(clock.read().wallMillis()));
    this.clock = clock;
    this.timers = new Timers(TimerSpec.of(placement, node), new SplittableRandom(), clock.nanos());
    this.keyed =
        new KeyedTimers(DeclaredTimers.keyedMillis(placement, placement.part(node.part())));
    List<Fact> facts = new ArrayList<>();
    recovered.forEach((relation, rows) -> rows.forEach(row -> facts.add(new Fact(relation, row))));
    this.state = function.start(facts, recovered::containsKey);
  }

  /** Runs a step, and returns the messages that it sends. */
  List<Message> step(List<Fact> arrivals, TickListener listener) {
    List<Fact> input =
        function.readsClock() && !arrivals.isEmpty() ? clock.read().addedTo(arrivals) : arrivals;
    StepResult result = function.step(state, input, StepBatch.EMPTY, _ -> true, listener);
    state = result.state();
    keyed.changed(result.standing());
    keyed.begin(clock.nanos());
    return result.sends();
  }

  /** Returns the timers that are due, and starts their next periods. */
  List<Fact> takeTimers() {
    List<Fact> due = new ArrayList<>(keyed.take(TIMERS_MAX, clock.nanos()));
    timers.take(clock.nanos()).forEach(name -> due.add(new Fact(name, Row.EMPTY)));
    return due;
  }

  NodeState state() {
    return state;
  }
}
