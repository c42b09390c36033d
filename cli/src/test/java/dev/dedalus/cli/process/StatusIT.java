package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.cli.Outcome;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class StatusIT {
  private static final String SMALL = "crds/samples/voting-small.yaml";
  private static final ObjectMapper MAPPER = new ObjectMapper();

  @TempDir private Path temporary = Path.of("");

  private Outcome status(String... arguments) {
    List<String> all = new ArrayList<>(List.of("status"));
    all.addAll(List.of(arguments));
    return InProcess.run(temporary, all.toArray(String[]::new));
  }

  @Test
  void tableJsonAndPageSayTheSame() throws Exception {
    assertEquals(
        "no protocol is running on this host; start one with: ./dedalus run MANIFEST\n",
        status().out());
    try (Running running = Running.start(temporary, "--ui", "--base", SMALL)) {
      Outcome all = status();
      assertEquals(0, all.status(), all.toString());
      assertTrue(all.out().contains("  voting-small  unoptimized    6/6 "), all.toString());
      Outcome one = status("voting-small");
      assertTrue(one.out().startsWith("voting-small, unoptimized: 6/6 processes ready\n"));

      JsonNode json = MAPPER.readTree(status("voting-small", "--output", "json").out());
      JsonNode page = MAPPER.readTree(get(running.description().path("ui").asText()));
      assertEquals("leader-0-0", json.at("/parts/0/processes/0/name").asText());
      assertEquals(
          json.at("/parts/0/processes/0/started"), page.at("/parts/0/processes/0/started"));
      assertEquals(json.path("plan"), page.path("plan"));

      try (CliProcess watching = CliProcess.start(temporary, "status", "--watch")) {
        watching.await(() -> watching.out().split("unoptimized", -1).length > 2, "two tables");
        watching.stop();
        assertEquals(0, watching.status(), watching.toString());
      }
    }
  }

  private static String get(String page) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest request = HttpRequest.newBuilder(URI.create(page + "picture.json")).build();
      return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
  }
}
