package dev.dedalus.operator.poll;

import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.admin.health.TlsStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What one process has reported.
 *
 * @param time when the process was asked
 * @param wasReady whether its pod was ready before it was asked
 * @param storage empty for a router, and for a node that did not report its disk
 * @param progress empty for a process that did not answer
 */
public record PodAnswer(
    Instant time,
    boolean wasReady,
    TlsStatus.Answer tls,
    Optional<StorageStatus> storage,
    Optional<ProgressStatus> progress) {
  /** Exceeds the time in which a failed link gets a relay, or a restarted peer is found again. */
  private static final long RECONNECT_SECONDS_MAX = 15;

  PodAnswer withProgress(Optional<ProgressStatus> other) {
    return new PodAnswer(time, wasReady, tls, storage, other);
  }

  /** Whether the process says which nodes it cannot reach. Earlier releases do not. */
  public boolean reportsConnections() {
    return progress.flatMap(ProgressStatus::unreachable).isPresent();
  }

  /** The nodes to which the process has no connection. */
  public Set<String> unreachable() {
    return unreachableFor(0);
  }

  /** Those of the unreachable nodes to which the process is not merely reconnecting. */
  public Set<String> longUnreachable() {
    return unreachableFor(RECONNECT_SECONDS_MAX);
  }

  private Set<String> unreachableFor(long seconds) {
    Map<String, Long> nodes =
        new TreeMap<>(progress.flatMap(ProgressStatus::unreachable).orElse(Map.of()));
    nodes.values().removeIf(down -> down < seconds);
    return nodes.keySet();
  }

  /** The channels and tables of timers that a router reports as stalled. */
  public List<String> stalledChannels() {
    return progress.map(ProgressStatus::stalledChannels).orElse(List.of());
  }

  /** Whether the process has neither answered nor been ready, like one that was never asked. */
  boolean isBlank() {
    return !wasReady && tls instanceof TlsStatus.Silent && storage.isEmpty() && progress.isEmpty();
  }

  /** The parts whose change needs a reconcile. Texts are left out, because they contain sizes. */
  List<Object> summary() {
    return List.of(
        wasReady,
        tls,
        reportsConnections(),
        progress.flatMap(ProgressStatus::version),
        unreachable(),
        longUnreachable(),
        stalledChannels(),
        progress.map(one -> List.of(one.state(), one.cause().isPresent(), one.lossId())),
        storage.map(disk -> List.of(disk.state(), disk.loss(), disk.quotaExceeded().isPresent())));
  }
}
