package dev.dedalus.node;

import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.evaluate.SendGuard;
import dev.dedalus.health.Log;
import dev.dedalus.placement.RouterSignals;
import dev.dedalus.process.MemoryBudget;
import dev.dedalus.quota.HeapGauge;
import dev.dedalus.quota.NodeQuota;
import dev.dedalus.quota.SendingQuota;
import dev.dedalus.quota.Usage;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.StoredAnswers;
import dev.dedalus.transport.QuotaGrant;
import dev.dedalus.transport.QuotaQuery;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.WriteAheadLog;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Measures a node's memory and disk for its {@link NodeQuota}. The node's thread measures the
 * memory. A separate thread measures the disk, because a file system can block.
 */
final class QuotaMonitor implements AutoCloseable {
  private static final int DISK_MILLIS = 1_000;

  private final long heapBytes = Runtime.getRuntime().maxMemory();
  private final HeapGauge heap = HeapGauge.ofProcess();
  private final ScheduledExecutorService diskThread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("disk").factory());
  private final Optional<WriteAheadLog> wal;
  private final NodeQuota quota;
  private final SendingQuota sending = new SendingQuota();
  private final List<String> answerTables;
  private final List<String> signals;

  /** The size of the node's files plus the free space; negative until it has been measured. */
  private volatile long capacityBytes = -1;

  /** The size of the state; negative until it has been measured. */
  private volatile long stateBytes = -1;

  QuotaMonitor(
      Optional<WriteAheadLog> wal, NodeSettings settings, MeterRegistry registry, Log log) {
    this.wal = wal;
    this.answerTables =
        StoredAnswers.tables(settings.placement().program(), settings.node().component());
    this.signals = RouterSignals.of(settings.placement().part(settings.node().part()));
    this.quota =
        new NodeQuota(
            heapBytes, wal.isPresent(), !answerTables.isEmpty(), settings.routers(), registry, log);
  }

  /** Starts to measure the disk, once the state has been recovered. */
  void start() {
    wal.ifPresent(log -> {
      measureDisk(log);
      var _ =
          diskThread.scheduleWithFixedDelay(
              () -> measureDisk(log), DISK_MILLIS, DISK_MILLIS, TimeUnit.MILLISECONDS);
    });
  }

  private void measureDisk(WriteAheadLog log) {
    try {
      Disk.Space space = log.checkSpace();
      capacityBytes = space.usedBytes() + space.freeBytes();
    } catch (IOException failed) {
      // The last measurement remains. If the disk has failed, the next write stops the node.
    }
  }

  /** Updates the quota between two steps. */
  void measure(StepLoop steps) {
    steps.reclaim();
    Optional<Usage> memory = update(steps.peakStateBytes());
    if (steps.hasStarted()) {
      stateBytes = quota.memoryUsedBytes();
      sending.update(memory, quota.exceeded().isPresent(), isDiskOverfull());
    }
    if (!answerTables.isEmpty() && steps.hasStarted()) {
      quota.updateAnswers(steps.answerUsage(answerTables));
    }
  }

  /** Updates the quota after a pass, if the {@link #sendGuard} needs that. */
  void measureIfDue(StepLoop steps) {
    if (sending.isMeasurementDue() && steps.hasStarted()) {
      measure(steps);
    }
  }

  /** Returns the guard for the messages of all shards. */
  SendGuard sendGuard() {
    return sending;
  }

  /**
   * Describes the quotas that a state exceeds, if any, before the node's first step.
   *
   * @param peakBytes the memory that the state needs, or empty to measure the heap
   */
  Optional<String> exceededBy(OptionalLong peakBytes) {
    wal.ifPresent(this::measureDisk);
    update(peakBytes);
    return quota.exceeded();
  }

  /** Returns the usage of the memory, if it is known. */
  private Optional<Usage> update(OptionalLong counted) {
    Optional<Usage> memory =
        counted.isPresent()
            ? Optional.of(Usage.ofMemory(counted.getAsLong(), heapBytes))
            : heap.measure();
    quota.updateMemory(memory);
    long capacity = capacityBytes;
    if (wal.isPresent() && capacity >= 0) {
      quota.updateDisk(
          Usage.ofDisk(wal.get().durableBytes(), wal.get().isShortOfSpace() ? 0 : capacity));
    }
    return memory;
  }

  /**
   * Answers a router's query. Before its first step, a node does not know the size of its state.
   */
  Optional<QuotaGrant> grant(StepLoop steps, String router, QuotaQuery query) {
    if (!steps.hasStarted()) {
      return Optional.empty();
    }
    measure(steps);
    return Optional.of(
        quota
            .grant(router, query, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))
            .with(signals(steps)));
  }

  private Set<QuotaGrant.Signal> signals(StepLoop steps) {
    return signals.stream()
        .filter(steps::holds)
        .map(name ->
            name.equals(Relation.LEADS) ? QuotaGrant.Signal.LEADS : QuotaGrant.Signal.BACKLOGGED)
        .collect(Collectors.toSet());
  }

  /** Adds the exceeded quotas and the needed memory. Any thread may call this method. */
  StorageStatus addTo(StorageStatus status) {
    return status
        .withQuotaExceeded(quota.exceeded())
        .withMemoryNeeded(stateBytes < 0 ? 0 : MemoryBudget.podBytesMin(stateBytes));
  }

  /**
   * Whether the state is a quarter above the disk quota. Routers admit requests by their size, but
   * a small request can write much more.
   */
  boolean isDiskOverfull() {
    long capacity = capacityBytes;
    if (wal.isEmpty() || capacity < 0) {
      return false;
    }
    Usage disk = Usage.ofDisk(wal.get().durableBytes(), capacity);
    return disk.usedBytes() / 5 * 4 > disk.limitBytes();
  }

  @Override
  public void close() {
    var _ = diskThread.shutdownNow();
  }
}
