package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.Readiness;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The replicas of a {@code quorum-write} store that runs as real processes lose their disks. */
@Tag("slow-storage")
@Timeout(900)
class QuorumWriteDisksIT {
  private static final int ITEMS = 20;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void itemsOfTheFirstRevisionSurviveTheUpdateAndTheLossOfEachDisk() throws Exception {
    try (Running running = start(StoredPlans.file("quorum-write-1"))) {
      for (int item = 0; item < ITEMS; item++) {
        put(running, item);
      }
    }
    try (Running running = start(manifest())) {
      assertFound(running, ITEMS);
      for (int replica = 0; replica < 3; replica++) {
        String node = "replica-" + replica + "-0";
        replaceDisk(running, node);
        put(running, ITEMS + replica);
        running.command().awaitError(node + ": the node has lost its durable state");
        running.command().await(() -> isReady(running, node), node + " is ready");
        assertFound(running, ITEMS + replica + 1);
      }
    }
  }

  private String manifest() throws IOException {
    String manifest =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: store}
        spec:
          program: {library: quorum-write}
        """;
    return Files.writeString(work.resolve("store.yaml"), manifest).toString();
  }

  private Running start(String file) throws IOException {
    return Running.start(temporary, "--data", work.resolve("data").toString(), file);
  }

  private void replaceDisk(Running running, String node) throws Exception {
    long process = running.member(node).path("process").asLong();
    List<String> arguments =
        List.of(Files.readString(Path.of("/proc/" + process + "/cmdline")).split("\0", -1));
    CliProcess.signal("STOP", process);
    Files.move(Path.of(arguments.get(arguments.indexOf("--data") + 1)), work.resolve(node));
    running.kill(node);
  }

  private static boolean isReady(Running running, String node) {
    int port = running.member(node).path("healthPort").asInt();
    return Readiness.ask(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)).ready();
  }

  private static void put(Running running, int item) throws Exception {
    String reply =
        ask(
            running,
            "put",
            "{\"item\":\"k%d\",\"version\":1,\"content\":\"djE=\"}".formatted(item));
    assertTrue(reply.contains("\"stored\""), reply);
  }

  private static void assertFound(Running running, int items) throws Exception {
    for (int item = 0; item < items; item++) {
      String reply = ask(running, "get", "{\"item\":\"k%d\"}".formatted(item));
      assertTrue(reply.contains("\"found\""), reply);
    }
  }

  private static String ask(Running running, String request, String body) throws Exception {
    return running.post("/v1/requests/" + request, "application/json", body).body();
  }
}
