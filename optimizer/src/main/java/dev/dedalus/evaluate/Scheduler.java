package dev.dedalus.evaluate;

import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/**
 * Chooses which simulated node takes the next step. A run says whether it has ended because no node
 * has anything to do.
 *
 * @param post takes what a step sends, and who sends it
 */
record Scheduler(
    List<SimulatedNode> nodes,
    Outages outages,
    SplittableRandom random,
    BiConsumer<List<Message>, NodeValue> post) {
  private static final int IDLE_ONE_IN = 8;

  /** Any node, with any part of what waits for it, or with nothing. */
  boolean runAtRandom(long events, Runnable beforeEvent) {
    for (long event = 0; event < events; event++) {
      beforeEvent.run();
      List<SimulatedNode> busy = nodes.stream().filter(outages::isBusy).toList();
      if (busy.isEmpty()) {
        return true;
      }
      boolean idle = random.nextInt(IDLE_ONE_IN) == 0;
      List<SimulatedNode> choice = idle ? nodes : busy;
      SimulatedNode next = choice.get(random.nextInt(choice.size()));
      if (outages.isRunning(next.logical())) {
        post.accept(idle ? next.idle() : next.deliver(), next.logical());
      }
    }
    return isQuiet();
  }

  /** One node after the other, with all that one sender has sent. */
  boolean runInTurns(long events, Runnable beforeEvent) {
    for (long event = 0; event < events && !isQuiet(); ) {
      for (SimulatedNode next : nodes) {
        if (outages.isBusy(next)) {
          beforeEvent.run();
          event++;
          post.accept(next.deliverBatch(), next.logical());
        }
      }
    }
    return isQuiet();
  }

  private boolean isQuiet() {
    return nodes.stream().noneMatch(outages::isBusy);
  }
}
