package dev.dedalus.router;

import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Runs the computations of TLS handshakes outside the router's thread, so that a flood of
 * connections does not delay the established ones. While too many computations are queued, the
 * router accepts no connections, and new clients wait in the operating system's backlog.
 */
final class HandshakeExecutor implements Executor {
  private final Executor loop;
  private final Executor worker;
  private final int queuedMax;
  private final Consumer<Boolean> accepting;
  private int queued;

  /**
   * Creates an executor, to which only the router's thread may submit.
   *
   * @param loop the router's thread
   * @param accepting is told on the router's thread to pause or to resume accepting connections
   */
  HandshakeExecutor(Executor loop, Executor worker, int queuedMax, Consumer<Boolean> accepting) {
    this.loop = loop;
    this.worker = worker;
    this.queuedMax = queuedMax;
    this.accepting = accepting;
  }

  @Override
  public void execute(Runnable computation) {
    worker.execute(() -> {
      try {
        computation.run();
      } finally {
        loop.execute(this::finished);
      }
    });
    if (++queued == queuedMax) {
      accepting.accept(false);
    }
  }

  private void finished() {
    if (queued-- == queuedMax) {
      accepting.accept(true);
    }
  }
}
