package dev.dedalus.quota;

import dev.dedalus.health.Log;
import dev.dedalus.health.Metric;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;

/**
 * Decides whether the quota of one resource is exceeded. The node's thread updates the state, and
 * any thread may read it.
 */
final class ResourceQuota {
  /** The usage must fall this far below the limit again, so that the state does not flap. */
  private static final int HYSTERESIS_PERCENT = 2;

  private final String resource;
  private final Log log;
  private volatile Usage usage = new Usage(0, Long.MAX_VALUE);
  private volatile boolean exceeded;

  /**
   * Creates the quota and registers its metrics.
   *
   * @param resource {@code memory} or {@code disk}
   */
  ResourceQuota(String resource, MeterRegistry registry, Log log) {
    this.resource = resource;
    this.log = log;
    Metric.QUOTA_USED_BYTES.gauge(registry, () -> usage.usedBytes(), "resource", resource);
    Metric.QUOTA_LIMIT_BYTES.gauge(registry, () -> usage.limitBytes(), "resource", resource);
    Metric.QUOTA_EXCEEDED.gauge(registry, () -> exceeded ? 1 : 0, "resource", resource);
  }

  void update(Usage now) {
    boolean before = exceeded;
    usage = now;
    exceeded = now.headroomBytes() <= (before ? now.limitBytes() / 100 * HYSTERESIS_PERCENT : 0);
    if (exceeded && !before) {
      log.warn(
          describe()
              + "; routers reject requests that are not exempt until you delete data or add "
              + (resource.equals("disk")
                  ? "disk space, unless the protocol can continue without this node"
                  : resource));
    } else if (before && !exceeded) {
      log.info("the " + resource + " quota is no longer exceeded");
    }
  }

  boolean isExceeded() {
    return exceeded;
  }

  Usage usage() {
    return usage;
  }

  long headroomBytes() {
    return usage.headroomBytes();
  }

  /** Describes a quota that is exceeded. */
  String describe() {
    Usage now = usage;
    return String.format(
        Locale.ROOT,
        "the %s quota is exceeded (%.1f of %.1f MB used)",
        resource,
        now.usedBytes() / 1e6,
        now.limitBytes() / 1e6);
  }
}
