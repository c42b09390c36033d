package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The counters of two roles never repeat a number, whichever plan holds them. */
@Timeout(600)
@Tag("slow-storage")
class RoleMigrationIT {
  private static final Path PROGRAM =
      CliProcess.ROOT.resolve("optimizer/src/test/resources/dev/dedalus/testing/two-roles.ded");

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void theStateSurvivesMigrationsACrashAndARestore() throws Exception {
    String whole = manifest(2);
    String split = manifest(3);
    String backup = work + "/roles.backup";
    JsonNode saved;
    try (Running running = Running.start(temporary, "--data", work + "/data", whole)) {
      JsonNode last = next(running);
      apply(running, split);
      last = assertLater(last, running);
      saved = last;
      assertEquals(0, InProcess.run(temporary, "backup", "roles", "-o", backup).status());
      running.signal("KILL", List.of("server_copy-0-0"));
      assertTrue(running.awaitAgain("server_copy-0-0", 1, "error:").isPresent());
      last = assertLater(last, running);
      apply(running, whole);
      assertLater(last, running);
    }
    try (Running running =
        Running.start(temporary, "--data", work + "/copy", "--restore", backup, split)) {
      assertLater(saved, running);
    }
  }

  private void apply(Running running, String manifest) throws Exception {
    CliProcess applied = CliProcess.run(temporary, "apply", manifest);
    assertEquals(0, applied.status(), applied + running.command().errors());
  }

  private static JsonNode assertLater(JsonNode before, Running running) throws Exception {
    JsonNode reply = next(running);
    for (String counter : List.of("first", "second")) {
      assertTrue(
          reply.findPath(counter).asLong() > before.findPath(counter).asLong(),
          before + " before " + reply);
    }
    return reply;
  }

  /** A restart can lose a request, which then times out. */
  private static JsonNode next(Running running) throws Exception {
    HttpResponse<String> response;
    do {
      response = running.post("/v1/requests/go?timeout=10s", "application/json", "{}");
    } while (response.statusCode() == 503 || response.statusCode() == 504);
    assertEquals(200, response.statusCode(), response.body());
    return new ObjectMapper().readTree(response.body());
  }

  private String manifest(int pods) throws IOException {
    String text =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: roles}
        spec:
          workload: {transport: Binary}
          goals: {maxPods: %d}
          program:
            inline: |
        %s
        """
            .formatted(pods, Files.readString(PROGRAM).replace("server[2]", "server[1]").indent(6));
    return Files.writeString(work.resolve(pods + ".yaml"), text).toString();
  }
}
