package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A store gets other plans while clients ask: every request is answered, and one machine could have
 * answered so. {@code -Dmoves.pods=9,25,9} says how many pods it has, one after the other.
 */
@Tag("slow-kills")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class MovesIT {
  private static final List<String> PODS =
      List.of(System.getProperty("moves.pods", "9,13").split(","));
  private static final int ANSWERS = 200;
  private static final Duration ANSWERS_WAIT_MAX = Duration.ofMinutes(5);

  private static String[] steps(Path folder, String pods) throws Exception {
    Path steps = StoreSteps.write(folder, Integer.parseInt(pods));
    return new String[] {"--steps", steps.toString(), StoreSteps.sample().toString()};
  }

  @Test
  void oneMachineCouldHaveAnsweredSo(
      @TempDir Path temporary, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws Exception {
    String data = folder.resolve("data").toString();
    String[] first = steps(folder, PODS.getFirst());
    try (Running running = Running.start(temporary, "--data", data, first[0], first[1], first[2]);
        RetryingClient client = RetryingClient.local(List.of(running.clientPort()))) {
      RegisterWorkload history = new RegisterWorkload(RegisterWorkload.overHttp(client));
      List<Long> waited = new ArrayList<>();
      try (Load load = new Load(CheckedWorkload.CLIENTS, 1, history)) {
        for (String pods : PODS.subList(1, PODS.size())) {
          load.awaitAnswers(ANSWERS, ANSWERS_WAIT_MAX);
          String[] next = steps(folder, pods);
          CliProcess applied =
              CliProcess.run(temporary, "apply", "--output", "json", next[0], next[1], next[2]);
          assertEquals(0, applied.status(), applied + running.command().errors());
          long millis = new ObjectMapper().readTree(applied.out()).path("waitedMillis").asLong();
          assertTrue(millis > 0, applied::out);
          waited.add(millis);
          client.restartDeadlines();
        }
        load.awaitAnswers(ANSWERS, ANSWERS_WAIT_MAX);
        assertEquals(false, load.failure().isDone());
      }
      System.out.printf(
          "kv with %s pods, clients waited %s ms: %s; %s%n",
          PODS, waited, client.summary(), history.check(folder));
    }
  }
}
