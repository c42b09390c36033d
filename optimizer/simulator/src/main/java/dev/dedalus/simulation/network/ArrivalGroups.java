package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.TimerRowChange;
import dev.dedalus.gate.KeyedDownstream;
import dev.dedalus.value.Fact;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The arrivals of a simulated partition that wait for a marker or a joint step. Each group later
 * gets one step.
 */
final class ArrivalGroups {
  private final Deque<List<Fact>> groups = new ArrayDeque<>();
  private final boolean hasBarriers;
  private int taken;

  ArrivalGroups(boolean hasBarriers) {
    this.hasBarriers = hasBarriers;
  }

  /** Whether new arrivals need not wait here. */
  boolean isImmediate() {
    return !hasBarriers && groups.isEmpty();
  }

  /** Adds a group, unless it is empty. */
  void add(List<Fact> arrivals, KeyedDownstream<Integer> barriers) {
    if (!arrivals.isEmpty()) {
      groups.add(new ArrayList<>(arrivals));
      request(barriers);
    }
  }

  /** Asks for a barrier, if a group needs one and none is awaited. */
  void request(KeyedDownstream<Integer> barriers) {
    if (hasBarriers
        && barriers.mayRequestBarrier()
        && taken + groups.size() > barriers.covered().orElse(0)) {
      barriers.requestBarrier(taken + groups.size());
    }
  }

  boolean hasCovered(KeyedDownstream<Integer> barriers) {
    return hasBarriers ? barriers.covered().orElse(0) > taken : !groups.isEmpty();
  }

  List<Fact> peek() {
    return groups.element();
  }

  List<Fact> take() {
    taken++;
    return groups.remove();
  }

  /** Withdraws the timer events whose rows have gone while they waited. */
  void withdrawTimers(StepResult result) {
    for (TimerRowChange change : result.standing()) {
      if (!change.stands()) {
        Fact event = new Fact(change.timer(), change.key());
        groups.forEach(group -> group.removeIf(event::equals));
      }
    }
  }

  /** Removes and returns all arrivals, for a new incarnation. */
  List<Fact> clear() {
    List<Fact> lost = groups.stream().flatMap(List::stream).toList();
    groups.clear();
    taken = 0;
    return lost;
  }

  @Override
  public String toString() {
    return groups + " " + taken;
  }
}
