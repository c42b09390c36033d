package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The CPU cost of TLS for durable {@code kv}. It runs {@code dedalus bench} with separate
 * processes, in plaintext and with TLS. Both run at the same time, because a host's speed changes
 * by the minute.
 */
class TlsBenchmark {
  private static final double RATIO_MAX = 1.15;
  private static final String OPTIONS = System.getProperty("bench", "--warmup 180 --seconds 60");
  private static final String[] NODES = {
    "proposer-0",
    "proposer-1",
    "acceptor-0",
    "acceptor-1",
    "acceptor-2",
    "replica-0",
    "replica-1",
    "replica-2"
  };

  @TempDir Path temporary;
  @TempDir Path files;

  @Test
  void tlsAddsAtMostFifteenPercent() throws Exception {
    PeerTlsDirectory peers = PeerTlsDirectory.create(files.resolve("peers"), NODES);
    try (CliProcess plaintext = bench(List.of(), List.of());
        CliProcess encrypted = bench(peers.launcher(), clientOptions())) {
      double ratio =
          cpuMicrosPerRequest("TLS", encrypted) / cpuMicrosPerRequest("plaintext", plaintext);
      System.out.printf(Locale.ROOT, "ratio %.3f%n", ratio);
      assertTrue(ratio <= RATIO_MAX, "the ratio to plaintext is " + ratio);
    }
  }

  private List<String> clientOptions() throws IOException {
    TestAuthority authority = TestAuthority.create("clients");
    Path directory = authority.issue("localhost", "127.0.0.1").writeTo(files.resolve("clients"));
    return List.of(
        "--tls-cert=" + directory.resolve("tls.crt"),
        "--tls-key=" + directory.resolve("tls.key"),
        "--cacert=" + TestAuthority.writeBundle(directory.resolve("ca.crt"), authority));
  }

  private CliProcess bench(List<String> launcher, List<String> options) throws IOException {
    List<String> command = new ArrayList<>(launcher);
    // The load driver needs the optimizing compiler, which has the AES-GCM intrinsics.
    CliProcess.java().stream().filter(word -> !word.contains("Tiered")).forEach(command::add);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of("bench", "--base", "--output", "json"));
    command.addAll(List.of(OPTIONS.split(" ", -1)));
    command.addAll(options);
    command.add("crds/samples/kv.yaml");
    return CliProcess.startOtherBuild(Files.createTempDirectory(temporary, "bench"), command);
  }

  /** Returns the sum over all nodes and routers. The load driver is not included. */
  private static double cpuMicrosPerRequest(String variant, CliProcess bench) throws Exception {
    assertEquals(0, bench.status(), bench::toString);
    JsonNode report = new ObjectMapper().readTree(bench.out());
    double micros =
        report
            .required("nodes")
            .valueStream()
            .mapToDouble(node -> node.required("cpuMicrosPerRequest").asDouble())
            .sum();
    System.out.printf(
        Locale.ROOT,
        "%-9s %8.2f us of CPU per request, %,8.0f replies/s%n",
        variant,
        micros,
        report.path("throughputPerSecond").path("mean").asDouble());
    return micros;
  }
}
