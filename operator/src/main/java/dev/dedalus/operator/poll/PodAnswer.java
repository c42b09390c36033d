package dev.dedalus.operator.poll;

import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.admin.health.TlsStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What one process has reported.
 *
 * @param time when the process was asked
 * @param wasReady whether its pod was ready before it was asked
 * @param storage empty for a router, and for a node that did not report its disk
 * @param progress empty for a router, and for a node that did not answer
 */
public record PodAnswer(
    Instant time,
    boolean wasReady,
    TlsStatus.Answer tls,
    Optional<StorageStatus> storage,
    Optional<ProgressStatus> progress) {
  /** Whether the process has neither answered nor been ready, like one that was never asked. */
  boolean isBlank() {
    return !wasReady && tls instanceof TlsStatus.Silent && storage.isEmpty() && progress.isEmpty();
  }

  /** The parts whose change needs a reconcile. Texts are left out, because they contain sizes. */
  List<Object> summary() {
    return List.of(
        wasReady,
        tls,
        progress.map(one -> List.of(one.state(), one.cause().isPresent(), one.lossId())),
        storage.map(disk -> List.of(disk.state(), disk.loss(), disk.quotaExceeded().isPresent())));
  }
}
