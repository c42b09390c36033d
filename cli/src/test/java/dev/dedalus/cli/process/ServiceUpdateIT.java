package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Outcome;
import dev.dedalus.plan.PlanJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Services of library revision 4 adopt the latest revision with their rows and stored answers.
 * Commit aa1b089 wrote the directories of {@code store} and {@code queue} and was killed. One
 * server of the store lacks the last command. {@link ReleasedServiceIT} describes {@code seats}.
 * The files must never be regenerated.
 */
@Timeout(600)
@Tag("slow-storage")
class ServiceUpdateIT {

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  enum Service {
    STORE,
    QUEUE,
    SEATS;

    String program() {
      return name().toLowerCase(Locale.ROOT);
    }

    String manifest(Path work) throws IOException {
      return this == SEATS
          ? ReleasedServiceIT.serviceManifest(work)
          : "crds/samples/" + program() + ".yaml";
    }
  }

  @ParameterizedTest
  @EnumSource
  void aDataDirectoryIsUpdatedAtStartup(Service service) throws Exception {
    try (Running running =
        Running.start(temporary, "--data", unpack(service), "--base", service.manifest(work))) {
      String errors = running.command().errors();
      assertTrue(errors.contains("library revision has changed"), errors);
      requireState(running, service);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aRunningServiceIsUpdatedByALiveMigration(Service service) throws Exception {
    String data = unpack(service);
    Path recorded = Path.of(data, "plan.json");
    Path released = Files.copy(recorded, work.resolve("plan.json"));
    try (Running running = Running.start(temporary, "--data", data, released.toString())) {
      CliProcess applied = CliProcess.run(temporary, "apply", "--base", service.manifest(work));
      assertEquals(0, applied.status(), applied.errors());
      assertNotEquals(
          PlanJson.read(Files.readString(released)).programText(),
          PlanJson.read(Files.readString(recorded)).programText());
      requireState(running, service);
    }
  }

  private String unpack(Service service) throws Exception {
    ReleasedDataIT.unpack("4/" + service.program(), work.resolve("data"));
    return work.resolve("data").toString();
  }

  private void requireState(Running running, Service service) throws Exception {
    switch (service) {
      case STORE -> {
        String add = "{'bucket':'b','counter':'n','amount':7,'ttl':0}";
        requireReply(running, "get", "{'bucket':'b','key':'k'}", "'value':'kept'");
        requireReply(running, "add", add, "'count':14");
        requireStoredAnswer(running, "add", add, "'count':7");
      }
      case QUEUE -> {
        String take = "{'queue':'q','timeout':31536000000}";
        requireReply(running, "depth", "{'queue':'q'}", "'jobs':2");
        requireReply(running, "take", take, "'attempt':1,'body':'second'");
        requireStoredAnswer(running, "take", take, "'attempt':1,'body':'first'");
      }
      case SEATS -> {
        requireReply(
            running, "hold", "{'show':'jazz','seat':7,'customer':'di'}", "'customer':'cy'");
        requireReply(running, "hold", "{'show':'opera','seat':3,'customer':'di'}", "'seat':3");
        requireReply(running, "sold", "{'show':'opera'}", "'seats':3");
      }
    }
    Outcome compared = InProcess.run(temporary, "compare", service.program());
    assertEquals(0, compared.status(), compared.toString());
  }

  private static void requireReply(Running running, String request, String body, String expected)
      throws Exception {
    String reply =
        running
            .post("/v1/requests/" + request + "?timeout=60s", "application/json", json(body))
            .body();
    assertTrue(reply.contains(json(expected)), reply);
  }

  /** Retries a request that the released version has answered. */
  private static void requireStoredAnswer(
      Running running, String request, String body, String expected) throws Exception {
    String reply = running.postOnce("once", request + "?timeout=60s", json(body)).body();
    assertTrue(reply.contains(json(expected)), reply);
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }
}
