package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.load.Load;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * How long clients wait while a store with many keys moves to another number of pods
 * (docs/operate/migration.md has the figures), and that nothing is lost: every key is read back
 * after each move.
 *
 * <p>{@code -Dpause.keys=1000,1000000} says how many keys, in one store after the other, {@code
 * -Dpause.pods=8,24,8} how many pods there are one after the other, {@code -Dpause.outstanding=300}
 * how many clients ask all the time.
 */
@Tag("slow-kills")
@Timeout(value = 4, unit = TimeUnit.HOURS)
class MovePauseIT {
  private static final int OUTSTANDING = Integer.getInteger("pause.outstanding", 60);

  /** More at once are answered faster. */
  private static final int LOADING = 2_000;

  private static final Duration MOVE_MAX = Duration.ofMinutes(20);

  @TempDir private Path temporary = Path.of("");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder = Path.of("");

  static List<Integer> keys() {
    return numbers("pause.keys", "2000");
  }

  private static List<Integer> numbers(String property, String otherwise) {
    return Arrays.stream(System.getProperty(property, otherwise).split(",", -1))
        .map(Integer::valueOf)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("keys")
  void everyKeyIsReadBack(int keys) throws Exception {
    List<Integer> pods = numbers("pause.pods", "8,10");
    String steps = StoreSteps.write(folder, pods.getFirst()).toString();
    String data = folder.resolve("data").toString();
    String sample = StoreSteps.sample().toString();
    long start = System.nanoTime();
    try (Running running = Running.start(temporary, "--data", data, "--steps", steps, sample);
        KnownKeysWorkload workload = new KnownKeysWorkload(running.router(), keys)) {
      workload.putAll(LOADING);
      System.out.printf("%,d keys are there after %d s%n", keys, seconds(start));
      for (int i = 1; i < pods.size(); i++) {
        String line = "%d to %d pods".formatted(pods.get(i - 1), pods.get(i));
        try (Load clients = workload.start(OUTSTANDING)) {
          move(running, clients, pods.get(i), "%,d keys, %s".formatted(keys, line));
        }
        workload.checkAll(OUTSTANDING);
      }
    }
  }

  /** Migrates the store, and prints how long its clients waited. */
  private void move(Running running, Load clients, int pods, String what) throws Exception {
    String steps = StoreSteps.write(folder, pods).toString();
    String sample = StoreSteps.sample().toString();
    var _ = clients.takeWaits();
    long start = System.nanoTime();
    try (CliProcess apply =
        CliProcess.start(temporary, "apply", "--output", "json", "--steps", steps, sample)) {
      assertEquals(0, apply.status(MOVE_MAX), apply + running.command().errors());
      long waited = new ObjectMapper().readTree(apply.out()).path("waitedMillis").asLong();
      clients.awaitAnswers(OUTSTANDING);
      Load.Waits waits = clients.takeWaits();
      System.out.printf(
          "%s: prepared in %d s; clients waited %,d ms: one had no answer for %,d ms, nobody had"
              + " one for %,d ms; %,d answers to %d clients meanwhile%n",
          what,
          seconds(start) - TimeUnit.MILLISECONDS.toSeconds(waited),
          waited,
          waits.longestWaitMillis(),
          waits.longestSilenceMillis(),
          waits.answers(),
          OUTSTANDING);
    }
  }

  private static long seconds(long since) {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - since);
  }
}
