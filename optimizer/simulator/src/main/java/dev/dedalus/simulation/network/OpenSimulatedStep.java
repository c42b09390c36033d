package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.BufferedTicks;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.PausedStep;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.value.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A step of a simulated node that pauses between levels. Listeners follow one step at a time, so
 * they learn of this one when it completes, with all that its links have brought.
 */
final class OpenSimulatedStep implements PausedStep {
  final NodeState before;
  final List<Fact> arrivals;
  final List<StepBatch.Entry> received = new ArrayList<>();
  private final List<Fact> input;
  private final BufferedTicks ticks = new BufferedTicks();
  private final StepFunction.OpenStep step;

  /**
   * Begins the step.
   *
   * @param input the arrivals, with the clock
   */
  OpenSimulatedStep(
      StepFunction function, NodeState before, List<Fact> arrivals, List<Fact> input) {
    this.before = before;
    this.arrivals = arrivals;
    this.input = input;
    this.step = function.begin(before, input, ticks);
  }

  NodeState current() {
    return step.current();
  }

  @Override
  public Output advance(List<StepBatch.Entry> changes) {
    received.addAll(changes);
    return step.advance(changes);
  }

  StepResult complete(PhysicalNode node, NetworkListener listener, Predicate<Fact> forgets) {
    StepResult result = step.complete(forgets);
    ticks.replay(listener.stepping(node, before, input, new StepBatch(received)));
    return result;
  }
}
