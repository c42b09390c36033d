package dev.dedalus.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.transport.QuotaGrant;
import dev.dedalus.transport.QuotaQuery;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeQuotaTest {
  private static final long MB = 1_000_000;

  private final List<String> logged = new ArrayList<>();
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final NodeQuota quota = new NodeQuota(160 * MB, true, false, 1, registry, logged::add);

  private void memory(long usedMegabytes) {
    quota.updateMemory(Optional.of(new Usage(usedMegabytes * MB, 100 * MB)));
  }

  private QuotaGrant grant(String router, long nowMillis) {
    return quota.grant(router, new QuotaQuery(7), nowMillis);
  }

  private static QuotaGrant expected(long bytes, String exceeded, long headroomBytes) {
    return new QuotaGrant(7, bytes, exceeded, Optional.empty(), headroomBytes);
  }

  private double gauge(String name, String resource) {
    return registry.get("dedalus.quota." + name).tag("resource", resource).gauge().value();
  }

  @Test
  void aGrantIsAShareOfTheScarcerResourceAndAtMostAnEighthOfTheHeap() {
    memory(0);
    assertEquals(expected(20 * MB, "", 100 * MB), grant("router-0", 0));
    memory(90);
    assertEquals(5 * MB, grant("router-0", 0).bytes());
    quota.updateDisk(new Usage(46 * MB, 50 * MB));
    assertEquals(2 * MB, grant("router-0", 0).bytes());
  }

  @Test
  void theGrantsOfAllRoutersStayWithinTheHeadroomUntilTheyExpire() {
    memory(0);
    grant("router-0", 0);
    memory(76);
    assertEquals(4 * MB, grant("router-1", 0).bytes());
    assertEquals(1, grant("router-2", 0).bytes());
    assertEquals(12 * MB, grant("router-2", RouterCredit.GRANT_MILLIS + 1).bytes());
  }

  @Test
  void anExceededQuotaEndsWhenTheUsageHasFallenByTwoPercent() {
    memory(101);
    String reason = "the memory quota is exceeded (101.0 of 100.0 MB used)";
    assertEquals(expected(0, reason, -MB), grant("router-0", 0));
    assertEquals(
        List.of(101e6, 100e6, 1.0, 0.0),
        List.of(
            gauge("used.bytes", "memory"),
            gauge("limit.bytes", "memory"),
            gauge("exceeded", "memory"),
            gauge("exceeded", "disk")));
    memory(99);
    assertTrue(quota.exceeded().isPresent());
    memory(97);
    memory(99);
    assertEquals(Optional.empty(), quota.exceeded());
    assertEquals(
        List.of(
            reason
                + "; routers reject requests that are not exempt until you delete data or add memory",
            "the memory quota is no longer exceeded"),
        logged);
  }

  @Test
  void aNodeThatDoesNotKnowItsUsageNeitherGrantsNorRejects() {
    memory(10);
    quota.updateMemory(Optional.empty());
    assertEquals(expected(0, "", 90 * MB), grant("router-0", 0));
  }

  @Test
  void theDiskLimitIsTheDocumentedSizingRule() {
    assertEquals(250 * MB, Usage.ofDisk(0, 1_050 * MB).limitBytes());
    assertEquals(0, Usage.ofDisk(0, 10 * MB).limitBytes());
  }

  @Test
  void onlyALackOfDiskSpaceLetsRoutersIgnoreTheNode() {
    memory(10);
    quota.updateDisk(new Usage(2 * MB, MB));
    assertEquals(QuotaGrant.DISK_FULL, grant("router-0", 0).bytes());
    memory(101);
    assertEquals(0, grant("router-0", 0).bytes());
    quota.updateDisk(new Usage(2 * MB, 0));
    assertEquals(QuotaGrant.DISK_FULL, grant("router-0", 0).bytes());
  }
}
