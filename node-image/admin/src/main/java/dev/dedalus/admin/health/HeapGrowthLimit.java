package dev.dedalus.admin.health;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import javax.management.NotificationEmitter;

/**
 * Requests a full garbage collection once the old generation has grown by half, and by a minimum,
 * since the previous one.
 *
 * <p>The serial collector of Java 25 collects the old generation only at the heap's maximum size,
 * and has no option to do so earlier. Promoted garbage would thus make the whole heap resident,
 * however little of it is live. A smaller maximum would rule out large programs.
 */
public record HeapGrowthLimit(long growthBytesMin) {
  /** Applies the limit to this process. */
  public void enforce() {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      // Other collectors name their pools differently, and need no help.
      if (pool.getName().equals("Tenured Gen")) {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
          ((NotificationEmitter) collector)
              .addNotificationListener((_, _) -> collectIfDue(pool), null, null);
        }
      }
    }
  }

  private void collectIfDue(MemoryPoolMXBean old) {
    if (isExceeded(old.getCollectionUsage().getUsed(), old.getUsage().getUsed())) {
      System.gc();
    }
  }

  /** Takes the bytes in the old generation after the last full collection, and now. */
  boolean isExceeded(long liveBytes, long usedBytes) {
    return usedBytes - liveBytes > Math.max(growthBytesMin, liveBytes / 2);
  }
}
