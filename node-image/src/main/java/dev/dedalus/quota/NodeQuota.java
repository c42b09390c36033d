package dev.dedalus.quota;

import dev.dedalus.health.Log;
import dev.dedalus.transport.AnswerCredit;
import dev.dedalus.transport.QuotaGrant;
import dev.dedalus.transport.QuotaQuery;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The quota of a node, which grants each router a share of the headroom. Used by the node's thread,
 * except for {@link #exceeded}.
 */
public final class NodeQuota {
  /** One grant is at most this share of the heap, which bounds the writes in flight. */
  private static final int HEAP_SHARE = 8;

  private record Granted(long bytes, long atMillis) {}

  private final ResourceQuota memory;
  private final Optional<ResourceQuota> disk;
  private final Optional<AnswerBudget> answers;
  private final int routers;
  private final long grantBytesMax;

  /** The latest grant of each router. The network limits the number of peers. */
  private final Map<String, Granted> grants = new HashMap<>();

  private boolean paused;

  /**
   * Creates the quota and registers its metrics.
   *
   * @param routers the number of routers in the plan; more may be added later
   * @param log receives a message whenever a quota starts or ceases to be exceeded
   */
  public NodeQuota(
      long heapBytes,
      boolean hasDisk,
      boolean storesAnswers,
      int routers,
      MeterRegistry registry,
      Log log) {
    this.memory = new ResourceQuota("memory", registry, log);
    this.disk = hasDisk ? Optional.of(new ResourceQuota("disk", registry, log)) : Optional.empty();
    this.answers = storesAnswers ? Optional.of(new AnswerBudget(registry, log)) : Optional.empty();
    this.routers = routers;
    this.grantBytesMax = heapBytes / HEAP_SHARE;
  }

  /** Records the memory usage. While it is unknown, the node grants nothing. */
  public void updateMemory(Optional<Usage> usage) {
    usage.ifPresent(memory::update);
    paused = usage.isEmpty();
  }

  /** Returns the latest memory usage. */
  public long memoryUsedBytes() {
    return memory.usage().usedBytes();
  }

  /** Records the disk usage. */
  public void updateDisk(Usage usage) {
    disk.orElseThrow().update(usage);
  }

  /** Records the size of the stored answers. Update the memory and the disk first. */
  public void updateAnswers(AnswerUsage size) {
    answers.orElseThrow().update(size, memory.usage(), disk.map(ResourceQuota::usage));
  }

  /** Describes the quotas that are exceeded, if any. Any thread may call this method. */
  public Optional<String> exceeded() {
    List<String> reasons = new ArrayList<>();
    if (memory.isExceeded()) {
      reasons.add(memory.describe());
    }
    disk.filter(ResourceQuota::isExceeded).map(ResourceQuota::describe).ifPresent(reasons::add);
    return reasons.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", reasons));
  }

  /**
   * Replaces a router's grant. The grants of all routers together stay within the headroom, and a
   * share is left for a router that has not asked yet.
   */
  public QuotaGrant grant(String router, QuotaQuery query, long nowMillis) {
    grants.remove(router);
    grants.values().removeIf(old -> nowMillis - old.atMillis() > RouterCredit.GRANT_MILLIS);
    Optional<String> reason = exceeded();
    Optional<AnswerCredit> credit =
        answers.map(budget -> budget.share(Math.max(routers, grants.size() + 1)));
    long headroom =
        Math.min(
            memory.headroomBytes(), disk.map(ResourceQuota::headroomBytes).orElse(Long.MAX_VALUE));
    if (reason.isPresent() || paused) {
      // With a limit of zero, the node is about to stop, so its memory cannot grow much further.
      boolean diskFull =
          disk.filter(one ->
                  one.isExceeded() && (!memory.isExceeded() || one.usage().limitBytes() == 0))
              .isPresent();
      return new QuotaGrant(
          query.settled(),
          diskFull ? QuotaGrant.DISK_FULL : 0,
          reason.orElse(""),
          credit,
          headroom);
    }
    long share = headroom / (Math.max(routers, grants.size() + 1) + 1);
    long left = headroom - grants.values().stream().mapToLong(Granted::bytes).sum();
    long bytes = Math.clamp(Math.min(share, left), 1, grantBytesMax);
    grants.put(router, new Granted(bytes, nowMillis));
    return new QuotaGrant(query.settled(), bytes, "", credit, headroom);
  }
}
