package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.cli.Outcome;
import dev.dedalus.encoding.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A running service moves from library revision 5 to 6 with its messages, timers and dead letters.
 */
@Tag("slow-storage")
@Timeout(600)
class WorkflowUpdateIT {
  /**
   * A chain of hops never ends, and stops for good if one is lost or repeated. In the stored plan,
   * a hop also has the column {@code spare}.
   */
  private static final String PROGRAM =
      """
      // allow DED-0904: rows are kept
      program chain;
      request start(key: int) sharded by key -> done;
      request open(key: int) sharded by key -> done;
      request alarm(key: int, delay: int) sharded by key -> done;
      request state(key: int) sharded by key -> has;
      reply done();
      reply has(hops: int, rings: int, armed: int);
      channel hop(key: int, n: int) sharded by key;
      service line survives 1 {
        table visits(key: int, n: int) key (key) sharded by key;
        table rung(key: int, n: int) key (key) sharded by key;
        table gates(key: int) sharded by key;
        table alarms(key: int, armed: int, due: int) key (key) fires at due sharded by key;
        converts hop(key: int, n: int, spare: int) to hop{key, n};
        hop{key, n: 1} :~ start{key}.
        visits{key, n} :+ hop{key, n}.
        hop{key, n: n + 1} :~ hop{key, n}, visits{key, n: last else 0}, n == last + 1, key == 1.
        reject("invalid", "repeated") :~ hop{key, n}, visits{key, n: last}, n <= last.
        reject("invalid", "closed") :~ hop{key}, key > 1, !gates{key}.
        reject("invalid", "closed") :~ fired alarms{key}, !gates{key}.
        rung{key, n: n + 1} :+ fired alarms{key}, rung{key, n else 0}.
        alarms{key, armed: 1, due: t + delay} :+ alarm{key, delay}, now(t).
        gates{key} :+ open{key}.
        done{} :~ start{}. done{} :~ open{}. done{} :~ alarm{}.
        has{hops, rings, armed} :~ state{key},
          visits{key, n: hops else 0}, rung{key, n: rings else 0}, alarms{key, armed else 0}.
      }
      """;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  private String manifest(String program) throws IOException {
    Map<String, Object> spec =
        Map.of(
            "program", Map.of("inline", program),
            "goals", Map.of("maxPods", 4));
    Map<String, Object> all =
        Map.of(
            "apiVersion",
            "dedalus.dev/v1alpha1",
            "kind",
            "DedalusProtocol",
            "metadata",
            Map.of("name", "chain"),
            "spec",
            spec);
    return Files.writeString(work.resolve("chain.yaml"), Json.MAPPER.writeValueAsString(all))
        .toString();
  }

  @Test
  void aLiveUpdateThatAlsoConvertsAChannelKeepsThemAll() throws Exception {
    String before = StoredPlans.file("chain-5");
    String after = manifest(PROGRAM);
    try (Running running = Running.start(temporary, "--data", work + "/data", before)) {
      call(running, "start", "1");
      call(running, "start", "2");
      call(running, "alarm", "3", "0");
      call(running, "alarm", "4", "0");
      running.command().await(() -> letters(running).size() == 3, "three dead letters");
      assertEquals(0, state(running, 3, "armed"));
      call(running, "alarm", "4", "31536000000");

      Outcome applied = InProcess.run(temporary, "apply", "--base", after);
      assertEquals(0, applied.status(), applied.errors());

      int hops = state(running, 1, "hops");
      running.command().await(() -> state(running, 1, "hops") > hops + 5, "further hops");
      assertEquals(3, letters(running).size());
      for (int key = 2; key <= 4; key++) {
        call(running, "open", String.valueOf(key));
      }
      for (JsonNode letter : letters(running)) {
        HttpResponse<String> retry =
            running.post(
                "/v1/dead-letters/" + letter.path("id").asText() + "/retry",
                "application/json",
                "");
        boolean hasNewerRow = letter.path("fields").path("key").asInt() == 4;
        assertEquals(hasNewerRow ? 409 : 200, retry.statusCode(), retry::body);
        assertEquals(hasNewerRow, retry.body().contains("a newer row"), retry::body);
      }
      running.command().await(() -> state(running, 3, "rings") == 1, "the restored timer");
      assertEquals(1, state(running, 2, "hops"));
      assertTrue(state(running, 4, "armed") == 1 && state(running, 4, "rings") == 0);
      assertEquals(1, letters(running).size());
    }
  }

  private static void call(Running running, String... words) {
    String[] all = new String[words.length + 1];
    all[0] = "chain";
    System.arraycopy(words, 0, all, 1, words.length);
    Outcome outcome = running.call(all);
    assertEquals(0, outcome.status(), outcome::toString);
  }

  private static int state(Running running, int key, String field) {
    Outcome reply = running.call("chain", "state", String.valueOf(key), "--output", "json");
    try {
      return Json.MAPPER.readTree(reply.out()).required("fields").required(field).asInt();
    } catch (IOException e) {
      throw new UncheckedIOException(reply.toString(), e);
    }
  }

  private static JsonNode letters(Running running) {
    try (InputStream in = URI.create(running.url() + "/v1/dead-letters").toURL().openStream()) {
      return Json.MAPPER.readTree(in).required("letters");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
