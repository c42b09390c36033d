package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.cli.Outcome;
import dev.dedalus.load.Targets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The CPU time and the memory of a reliable channel (docs/reference/performance.md). */
class ReliableChannelBenchmark {
  private static final Path PROGRAMS =
      CliProcess.ROOT.resolve("cli/src/test/resources/dev/dedalus/cli/reliable");
  private static final int ROUNDS = Integer.getInteger("rounds", 3);
  private static final int MINUTES = Integer.getInteger("minutes", 10);

  /** Both keys are new in nearly every request, and the receiver stores neither. */
  private static final String NEW_KEYS =
      """
      program keys;
      request put(id: int) -> done;
      reply done(id: int);
      channel copy(a: int, b: int, c: client) reliable from a to (b, c);
      component front { copy@n(0 - id, id, c) :~ put(c, id), back(n). }
      component back {
        table newest(id: int) keep max(id);
        newest(id) :- copy(_, id, _).
        done@c(id) :~ copy(_, id, c).
      }
      """;

  @Test
  void aReliableMessageCostsLittleMoreThanOneByHand() throws Exception {
    Map<String, List<Double>> micros = new TreeMap<>();
    for (int round = 0; round < ROUNDS; round++) {
      for (String name : List.of("reliable", "ordered", "unordered")) {
        micros.computeIfAbsent(name, _ -> new ArrayList<>()).add(nodeMicros(name));
      }
    }
    System.err.println("CPU time of both nodes for a request, in us: " + micros);
    Map<String, Double> medians = new TreeMap<>();
    micros.forEach(
        (name, all) -> medians.put(name, all.stream().sorted().toList().get(ROUNDS / 2)));
    double ratio = medians.getOrDefault("reliable", 0.0) / medians.getOrDefault("ordered", 0.0);
    Targets.check(ratio <= 1.2, "the medians are " + medians);
  }

  private static double nodeMicros(String name) throws IOException {
    String options =
        "bench --base --threads --transport Binary --outstanding 1000 --warmup 10 --warmup-max 10"
            + " --seconds 4 --output json";
    List<String> arguments = new ArrayList<>(List.of(options.split(" ", -1)));
    arguments.add(PROGRAMS.resolve(name + ".ded").toString());
    Outcome outcome = Outcome.of(arguments.toArray(String[]::new));
    assertEquals(0, outcome.status(), outcome.errors());
    return new ObjectMapper()
        .readTree(outcome.out())
        .path("nodes")
        .valueStream()
        .filter(node -> !node.path("component").asText().equals("router"))
        .mapToDouble(node -> node.path("cpuMicrosPerRequest").asDouble())
        .sum();
  }

  @Test
  void memoryStaysLevelUnderNewKeys(@TempDir Path temporary) throws Exception {
    String file = Files.writeString(temporary.resolve("keys.ded"), NEW_KEYS).toString();
    List<Double> mebibytes = new ArrayList<>();
    try (Running running = Running.start(temporary, "--base", file)) {
      for (int minute = 0; minute < MINUTES; minute++) {
        Outcome load =
            Outcome.of(
                "bench",
                "--url",
                running.url(),
                "--transport",
                "Binary",
                "--rate",
                "5000",
                "--warmup",
                "0",
                "--warmup-max",
                "0",
                "--seconds",
                "60",
                file);
        assertEquals(0, load.status(), load.errors());
        mebibytes.add((used(running, "front-0-0") + used(running, "back-0-0")) / (1 << 20));
      }
    }
    System.err.println("Memory of the rows after each minute, in MiB: " + mebibytes);
    assertTrue(mebibytes.getLast() <= 1.25 * mebibytes.getFirst() + 1, mebibytes::toString);
  }

  private static double used(Running running, String node) throws Exception {
    return running.metric(node, "dedalus_quota_used_bytes{resource=\"memory\"}");
  }
}
