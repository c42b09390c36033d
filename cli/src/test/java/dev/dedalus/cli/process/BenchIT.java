package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.cost.ProfileJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class BenchIT {
  private static final String SMALL = "crds/samples/voting-small.yaml";

  @TempDir private Path temporary = Path.of("");

  @Test
  void everyRequestOfAPlanIsAnsweredExactlyOnce() throws Exception {
    CliProcess command =
        CliProcess.run(temporary, "bench", "--requests", "20000", "--output", "json", SMALL);
    assertEquals(0, command.status(), command.toString());
    JsonNode report = new ObjectMapper().readTree(command.out());
    assertEquals("plan", report.path("plan").asText());
    assertEquals(
        "{\"sent\":20000,\"replied\":20000,\"lost\":0,\"duplicated\":0,\"wrong\":0,"
            + "\"rejected\":0,\"failed\":0,\"repeated\":0}",
        report.path("requests").toString());
    assertEquals(8, report.path("nodes").size());
    for (JsonNode node : report.path("nodes")) {
      assertTrue(node.path("cpuMicrosPerRequest").asDouble() > 0, node.toString());
    }
    assertEquals(List.of(), CliProcess.files(temporary));
  }

  @Test
  void aServiceWhoseRepliesDoNotEchoItsRequestsPassesWithinTheWarmUpLimit() throws Exception {
    CliProcess command =
        CliProcess.run(
            temporary,
            "bench",
            "--threads",
            "--keys",
            "500",
            "--warmup-max",
            "0",
            "--seconds",
            "2",
            "--output",
            "json",
            "crds/samples/bank.yaml");
    assertEquals(0, command.status(), command.toString());
    JsonNode report = new ObjectMapper().readTree(command.out());
    assertEquals(0, report.path("warmupSeconds").asInt());
    assertTrue(report.path("requests").path("replied").asLong() > 0, report.toString());
  }

  @Test
  void aSetupWithoutRepliesIsAnError(@TempDir Path sources) throws Exception {
    Path manifest =
        Files.writeString(
            sources.resolve("mute.yaml"),
            """
            apiVersion: dedalus.dev/v1alpha1
            kind: DedalusProtocol
            metadata: {name: mute}
            spec:
              workload: {fields: {n: {values: 10}}, setup: [{name: put, count: 10}]}
              program:
                inline: |
                  program mute;
                  request put(id: int, n: int) -> done;
                  reply done(id: int);
                  component server { done@c(id) :~ put(c, id, n), n > 0. }
            """);

    CliProcess command = CliProcess.run(temporary, "bench", "--threads", manifest.toString());

    assertEquals(3, command.status(), command.toString());
    assertTrue(command.errors().contains("only 9 of the 10 put requests"), command.errors());
  }

  @Test
  @Tag("slow-docs")
  void aCalibratedProfileServesOnlyItsProgram(@TempDir Path sources) throws Exception {
    String profile = sources.resolve("profile.json").toString();

    CliProcess calibrated = CliProcess.run(temporary, "calibrate", "-o", profile, SMALL);
    CliProcess own = CliProcess.run(temporary, "plan", "--profile", profile, SMALL);
    CliProcess other =
        CliProcess.run(temporary, "plan", "--profile", profile, "crds/samples/chain.yaml");

    assertEquals(0, calibrated.status(), calibrated.toString());
    assertEquals(
        Set.of("leader", "participant", "router"),
        ProfileJson.read(Files.readString(Path.of(profile)))
            .components()
            .fixed()
            .byName()
            .keySet());
    assertEquals(0, own.status(), own.toString());
    assertTrue(other.errors().contains("calibrated for the program voting"), other.toString());
  }

  @Test
  void anOpenLoopSaysWhatBecameOfAllThatWasDue() throws Exception {
    CliProcess command =
        CliProcess.run(
            temporary,
            "bench",
            "--base",
            "--rate",
            "5000",
            "--outstanding",
            "6",
            "--requests",
            "5000",
            "--output",
            "json",
            SMALL);
    assertEquals(0, command.status(), command.toString());
    JsonNode report = new ObjectMapper().readTree(command.out());
    JsonNode offered = report.path("offered");
    long refused = offered.path("refused").asLong();
    assertEquals(5000, offered.path("perSecond").asInt());
    assertEquals(5000, offered.path("requests").asLong());
    assertEquals(5000, offered.path("answered").asLong() + refused, offered.toString());
    // Five are due each millisecond, and a cold node does not answer as fast.
    assertTrue(refused > 0, offered.toString());
    assertEquals(refused, offered.path("notSent").asLong());
    assertEquals(5000 - refused, report.path("requests").path("replied").asLong());
  }

  @Test
  void nodesThatAreThreadsEachHaveTheirOwnProcessorTime() throws Exception {
    CliProcess command =
        CliProcess.run(
            temporary,
            "bench",
            "--threads",
            "--requests",
            "2000",
            "--output",
            "json",
            "crds/samples/quorum-write.yaml");

    assertEquals(0, command.status(), command.toString());
    JsonNode report = new ObjectMapper().readTree(command.out());
    assertEquals(2000, report.path("requests").path("replied").asLong());
    assertEquals(8, report.path("nodes").size());
    for (JsonNode node : report.path("nodes")) {
      assertEquals(node.path("work").path("cpuMicros"), node.path("cpuMicrosPerRequest"));
    }
    assertEquals(List.of(), CliProcess.files(temporary));
  }

  @Test
  void eachConnectionIsAClient(@TempDir Path sources) throws Exception {
    String answersSevenClients =
        """
        program gathering();
        request arrive(id: int) -> welcome;
        reply welcome(id: int);
        component host {
          table guest(c: client, id: int);
          guest(c, id)     :- arrive(c, id).
          guests(count(c)) :- guest(c, _).
          welcome@c(id)    :~ guest(c, id), guests(n), n >= 7.
        }
        """;
    Path program = Files.writeString(sources.resolve("gathering.ded"), answersSevenClients);
    String options =
        "bench --base --threads --transport Binary --connections 7 --outstanding 7 --requests 7";

    CliProcess command =
        CliProcess.run(temporary, (options + " --output json " + program).split(" ", -1));

    assertEquals(0, command.status(), command.toString());
    JsonNode report = new ObjectMapper().readTree(command.out());
    assertEquals(7, report.path("requests").path("replied").asLong());
  }

  @Test
  void comparesBaseAndPlan() throws Exception {
    CliProcess command =
        CliProcess.run(
            temporary,
            "bench",
            "--compare",
            "--requests",
            "2000",
            "--outstanding",
            "60",
            "--output",
            "json",
            SMALL);
    assertEquals(0, command.status(), command.toString());
    JsonNode comparison = new ObjectMapper().readTree(command.out());
    assertEquals("base", comparison.path("base").path("plan").asText());
    assertEquals("plan", comparison.path("plan").path("plan").asText());
    assertTrue(comparison.path("ratio").asDouble() > 0);
    assertEquals(List.of(), CliProcess.files(temporary));
  }

  @Test
  void anInterruptedRoundIsNotCompared() throws Exception {
    List<String> withProgress = List.of("env", "JAVA_TOOL_OPTIONS=-Ddedalus.interactive=true");
    String arguments = "bench --compare --threads --warmup 3600 " + SMALL;
    try (CliProcess command =
        CliProcess.startBy(withProgress, temporary, arguments.split(" ", -1))) {
      command.awaitError("warm-up: ");

      command.stop();

      assertEquals(130, command.status(), command.toString());
      assertTrue(command.errors().contains("interrupted after 0 of 2 rounds"), command.errors());
      assertEquals("", command.out());
    }
  }
}
