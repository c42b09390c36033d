package dev.dedalus.floor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A sample that {@code dedalus run} runs with WALs, as separate processes. */
final class LocalStore implements Servers {
  private final Processes processes = new Processes();
  private final Map<String, Long> processIds = new HashMap<>();
  private final Process command;
  private final URI router;

  /**
   * Starts the sample of a checkout, and waits until it accepts requests.
   *
   * @param directory for the data; its name becomes the protocol's name
   */
  LocalStore(Path checkout, String sample, Path directory, String... options) throws IOException {
    this(
        checkout,
        renamed(checkout.resolve("crds/samples/" + sample + ".yaml"), directory),
        directory,
        options);
  }

  /** Starts a program or a manifest. */
  LocalStore(Path checkout, Path manifest, Path directory, String... options) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of("env", "DEDALUS_ANONYMOUS=true", "./dedalus", "run", "--output=json"));
    words.addAll(List.of(options));
    words.addAll(List.of("--data=" + directory.resolve("data"), manifest.toString()));
    command = processes.start(words, checkout);
    String line =
        Objects.requireNonNull(command.inputReader().readLine(), manifest + " has exited");
    JsonNode description = new JsonMapper().readTree(line);
    router = URI.create(description.path("urls").path(0).asText());
    for (JsonNode member : description.path("processes")) {
      processIds.put(member.path("name").asText(), member.path("process").asLong());
    }
  }

  /** Copies a manifest to a directory, whose name becomes the protocol's name. */
  static Path renamed(Path manifest, Path directory) throws IOException {
    String text =
        Files.readString(manifest)
            .replaceFirst(
                "metadata: \\{name: [\\w-]+", "metadata: {name: " + directory.getFileName());
    return Files.writeString(Files.createDirectories(directory).resolve("store.yaml"), text);
  }

  /** Starts the sample {@code raft} of a checkout with 16 shards on three servers. */
  static LocalStore shardedRaft(Path checkout, Path directory) throws IOException {
    Path steps = Files.createDirectories(directory).resolve("steps.json");
    Files.writeString(steps, "[{\"rewrite\": \"sharding\", \"shards\": 16}]");
    return new LocalStore(checkout, "raft", directory, "--steps=" + steps);
  }

  URI router() {
    return router;
  }

  /** Sends a signal, such as {@code STOP}, to the process of a node. */
  void signal(String signal, String node) throws IOException, InterruptedException {
    long process = Objects.requireNonNull(processIds.get(node), node);
    Process kill =
        Processes.launch(List.of("/bin/sh", "-c", "kill -" + signal + " " + process), Path.of("."));
    assertEquals(0, kill.waitFor());
  }

  @Override
  public void runFor(Duration time) throws InterruptedException {
    assertFalse(command.waitFor(time), "the store has exited");
  }

  /** Starts to measure the nodes and routers, without the command. */
  @Override
  public Processes measure() {
    processes.measure(command.children().toList());
    return processes;
  }

  /** Starts to measure one node or router. */
  Processes measure(String name) {
    processes.measure(
        List.of(ProcessHandle.of(Objects.requireNonNull(processIds.get(name))).orElseThrow()));
    return processes;
  }

  @Override
  public void close() {
    processes.close();
  }
}
