package dev.dedalus.floor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.dedalus.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code dedalus bench} on an unoptimized program, as separate processes. */
final class LibraryBench {
  /** The number of connections that {@code dedalus bench} opens. */
  static final int CONNECTIONS = 6;

  private LibraryBench() {}

  /** Writes the {@code kv} sample with only writes to a directory. */
  static Path kvManifest(Path directory) throws IOException {
    String text =
        Files.readString(Path.of("../crds/samples/kv.yaml"))
            .replace("put, share: 0.5", "put, share: 1")
            .replaceAll(".*get, share: .*\n", "");
    return Files.writeString(directory.resolve("kv.yaml"), text);
  }

  /** Fails if a request is lost or answered incorrectly. */
  static Figures run(Path manifest, boolean durable, int outstanding, Duration measured)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED"));
    command.add("--sun-misc-unsafe-memory-access=allow");
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of("bench", "--base", "--output", "json"));
    if (!durable) {
      command.add("--ephemeral");
    }
    command.addAll(List.of("--seconds", "" + measured.toSeconds()));
    command.addAll(List.of("--outstanding", "" + outstanding, manifest.toString()));
    Process bench = Processes.launch(command, Path.of("."));
    byte[] report = bench.getInputStream().readAllBytes();
    assertEquals(0, bench.waitFor());
    JsonNode json = new JsonMapper().readTree(report);
    assertEquals(
        durable,
        json.findValues("forces").stream().anyMatch(forces -> forces.asDouble() > 0),
        "whether " + manifest + " has forced anything to disk");
    return Figures.of(json);
  }
}
