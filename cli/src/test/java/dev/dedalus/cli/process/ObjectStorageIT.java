package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.admin.health.Readiness;
import dev.dedalus.admin.s3.S3Settings;
import dev.dedalus.testcluster.S3Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands back up a local protocol to a real S3-compatible server, and restore it. */
@Tag("slow-object-storage")
@Timeout(1800)
class ObjectStorageIT {
  private static final String DIRECTORY = "s3://" + S3Server.BUCKET + "/shop/";
  private static final String SAMPLE = "crds/samples/quorum-write.yaml";
  private static final String NAME = "quorum-write";
  private static final int ITEMS = 10;

  @AutoClose private final S3Server server = S3Server.start();

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void theLatestBackupRestoresAlthoughAReplicaWasFrozen() throws Exception {
    String latest;
    try (Running running = Running.start(temporary, "--base", "--data", data("old"), SAMPLE)) {
      assertEquals("[]", backUp().path("omitted").toString());
      CliProcess.signal("STOP", running.member("replica-2-0").path("process").asLong());
      for (int item = 0; item < ITEMS; item++) {
        String fields = "{\"item\":\"k%d\",\"version\":1,\"content\":\"djE=\"}".formatted(item);
        assertTrue(ask(running, "put", fields).contains("\"stored\""));
      }
      JsonNode taken = backUp();
      assertEquals("[\"replica-2-0\"]", taken.path("omitted").toString());
      latest = taken.path("file").asText();
      assertTrue(
          latest.matches(".*Z-" + taken.path("id").asText() + "-of-\\w{12}\\.backup"), latest);
      assertFailure(
          3,
          "check the credentials",
          start(Map.of(S3Settings.SECRET_ACCESS_KEY, "wrong"), "backup", NAME, "-o", DIRECTORY));
    }

    try (Running running = Running.of(restore(Map.of(), DIRECTORY), temporary)) {
      running.command().awaitError("the latest backup is " + latest);
      running.command().awaitError("omits replica[2], which a restore rebuilds");
      running.command().awaitError("the restored backup omits this node");
      InetSocketAddress health =
          new InetSocketAddress(
              InetAddress.getLoopbackAddress(),
              running.member("replica-2-0").path("healthPort").asInt());
      running.command().await(() -> Readiness.ask(health).ready(), "the repair of replica-2-0");
      CliProcess.signal("STOP", running.member("replica-0-0").path("process").asLong());
      for (int item = 0; item < ITEMS; item++) {
        assertTrue(ask(running, "get", "{\"item\":\"k%d\"}".formatted(item)).contains("\"found\""));
      }
      assertNoDownloadIsLeft();
    }
  }

  @Test
  void aRestoreThatFailsCreatesNothing() throws Exception {
    assertFailure(1, "there is no backup in " + DIRECTORY, restore(Map.of(), DIRECTORY));
    assertFailure(
        2,
        "needs the environment variable DEDALUS_S3_ENDPOINT",
        restore(Map.of(S3Settings.ENDPOINT, ""), DIRECTORY));

    byte[] backup = Files.readAllBytes(ReleasedDataIT.FILES.resolve("kv.backup"));
    server.put("shop/kv.backup", backup);
    try (CliProcess verify = start(Map.of(), "log", "verify", DIRECTORY + "kv.backup")) {
      assertEquals(0, verify.status(), verify.toString());
    }
    server.put("shop/kv.backup", Arrays.copyOf(backup, backup.length - 100));
    assertFailure(
        1,
        DIRECTORY + "kv.backup is not a backup, or is incomplete",
        restore(Map.of(), DIRECTORY + "kv.backup"));

    assertFalse(Files.exists(Path.of(data("new"))));
    assertNoDownloadIsLeft();
  }

  private void assertNoDownloadIsLeft() throws IOException {
    assertEquals(
        List.of(),
        CliProcess.files(temporary).stream()
            .filter(file -> file.toString().endsWith(".backup"))
            .toList());
  }

  private static void assertFailure(int status, String message, CliProcess command)
      throws InterruptedException {
    try (command) {
      assertEquals(status, command.status(), command.toString());
      assertTrue(command.errors().contains(message), command.toString());
    }
  }

  private JsonNode backUp() throws Exception {
    try (CliProcess backup = start(Map.of(), "backup", NAME, "-o", DIRECTORY, "--output", "json")) {
      assertEquals(0, backup.status(), backup.toString());
      return new ObjectMapper().readTree(backup.out());
    }
  }

  private CliProcess restore(Map<String, String> overrides, String url) throws IOException {
    return start(
        overrides,
        "run",
        "--output",
        "json",
        "--base",
        "--data",
        data("new"),
        "--restore",
        url,
        SAMPLE);
  }

  private CliProcess start(Map<String, String> overrides, String... arguments) throws IOException {
    Map<String, String> environment = new HashMap<>(server.environment());
    environment.putAll(overrides);
    List<String> launcher = new ArrayList<>(List.of("env"));
    environment.forEach((name, value) -> launcher.add(name + "=" + value));
    return CliProcess.startBy(launcher, temporary, arguments);
  }

  private String data(String name) {
    return work.resolve(name).toString();
  }

  private static String ask(Running running, String request, String body) throws Exception {
    return running.post("/v1/requests/" + request, "application/json", body).body();
  }
}
