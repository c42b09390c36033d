package dev.dedalus.operator;

import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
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

  /** Of observers of the end: the Operator SDK's, which gives the lease up, is a later one. */
  private static final int FIRST = 1;

  private volatile boolean stopping;

  void stop(@Observes @Priority(FIRST) ShutdownEvent event) {
    stopping = true;
  }

  /** For the election. The SDK 5.3.2 goes on after a loss, whatever its builder's name says. */
  LeaderCallbacks callbacks() {
    return new LeaderCallbacks(
        () -> LOG.info("this operator is now the leader"), this::lost, leader -> {});
  }

  private void lost() {
    if (!stopping) {
      LOG.error("the lease is lost; exiting, because another operator may be the leader now");
      Runtime.getRuntime().halt(LOST);
    }
  }
}
