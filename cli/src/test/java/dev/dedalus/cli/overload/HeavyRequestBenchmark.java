package dev.dedalus.cli.overload;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/**
 * While one client repeats a request that is too heavy, the others keep half of their throughput.
 */
class HeavyRequestBenchmark {
  private static final Duration PHASE = Duration.ofSeconds(Long.getLong("heavy.seconds", 20));

  @Test
  void othersKeepHalfOfTheirThroughput() throws IOException {
    Deployment.test(
        Seats.manifest(),
        service -> {
          Seats.fill(service);
          Map<String, Double> ratios = new TreeMap<>();
          try (Clients others = Seats.ordinaryClients(service, 16)) {
            var _ = throughput(others, PHASE.multipliedBy(2), () -> true);
            double before = throughput(others, PHASE.dividedBy(2), () -> true);
            for (Request heavy : Seats.TOO_HEAVY) {
              double during;
              long failures;
              try (Clients repeating =
                  new Clients(service, 1, _ -> heavy.withTimeout(Duration.ofMinutes(2)), "500")) {
                // The router delays repeated failures, so a short phase might contain none.
                Deadline limit = Deadline.after(Duration.ofMinutes(2));
                during =
                    throughput(others, PHASE, () -> repeating.answered() >= 3 || limit.hasPassed());
                failures = repeating.answered();
              }
              double after = throughput(others, PHASE.dividedBy(2), () -> true);
              double ratio = 2 * during / (before + after);
              System.out.printf(
                  "%-10s failed %d times; requests/s of others: %.0f before, %.0f during, %.0f after; ratio %.2f%n",
                  heavy.name(), failures, before, during, after, ratio);
              ratios.put(heavy.name(), ratio);
              before = after;
            }
          }
          assertTrue(Collections.min(ratios.values()) >= 0.5, ratios::toString);
        });
  }

  private static double throughput(Clients clients, Duration duration, BooleanSupplier enough) {
    clients.await(0);
    long start = System.nanoTime();
    long answers = 0;
    for (Deadline end = Deadline.after(duration); !end.hasPassed() || !enough.getAsBoolean(); ) {
      answers += clients.await(1).answers();
    }
    return answers * 1e9 / (System.nanoTime() - start);
  }
}
