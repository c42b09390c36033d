package dev.dedalus.operator.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.admin.health.ProcessHealth;
import dev.dedalus.admin.health.Readiness;
import dev.dedalus.admin.watch.HealthReading;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodMeterTest {
  private static HealthReading reading(int seconds, double cpu, double compile, double work) {
    String page =
        """
        process_cpu_seconds_total %s
        process_compile_seconds_total %s
        dedalus_work_seconds_total %s
        """
            .formatted(cpu, compile, work);
    return reading(seconds, page);
  }

  private static HealthReading reading(int seconds, String page) {
    return new HealthReading(
        TimeUnit.SECONDS.toNanos(seconds),
        new ProcessHealth(new Readiness(true, Optional.empty()), MetricsText.read(page)));
  }

  @Test
  void fullnessIsThatOfTheFullerResource() {
    String page =
        """
        dedalus_quota_used_bytes{resource="memory"} 100
        dedalus_quota_limit_bytes{resource="memory"} 1000
        dedalus_quota_used_bytes{resource="disk"} 50
        dedalus_quota_limit_bytes{resource="disk"} 200
        """;
    assertEquals(0.25, PodMeter.fullness(reading(0, page)));
    assertEquals(0, PodMeter.fullness(reading(0, 1, 1, 1)));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "throttled while compiling,       0.1, 1.5, 10.8, 0.4, 1.0",
    "compiling below a small limit,   0.5, 3.0,  1.5, 1.2, 0.2",
    "idle but for the compiler,       1.0, 15,  15,   0,   0.0",
    "compiler waits for a busy core,  1.0, 15,  14,  12,   0.8",
    "warm,                            1.0, 7.5,  0,   6,   0.5"
  })
  void utilizationOverFifteenSeconds(
      String name, double cores, double cpu, double compile, double work, double expected) {
    double found =
        PodMeter.utilization(reading(0, 0, 0, 0), reading(15, cpu, compile, work), cores);
    assertEquals(expected, found, 1e-9, name);
  }
}
