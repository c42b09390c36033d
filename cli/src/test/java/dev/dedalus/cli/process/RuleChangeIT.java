package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.cli.Outcome;
import dev.dedalus.cli.running.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of the rules and comparisons of replicas, with real processes. */
@Timeout(900)
@Tag("slow-storage")
class RuleChangeIT {
  private static final Path COUNTER =
      CliProcess.ROOT.resolve("cli/src/test/resources/dev/dedalus/cli/process/counter.ded");

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  private String counter(String parameters) throws IOException {
    String manifest =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: counter}
        spec:
          parameters: {%s}
          workload: {transport: Binary}
          goals: {maxPods: 5}
          program:
            inline: |
        %s\
        """
            .formatted(parameters, Files.readString(COUNTER).indent(6));
    return Files.writeString(Files.createTempFile(work, "counter", ".yaml"), manifest).toString();
  }

  private static long add(Running running, int times) throws Exception {
    String reply =
        running
            .post("/v1/requests/add?timeout=60s", "application/json", "{\"times\":" + times + "}")
            .body();
    return new ObjectMapper().readTree(reply).at("/fields/n").asLong(-1);
  }

  private void requireAgreement(Running running, long total) throws Exception {
    assertEquals(total, add(running, 0));
    Outcome compared = InProcess.run(temporary, "compare", "counter");
    assertEquals(
        "counter: the replicas agree\n  replica.value: 1 row compared, 0 ignored\n",
        compared.out(),
        compared.toString());
    assertEquals(0, compared.status());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLaggingReplicaAppliesAcknowledgedCommandsUnderTheOldRules(boolean isOfRevision3)
      throws Exception {
    String data = work + "/data";
    String backup = work + "/counter.backup";
    try (Running running =
        isOfRevision3
            ? Running.start(temporary, "--data", data, StoredPlans.file("counter-3"))
            : Running.start(temporary, "--data", data, "--base", counter("step: 1"))) {
      assertEquals(10, add(running, 10));
      CliProcess.signal("STOP", running.member("replica-1-0").path("process").asLong());
      for (int total = 11; total <= 60; total++) {
        assertEquals(total, add(running, 1));
      }
      assertEquals(0, InProcess.run(temporary, "backup", "counter", "-o", backup).status());
    }
    String changed = counter("step: 2");
    try (Running running = Running.start(temporary, "--data", data, "--base", changed)) {
      assertTrue(running.command().errors().contains("replica[1] is at log position"));
      assertFalse(Files.exists(Path.of(data, "aligning")));
      requireAgreement(running, 60);
      assertEquals(62, add(running, 1));
      assertEquals(0, CliProcess.run(temporary, "apply", "--base", counter("step: 3")).status());
      assertEquals(65, add(running, 1));
      requireAgreement(running, 65);
    }
    try (Running running =
        Running.start(
            temporary, "--data", work + "/copy", "--restore", backup, "--base", changed)) {
      assertTrue(running.command().errors().contains("the omitted replica[1]"));
      requireAgreement(running, 60);
    }
  }

  /** The repair is that of docs/operate/replicas.md. */
  @Test
  void divergenceIsReportedAndRepaired() throws Exception {
    String manifest = counter("skew: 1");
    try (Running running = Running.start(temporary, "--data", work + "/data", "--base", manifest)) {
      var _ = add(running, 10);
      Outcome text = InProcess.run(temporary, "compare", "counter");
      assertEquals(1, text.status(), text.toString());
      assertTrue(text.out().contains("\n  shard 0, replica.value, at position "), text.out());
      JsonNode json =
          new ObjectMapper()
              .readTree(InProcess.run(temporary, "compare", "--output", "json", "counter").out());
      assertTrue(json.at("/comparisons/0/differs").asBoolean(), json.toString());
    }
    // A change of the program guarantees that the blank replica cannot replay the log.
    String corrected = counter("skew: 0");
    try (var _ = Running.start(temporary, "--data", work + "/data", "--base", corrected)) {
      assertEquals(1, InProcess.run(temporary, "compare", "counter").status());
    }
    Files.move(
        new DataDirectory(work.resolve("data")).nodes().resolve("replica-1-0"),
        work.resolve("diverged"));
    try (Running running =
        Running.start(temporary, "--data", work + "/data", "--base", corrected)) {
      requireAgreement(running, 10);
    }
  }
}
