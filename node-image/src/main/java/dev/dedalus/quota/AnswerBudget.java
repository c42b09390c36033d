package dev.dedalus.quota;

import dev.dedalus.health.Log;
import dev.dedalus.health.Metric;
import dev.dedalus.transport.AnswerCredit;
import dev.dedalus.transport.AnswerCredit.Priority;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A node's budget for the answers that it stores for retries
 * (docs/operate/storage.md#storage-quota). The node's thread updates it, and any thread may read
 * its metrics.
 */
public final class AnswerBudget {
  /** The eighths of each quota that answers may take. */
  private static final int MEMORY_EIGHTHS = 5;

  private static final int DISK_EIGHTHS = 4;

  /** In a full store, answers may exceed a quota by this fraction of it. */
  private static final int RESERVE_DIVISOR = 16;

  /** Lets clients delete data even while the limit of the disk is zero. */
  private static final long RESERVE_BYTES_MIN = 1_000_000;

  private final Log log;
  private volatile long usedBytes;
  private volatile long budgetBytes;
  private Usage memory = new Usage(0, 0);
  private Optional<Usage> disk = Optional.empty();
  private boolean warned;

  AnswerBudget(MeterRegistry registry, Log log) {
    this.log = log;
    Metric.ANSWERS_USED_BYTES.gauge(registry, () -> usedBytes);
    Metric.ANSWERS_BUDGET_BYTES.gauge(registry, () -> budgetBytes);
  }

  /** Records the size of the answers, and the usages, which include the answers. */
  void update(AnswerUsage size, Usage ofMemory, Optional<Usage> ofDisk) {
    long bytes = size.countedBytes();
    usedBytes = bytes;
    memory = new Usage(size.countedIn(ofMemory.usedBytes()), size.countedIn(ofMemory.limitBytes()));
    disk = ofDisk;
    budgetBytes = limitBytes(Priority.SESSION);
    long first = limitBytes(Priority.LOW);
    if (!warned && bytes >= first) {
      warned = true;
      log.warn(
          String.format(
              Locale.ROOT,
              "stored answers use %.1f MB of their budget of %.1f MB; new requests with an"
                  + " idempotency key may be rejected until answers expire",
              bytes / 1e6,
              budgetBytes / 1e6));
    } else if (warned && bytes < first / 2) {
      warned = false;
      log.info("stored answers are well within their budget again");
    }
  }

  /** Returns the credit for one of so many routers. */
  AnswerCredit share(int routers) {
    List<Long> bytes =
        Arrays.stream(Priority.values())
            .map(priority -> Math.ceilDiv(Math.max(0, limitBytes(priority) - usedBytes), routers))
            .toList();
    return new AnswerCredit(
        bytes, bytes.contains(0L) && usedBytes < limitBytes(Priority.LOW, memory, MEMORY_EIGHTHS));
  }

  private long limitBytes(Priority priority) {
    return Math.min(
        limitBytes(priority, memory, MEMORY_EIGHTHS),
        disk.map(usage -> limitBytes(priority, usage, DISK_EIGHTHS)).orElse(Long.MAX_VALUE));
  }

  private long limitBytes(Priority priority, Usage quota, int quotaEighths) {
    int eighths =
        switch (priority) {
          case LOW -> 4;
          case MEDIUM, TAKE -> 6;
          case HIGH -> 7;
          case SESSION, REMOVE -> 8;
        };
    long reserve = Math.max(RESERVE_BYTES_MIN, quota.limitBytes() / RESERVE_DIVISOR) / 8 * eighths;
    long share = quota.limitBytes() / 8 * quotaEighths / 8 * eighths;
    long leftByData = quota.headroomBytes() + usedBytes;
    if (priority == Priority.TAKE || priority == Priority.REMOVE) {
      // Consumers turn data into answers, and must outlast producers, which only the quota stops.
      return Math.max(reserve, leftByData + reserve);
    }
    return Math.max(reserve, Math.min(share, leftByData + reserve));
  }
}
