package dev.dedalus.cli.overload;

import dev.dedalus.cli.process.PartitionedNetwork;
import dev.dedalus.cli.process.StoredPlans;
import dev.dedalus.library.ProgramLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A service with one router, and without rewrites other than sharding.
 *
 * @param program the field {@code spec.program}; empty if the name is that of a stored plan
 * @param proxied whether the links between the processes pass a {@link PartitionedNetwork}
 */
record Manifest(String name, Map<String, Object> program, int shards, boolean proxied) {
  static Manifest library(String name) {
    return new Manifest(name, Map.of("library", name), 1, false);
  }

  static Manifest inline(String name, String text) {
    return new Manifest(name, Map.of("inline", text), 1, false);
  }

  /** Returns one of the {@link StoredPlans}, which runs as it is. */
  static Manifest stored(String plan) {
    return new Manifest(plan, Map.of(), 1, false);
  }

  Manifest withShards(int count) {
    return new Manifest(name, program, count, proxied);
  }

  Manifest withProxies() {
    return new Manifest(name, program, shards, true);
  }

  boolean isShardable() {
    return ProgramLibrary.text(name)
        .orElse(program.getOrDefault("inline", "").toString())
        .lines()
        .anyMatch(line -> line.matches("request .* sharded by .*"));
  }

  /**
   * Writes the planner's input to a directory, and returns the arguments of {@code dedalus plan}.
   */
  List<String> write(Path directory) throws IOException {
    if (program.isEmpty()) {
      return List.of(StoredPlans.file(name));
    }
    Path manifest = directory.resolve("manifest.yaml");
    Files.writeString(
        manifest,
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: %s}
        spec:
          program: %s
          workload: {transport: Binary}
          goals: {maxPods: 16}
          access: {routers: {min: 1, max: 1}}
        """
            .formatted(name, Request.JSON.writeValueAsString(program)));
    if (shards == 1) {
      return List.of("--base", manifest.toString());
    }
    Path steps = directory.resolve("steps.json");
    Files.writeString(steps, "[{\"rewrite\": \"sharding\", \"shards\": " + shards + "}]");
    return List.of("--steps", steps.toString(), manifest.toString());
  }
}
