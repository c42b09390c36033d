package dev.dedalus.operator.scale;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodLoadTest {
  private static PodLoad afterOneSecond(String name, String cpuLimit, String page) {
    Pod pod = TestPods.of(name, cpuLimit);
    return PodLoad.between(
        name,
        PodCounters.of(pod, SimulatedLoad.reading(Duration.ZERO, "")),
        PodCounters.of(pod, SimulatedLoad.reading(Duration.ofSeconds(1), page)));
  }

  @ParameterizedTest(name = "{0}, {1} clients, {2} with a limit of {3}")
  @CsvSource({
    "limited,      0, leader, 250m, NORMAL",
    "limited,      1, leader, 250m, NORMAL",
    "limited,      4, leader, 250m, NORMAL",
    "limited,     16, leader, 250m, NORMAL",
    "limited,    256, leader, 250m, SATURATED",
    "limited,   1024, leader, 250m, SATURATED",
    "limited,   1024, leader, 4,    STARVED",
    "unlimited,    4, leader, 500m, NORMAL",
    "unlimited,    4, leader, 0,    NORMAL",
    "unlimited, 1024, leader, 4,    NORMAL",
    "unlimited, 1024, router, 4,    NORMAL",
    "unlimited, 1024, router, 400m, SATURATED",
    "heavy,        4, leader, 250m, SATURATED",
    "heavy,        4, leader, 4,    STARVED",
    "shared,       4, leader, 180m, NORMAL",
    "shared,    1024, leader, 120m, SATURATED",
    "slow-disk,    4, leader, 4,    SLOW_DISK",
    "slow-disk,  256, leader, 4,    SLOW_DISK",
    "cold,      1024, leader, 250m, COMPILING"
  })
  void classifiesTheReferenceProcesses(
      String run, int clients, String role, String cpuLimit, PodLoad.State expected) {
    String page =
        ReferenceLoad.of(run, clients, role).rates().entrySet().stream()
            .map(rate -> rate.getKey() + " " + rate.getValue())
            .collect(joining("\n"));
    assertEquals(expected, afterOneSecond(role, cpuLimit, page).state());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "throttled while compiling,      100m, 0.1, 0.72, 0.03, 0.3",
    "compiling below a small limit,  500m, 0.2, 0.1,  0.08, 0.2",
    "idle but for the compiler,      1,    1,   1,    0,    0.0",
    "compiler waits for a busy core, 1,    1,   0.9,  0.8,  0.8",
    "warm with garbage collection,   2,    0.5, 0,    0.4,  0.5"
  })
  void utilizationExcludesCompilation(
      String name, String cpuLimit, double cpu, double compile, double work, double expected) {
    String page =
        """
        process_cpu_seconds_total %s
        process_compile_seconds_total %s
        dedalus_work_seconds_total %s
        """
            .formatted(cpu, compile, work);
    assertEquals(expected, afterOneSecond("leader", cpuLimit, page).utilization(), 1e-9, name);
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
    assertEquals(0.25, afterOneSecond("leader", "1", page).fullness());
    assertEquals(0, afterOneSecond("leader", "1", "").fullness());
  }
}
