package dev.dedalus.quota;

import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.process.MemoryBudget;
import dev.dedalus.wal.DurableRowSink;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Watches a node load its durable rows, and names the memory that they need before the heap can run
 * out. The figure is an extrapolation, so it never stops the node.
 */
public final class LoadForecast implements DurableRowSink {
  private static final int CHECK_BYTES = 256 * 1024;

  private final DurableRowSink to;
  private final long totalBytes;
  private final LongSupplier stateBytes;
  private final MemoryBudget budget;
  private final Consumer<String> warn;
  private long loadedBytes;
  private long checkAtBytes = CHECK_BYTES;

  /**
   * Wraps the sink of a node.
   *
   * @param totalBytes the greatest encoded size that the rows reach
   * @param stateBytes returns what the rows so far count against the quota
   */
  public LoadForecast(
      DurableRowSink to,
      long totalBytes,
      LongSupplier stateBytes,
      MemoryBudget budget,
      Consumer<String> warn) {
    this.to = to;
    this.totalBytes = totalBytes;
    this.stateBytes = stateBytes;
    this.budget = budget;
    this.warn = warn;
  }

  @Override
  public void row(int relation, boolean comes, WireInput row) throws MalformedFrameException {
    loadedBytes += comes ? row.left() : -row.left();
    to.row(relation, comes, row);
    if (loadedBytes >= checkAtBytes) {
      checkAtBytes = loadedBytes + CHECK_BYTES;
      check();
    }
  }

  private void check() {
    long state = stateBytes.getAsLong();
    long expected = (long) (state * Math.max(1, (double) totalBytes / loadedBytes));
    if (state > budget.quotaBytes() / 4 * 3 && expected > budget.rowBytes()) {
      checkAtBytes = Long.MAX_VALUE;
      MemoryBudget pod = MemoryBudget.ofPodFor(expected);
      warn.accept(
          String.format(
              Locale.ROOT,
              "the stored data needs about %d MB, but the memory quota is %d MB, so the node may run"
                  + " out of memory. Raise the memory limit to %dMi, or outside Kubernetes set"
                  + " _JAVA_OPTIONS=-Xmx%dm",
              expected / 1_000_000,
              budget.quotaBytes() / 1_000_000,
              pod.memoryBytes() >> 20,
              pod.reservedHeapBytes() >> 20));
    }
  }

  @Override
  public void endBatch() {
    to.endBatch();
  }
}
