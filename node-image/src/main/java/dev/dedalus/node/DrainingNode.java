package dev.dedalus.node;

import dev.dedalus.transfer.PausableNode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Delays the pause of a node for a copy until its gate is {@linkplain
 * dev.dedalus.node.gate.GateDrain drained}.
 */
final class DrainingNode implements PausableNode {
  private final PausableNode node;
  private final Executor loop;
  private final Supplier<StepLoop> steps;
  private final Runnable planPass;

  /** Present from the request for a pause until the node resumes. Used by the node's thread. */
  private Optional<CompletableFuture<Void>> drained = Optional.empty();

  DrainingNode(PausableNode node, Executor loop, Supplier<StepLoop> steps, Runnable planPass) {
    this.node = node;
    this.loop = loop;
    this.steps = steps;
    this.planPass = planPass;
  }

  /** Returns what the next pass does. */
  StepLoop.Mode mode(boolean isFenced) {
    if (drained.isPresent()) {
      return StepLoop.Mode.PAUSING;
    }
    return isFenced ? StepLoop.Mode.FENCED : StepLoop.Mode.OPEN;
  }

  /** Lets the pause begin, if the pass that has just ended has drained the gate. */
  void afterPass() {
    if (steps.get().isDrained()) {
      drained.ifPresent(future -> future.complete(null));
    }
  }

  @Override
  public CompletableFuture<Copy> pause(Extent extent) {
    return drain().thenCompose(_ -> node.pause(extent));
  }

  @Override
  public CompletableFuture<Copy> pauseEvenIfRecovering(Extent extent) {
    return drain().thenCompose(_ -> node.pauseEvenIfRecovering(extent));
  }

  private CompletableFuture<Void> drain() {
    CompletableFuture<Void> future = new CompletableFuture<>();
    loop.execute(() -> {
      drained = Optional.of(future);
      planPass.run();
    });
    return future;
  }

  /**
   * Goes through the node's thread, so that it follows a pause that has begun at the last moment.
   */
  @Override
  public void resume() {
    loop.execute(() -> {
      drained = Optional.empty();
      steps.get().resumeGate();
      node.resume();
      planPass.run();
    });
  }

  @Override
  public Optional<String> unready() {
    return node.unready();
  }

  @Override
  public void endCopies() {
    node.endCopies();
  }
}
