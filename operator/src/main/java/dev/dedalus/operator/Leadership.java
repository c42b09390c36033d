package dev.dedalus.operator;

import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import jakarta.inject.Singleton;
import org.jboss.logging.Logger;

/**
 * Halts the process when it loses its lease, because two active operators would replace nodes at
 * the same time. An orderly shutdown would wait for the very reconciles that must stop.
 */
@Singleton
final class Leadership {
  private static final Logger LOG = Logger.getLogger(Leadership.class);
  private static final int LOST = 1;

  private volatile boolean elected;
  private volatile boolean stopping;

  /** Accepts the end of the lease from now on. No reconcile may be running. */
  void resign() {
    stopping = true;
  }

  boolean wasElected() {
    return elected;
  }

  /** For the election. The SDK 5.3.2 goes on after a loss, whatever its builder's name says. */
  LeaderCallbacks callbacks() {
    return new LeaderCallbacks(this::won, this::lost, leader -> {});
  }

  private void won() {
    elected = true;
    LOG.info("this operator is now the leader");
  }

  private void lost() {
    if (!stopping) {
      LOG.error("the lease is lost; exiting, because another operator may be the leader now");
      Runtime.getRuntime().halt(LOST);
    }
  }
}
