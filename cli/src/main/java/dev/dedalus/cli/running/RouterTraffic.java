package dev.dedalus.cli.running;

import dev.dedalus.admin.health.MetricsText;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Finds out from the metrics of its routers whether clients use a local protocol. */
final class RouterTraffic {
  private static final Duration WINDOW = Duration.ofSeconds(1);
  private static final int SCRAPE_MILLIS_MAX = 2_000;
  private static final String SENT = "dedalus_router_requests_sent_total";
  private static final String UNANSWERED = "dedalus_router_requests_unanswered";

  private RouterTraffic() {}

  /** Watches the routers for a second. */
  static boolean isPresent(LocalProtocol protocol) {
    List<MetricsText> before = scrape(protocol);
    long end = System.nanoTime() + WINDOW.toNanos();
    while (end - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
    List<MetricsText> after = scrape(protocol);
    return IntStream.range(0, before.size())
        .anyMatch(router -> isBusy(before.get(router), after.get(router)));
  }

  /** A router that does not answer may be overloaded, so it counts as busy. */
  static boolean isBusy(MetricsText before, MetricsText after) {
    return before.isEmpty()
        || after.isEmpty()
        || after.sum(SENT) != before.sum(SENT)
        || after.sum(UNANSWERED) > 0;
  }

  private static List<MetricsText> scrape(LocalProtocol protocol) {
    return protocol.cluster().processes().values().stream()
        .filter(process -> process.clientPort().isPresent())
        .map(router -> MetricsText.ask(router.health(), SCRAPE_MILLIS_MAX))
        .toList();
  }
}
