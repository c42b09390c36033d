package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.cli.Outcome;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The status and the repair of a loop of messages in library revision 5, with real processes. */
@Timeout(900)
@Tag("slow-overload-cases")
class StalledMessagesIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path GOSSIP =
      CliProcess.ROOT.resolve("cli/src/test/resources/dev/dedalus/cli/process/gossip.ded");
  private static final List<String> SMALL_HEAP =
      List.of("env", "_JAVA_OPTIONS=-Xmx160m -XX:NewRatio=7 -XX:+ExitOnOutOfMemoryError");
  private static final List<Integer> USERS = IntStream.range(5_000, 5_020).boxed().toList();

  @TempDir private Path temporary = Path.of("");

  @Test
  void aCorrectedProgramExecutesEveryMessageOfAStalledLoop() throws Exception {
    String program = Files.readString(GOSSIP);
    Path data = temporary.resolve("data");
    String[] arguments = {
      "run", "--output", "json", "--data", data.toString(), StoredPlans.file("gossip-5")
    };
    try (Running running =
        Running.of(CliProcess.startBy(SMALL_HEAP, temporary, arguments), temporary)) {
      for (int user : USERS) {
        ask(running, "link", "{\"user\": %d, \"others\": %s}".formatted(user, USERS));
      }
      ask(running, "start", "{\"user\": 5000}");
      awaitMessages(messages -> messages.path("stalled").toString().equals("[\"tell\"]"));
      Outcome status = InProcess.run(temporary, "status", "gossip");
      assertEquals(0, status.status(), status::toString);
      assertTrue(status.out().contains("`tell` are stalled"), status::toString);
      assertEquals(
          List.of("tell"),
          ProgressStatus.ask(new Servers(running, data).health("router-0"), 30_000)
              .orElseThrow()
              .stalledChannels());
      long executed = heard(running);

      String corrected = program.replace("other != user.", "other != user, !heard{user}.");
      CliProcess apply = CliProcess.start(temporary, "apply", "--base", manifest(corrected));
      assertEquals(0, apply.status(Duration.ofMinutes(5)), apply::toString);
      // Each message that the old program has executed has sent one to every other user.
      int others = USERS.size() - 1;
      do {
        awaitMessages(JsonNode::isMissingNode);
      } while (heard(running) < 1 + executed * others);
      assertEquals(1, heard(running) % others);
      assertFalse(running.command().errors().contains("runs again"), running.command()::errors);
    }
  }

  /** Each call of the command takes a second. */
  private void awaitMessages(Predicate<JsonNode> condition) throws Exception {
    Outcome status;
    do {
      if (Thread.interrupted()) {
        throw new InterruptedException("the test has timed out");
      }
      status = InProcess.run(temporary, "status", "gossip", "--output", "json");
    } while (!condition.test(JSON.readTree(status.out()).path("messages")));
  }

  private static long heard(Running running) throws Exception {
    long heard = 0;
    for (int user : USERS) {
      heard += ask(running, "seen", "{\"user\": " + user + "}").findValue("n").asLong();
    }
    return heard;
  }

  private static JsonNode ask(Running running, String request, String fields) throws Exception {
    HttpResponse<String> response =
        running.post("/v1/requests/" + request + "?timeout=60s", "application/json", fields);
    assertEquals(200, response.statusCode(), response::body);
    return JSON.readTree(response.body());
  }

  private String manifest(String program) throws IOException {
    String manifest =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: gossip}
        spec:
          program: {inline: %s}
        """
            .formatted(JsonNodeFactory.instance.textNode(program));
    return Files.writeString(temporary.resolve("gossip.yaml"), manifest).toString();
  }
}
