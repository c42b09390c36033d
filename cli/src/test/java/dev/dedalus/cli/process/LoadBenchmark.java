package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.load.PeopleFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loads and exports 100,000 and 1,000,000 rows, with a quarter of a server's memory as the
 * command's heap.
 */
class LoadBenchmark {
  private record Seconds(double load, double export) {}

  @Test
  void tenTimesTheRowsTakeAtMostTwelveTimesAsLong(@TempDir Path small, @TempDir Path large)
      throws Exception {
    Seconds few = measure(small, 100_000);
    Seconds many = measure(large, 1_000_000);
    assertTrue(many.load() <= 12 * few.load() && many.export() <= 12 * few.export());
  }

  private static Seconds measure(Path temporary, int count) throws Exception {
    PeopleFile people = PeopleFile.write(temporary.resolve("people.csv"), count);
    Path steps =
        Files.writeString(
            temporary.resolve("steps.json"), "[{\"rewrite\": \"sharding\", \"shards\": 4}]");
    Path out = temporary.resolve("out");
    try (Running service =
        Running.start(
            temporary,
            "--data",
            temporary.resolve("data").toString(),
            "--steps",
            steps.toString(),
            Developed.PEOPLE)) {
      Seconds seconds =
          new Seconds(
              run(temporary, out, "call", service.url(), "add", "--from", people.path().toString()),
              run(temporary, out, "query", "people", "people", "--output", "json"));
      people.requireExport(Files.readAllLines(out).stream());
      System.err.println(count + " rows: " + seconds);
      return seconds;
    }
  }

  private static double run(Path temporary, Path out, String... arguments) throws Exception {
    long start = System.nanoTime();
    try (CliProcess command =
        CliProcess.startBy(
            List.of("sh", "-c", "JAVA_TOOL_OPTIONS=-Xmx128m exec \"$@\" >\"$0\"", out.toString()),
            temporary,
            arguments)) {
      assertEquals(0, command.status(), command::toString);
    }
    return (System.nanoTime() - start) / 1e9;
  }
}
