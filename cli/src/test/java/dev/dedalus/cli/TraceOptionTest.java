package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The complete trace of {@code dedalus test}, in its output and in files. */
class TraceOptionTest {
  private static final String RELAY = Golden.FOLDER.resolve("test/relay.ded").toString();
  private static final String CAUSE = "runner[0] takes hop(client, 1, 50)";
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir private Path directory = Path.of("");

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  @Test
  void oneSeedAndJsonHaveTheMiddleOfTheTrace() {
    String excerpt = Outcome.of("test", RELAY, "never_trips").out();
    assertFalse(excerpt.contains(CAUSE));
    assertTrue(excerpt.contains(".. 43 more ..") && excerpt.contains("prints the whole trace"));
    String whole = Outcome.of("test", "--seed", "1", RELAY, "never_trips").out();
    assertTrue(whole.contains(CAUSE) && !whole.contains("more .."), whole);
    assertTrue(Outcome.of("test", "--output", "json", RELAY, "never_trips").out().contains(CAUSE));
  }

  @Test
  void writesTheFirstFailedRunInEachFormat() throws IOException {
    Outcome outcome =
        Outcome.of(
            "test",
            "--seeds=2",
            "-p",
            "hops=2",
            "--trace",
            file("a.txt"),
            "--trace",
            file("a.json"),
            RELAY);
    assertEquals(1, outcome.status());
    assertEquals(Outcome.of("test", "--seeds=2", "-p", "hops=2", RELAY).out(), outcome.out());
    assertTrue(outcome.errors().contains("wrote the trace of never_trips to " + file("a.txt")));
    Golden.check("test/relay-trace.txt", Files.readString(Path.of(file("a.txt"))));
    Golden.check("test/relay-trace.json", Files.readString(Path.of(file("a.json"))));
  }

  @Test
  void writesARunThatPasses() throws IOException {
    assertEquals(
        0, Outcome.of("test", "--seed=7", "--trace", file("a.txt"), RELAY, "answers").status());
    String text = Files.readString(Path.of(file("a.txt")));
    assertTrue(text.startsWith("answers: ok\n") && text.contains("--seed 7 "), text);
    assertTrue(text.contains("+ tripped(50, \"a\")"), text);
  }

  @Test
  void onlyItsOwnerCanReadANewTrace() throws IOException {
    assertEquals(0, Outcome.of("test", "--trace", file("a.txt"), RELAY, "answers").status());
    assertEquals(
        PosixFilePermissions.fromString("rw-------"),
        Files.getPosixFilePermissions(Path.of(file("a.txt"))));
  }

  @Test
  void thePageHasTheDocumentAsDataThatNoTextCanEnd() throws IOException {
    String text = "text=</script><!--<script>%s&amp;";
    Outcome.of(
        "test",
        "--seed=1",
        "-p",
        text,
        "--trace",
        file("a.html"),
        "--trace",
        file("a.json"),
        RELAY);
    String page = Files.readString(Path.of(file("a.html")));
    String opening = "id=\"trace\">";
    int start = page.indexOf(opening) + opening.length();
    JsonNode data = JSON.readTree(page.substring(start, page.indexOf('<', start)));
    assertEquals(JSON.readTree(Path.of(file("a.json")).toFile()), data);
    assertTrue(data.toString().contains("</script><!--<script>%s&amp;"));
  }

  @Test
  void rejectsFilesThatItCannotWriteBeforeAnyTestRuns() throws IOException {
    Files.createDirectory(directory.resolve("d.html"));
    List<List<String>> cases =
        List.of(
            List.of("a.svg", "must end in .html, .json or .txt"),
            List.of("missing/a.html", "does not exist"),
            List.of("d.html", "is a directory"));
    for (List<String> one : cases) {
      Outcome outcome = Outcome.of("test", "--trace", file(one.getFirst()), RELAY);
      assertEquals(2, outcome.status());
      assertEquals("", outcome.out());
      assertTrue(outcome.errors().contains(one.getLast()), outcome.errors());
    }
  }

  @Test
  @Tag("tier-2")
  void followsRowsThroughTheGatesAndPartitionsOfAPlan() throws IOException {
    String steps = "../crds/samples/steps/kv-acceptors-steps.json";
    String manifest =
        Files.readString(Path.of("../crds/samples/kv.yaml"))
            .replace(
                "  goals: {maxPods: 10}",
                "  durability: {mode: Ephemeral}\n  goals: {maxPods: 99}");
    Path kv = Files.writeString(directory.resolve("kv.yaml"), manifest);
    Outcome outcome =
        Outcome.of(
            "test",
            "--seed=1",
            "--steps",
            steps,
            "--trace",
            file("a.json"),
            kv.toString(),
            "replicas_agree");
    assertEquals(0, outcome.status(), outcome.out() + outcome.errors());
    JsonNode trace = JSON.readTree(Path.of(file("a.json")).toFile());
    assertTrue(trace.get("nodes").size() > 7);
    for (JsonNode fact : trace.get("facts")) {
      assertFalse(fact.get("origin").asText().equals("unknown"), fact::toString);
    }
  }
}
