package dev.dedalus.operator.upgrade;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Reason;
import java.time.Duration;
import java.util.Optional;

/**
 * The state of a protocol's upgrade, for the condition {@code UpToDate}.
 *
 * @param queuedGeneration the generation with which the protocol began to wait for its turn
 * @param keepsMemory whether no node may restart, because it would lose its state
 */
public record UpgradeReport(
    Reason reason, String message, Optional<Long> queuedGeneration, boolean keepsMemory) {
  /** No informer reports that another protocol has finished, or that a pod stays unready. */
  private static final Duration RECHECK = Duration.ofSeconds(10);

  /**
   * Whether a StatefulSet that is ready keeps its template. Another operator builds other
   * templates, which would otherwise restart the pods of all protocols at once.
   */
  public boolean keepsTemplates(ProtocolResource protocol) {
    return queuedGeneration.equals(Optional.of(protocol.getMetadata().getGeneration()));
  }

  /** The delay until the upgrade needs another reconcile; empty if events are enough. */
  public Optional<Duration> nextCheck() {
    return Optional.of(RECHECK)
        .filter(_ -> reason == Reason.UpgradeQueued || reason == Reason.Upgrading);
  }
}
