package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.cli.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code bench} sends HTTP load, and {@code explain --analyze} recognizes it. */
@Timeout(600)
class HttpLoadIT {
  private static final String MIX =
      "{transport: %s, requests: [{name: get, share: 3}, {name: put, share: 1, keyed: %s}]}";

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path sources = Path.of("");

  @Test
  void everyTransportReachesARunningProtocol() throws Exception {
    try (Running running = Running.start(temporary, manifest("{}"))) {
      for (String transport : List.of("Http", "Batches")) {
        for (boolean keyed : List.of(false, true)) {
          double before =
              running.metric("router-0", "dedalus_client_requests_total{kind=\"http\"}");

          Outcome bench =
              InProcess.run(
                  temporary,
                  "bench",
                  "--url",
                  running.url(),
                  "--requests",
                  "1500",
                  "--outstanding",
                  transport.equals("Http") ? "20" : "1200",
                  "--connections",
                  "1",
                  "--output",
                  "json",
                  manifest(MIX.formatted(transport, keyed)));

          assertEquals(0, bench.status(), bench.errors());
          JsonNode report = new ObjectMapper().readTree(bench.out());
          assertEquals(transport, report.path("transport").asText());
          assertEquals(1500, report.at("/requests/replied").asLong(), bench.out());
          assertTrue(
              running.metric("router-0", "dedalus_client_requests_total{kind=\"http\"}")
                  >= before + 1500);
        }
      }
      Outcome other =
          InProcess.run(
              temporary, "bench", "--url", running.url(), "../crds/samples/voting-small.yaml");
      assertTrue(
          other.errors().contains("the running protocol has no request command"), other.errors());
    }
  }

  @ParameterizedTest
  @CsvSource({"Http, 4", "Batches, 300"})
  @Tag("slow-docs")
  void anAnalysisFindsTheTransportAndTheMix(String transport, String outstanding) throws Exception {
    try (Running running = Running.start(temporary, manifest("{}"));
        CliProcess load =
            CliProcess.start(
                temporary,
                "bench",
                "--url",
                running.url(),
                "--seconds",
                "3600",
                "--outstanding",
                outstanding,
                manifest(MIX.formatted(transport, false)))) {
      load.await(running::hasReplied, "a reply");

      Outcome explain =
          InProcess.run(temporary, "explain", "--analyze", "items", "--output", "json");

      assertEquals(0, explain.status(), explain.errors());
      JsonNode analysis = new ObjectMapper().readTree(explain.out());
      assertEquals(
          transport, analysis.at("/patch/spec/workload/transport").asText(), explain.out());
      assertEquals(0.75, analysis.at("/shares/get").asDouble(), 0.1, explain.out());
      assertEquals(2, analysis.path("shares").size(), explain.out());
      analysis
          .path("parts")
          .forEach(part -> assertTrue(part.path("measuredMicros").asDouble() > 0, explain.out()));
    }
  }

  private String manifest(String workload) throws IOException {
    String text =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: items}
        spec:
          program: {library: store}
          workload: %s
        """
            .formatted(workload);
    return Files.writeString(Files.createTempFile(sources, "items", ".yaml"), text).toString();
  }
}
