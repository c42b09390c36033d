package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the start and the reloads of {@code dedalus dev}. {@code -Dcommand} names a packaged
 * command.
 */
class DevBenchmark {
  private static final int ROUNDS = 3;
  private static final String SAMPLE = "crds/samples/users.yaml";

  @TempDir private Path temporary = Path.of("");

  private CliProcess start(String... arguments) throws IOException {
    return CliProcess.startOtherBuild(
        temporary,
        Stream.concat(Stream.of(System.getProperty("command", "./dedalus")), Stream.of(arguments))
            .toList());
  }

  @Test
  void itAnswersInAQuarterOfTheTimeOfRun() throws Exception {
    double dev =
        median(
            "dev",
            _ ->
                firstReply(
                    () -> Developed.of(start("dev", SAMPLE), temporary, Path.of(SAMPLE)).api()));
    assertTrue(
        4 * dev
            <= median(
                "run",
                _ ->
                    firstReply(
                        () -> Running.of(start("run", "--output", "json", SAMPLE), temporary))));
  }

  private static long firstReply(Callable<Running> start) throws Exception {
    long before = System.nanoTime();
    try (Running service = start.call()) {
      assertEquals(200, service.post("/v1/requests/list", "application/json", "{}").statusCode());
      return System.nanoTime() - before;
    }
  }

  @Test
  void aSavedRuleIsLiveWithinASecondOrThreeWithManyRows() throws Exception {
    Path file = Files.copy(CliProcess.ROOT.resolve(SAMPLE), temporary.resolve("users.yaml"));
    try (Developed dev = Developed.of(start("dev", file.toString()), temporary, file)) {
      dev.command().awaitLine("tests: ");
      dev.run("call", "users", "list");
      double empty = median("save", round -> save(dev, round));
      Path rows =
          Files.write(
              temporary.resolve("users.csv"),
              Stream.concat(
                      Stream.of("email,home.street,home.city"),
                      IntStream.range(0, 100_000).mapToObj(i -> i + "@example.org,,York"))
                  .toList());
      dev.run("call", "users", "register", "--from", rows.toString(), "--order-key", "email");
      double full = median("save with 100,000 rows", round -> save(dev, ROUNDS + round));
      assertTrue(empty <= 1 && full <= 3);
    }
  }

  private static long save(Developed dev, int version) throws IOException {
    long before = System.nanoTime();
    dev.edit("n else " + version, "n else " + (version + 1));
    assertEquals(
        "counted(id: 1, n: " + (version + 1) + ")", dev.run("call", "users", "in_city", "Hull"));
    return System.nanoTime() - before;
  }

  private interface Round {
    long nanos(int number) throws Exception;
  }

  private static double median(String name, Round round) throws Exception {
    List<Double> seconds = new ArrayList<>();
    for (int number = 0; number < ROUNDS; number++) {
      seconds.add(TimeUnit.NANOSECONDS.toMillis(round.nanos(number)) / 1e3);
    }
    System.err.println(name + ": " + seconds + " s");
    return seconds.stream().sorted().toList().get(ROUNDS / 2);
  }
}
