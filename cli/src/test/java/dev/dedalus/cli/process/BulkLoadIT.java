package dev.dedalus.cli.process;

import static dev.dedalus.cli.process.Developed.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.cli.Golden;
import dev.dedalus.cli.Outcome;
import dev.dedalus.cli.bulk.BulkOptions;
import dev.dedalus.cli.bulk.Destination;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.client.ClientSecurity;
import dev.dedalus.value.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * {@code dedalus call --from}, against the router and the expansion that {@code dedalus dev} runs.
 */
@Timeout(300)
class BulkLoadIT {
  @TempDir private Path temporary = Path.of("");

  @Test
  void rowsArriveOnceAndInTheOrderOfTheirKeys() throws Exception {
    try (Developed dev = Developed.start(temporary, Developed.PEOPLE)) {
      rejectsByLine(dev);
      resumes(dev);
      asksAboutOldRows(dev);
      continuesAfterItsAnswersWereFreed(dev);
      exportsWhatItCanLoad(dev);
      asksAboutAProgressFileOfVersion1(dev);
      refusesTheProgressOfOtherData(dev);
    }
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(temporary.resolve(name), text).toString();
  }

  private void rejectsByLine(Developed dev) throws IOException {
    String file =
        file("first.csv", "email,name,zip\nwrong,,x\nwrong,,-1\n" + rows(50, i -> i + ",,1"));
    Outcome first = dev.api().call(dev.url(), "add", "--from", file);
    assertEquals(1, first.status());
    assertEquals("52 of 52 rows: 50 added, 2 rejected\n", first.out());
    assertContains(file + ":2: invalid: zip", first.errors());
    assertContains(file + ":3: constraint: ", first.errors());
    assertContains("nothing is left to send", dev.api().call(dev.url(), "add", "--from", file));
    assertContains("has sent rows of", dev.api().call("people", "add", "--from", file));
    assertContains(
        "have changed",
        dev.api().call(dev.url(), "add", "--from", file("first.csv", "email,name,zip\n0,,1")));
    assertEquals("writes\n1\n(1 row)", dev.run("query", "people", "people{writes}"));
    Outcome missing =
        dev.api()
            .call(
                "people",
                "append",
                "--output",
                "json",
                "--from",
                file("missing.jsonl", "\n{\"email\": \"x\", \"text\": \"\"}"));
    assertEquals(1, missing.status());
    assertEquals("{\"line\":2,\"reply\":\"unknown\",\"fields\":{\"id\":1}}\n", missing.out());
  }

  private void resumes(Developed dev) throws IOException {
    String file =
        file("second.csv", "email,text\n" + rows(2_500, i -> i % 50 + ",<" + i / 50 + ">"));
    for (int replies : List.of(1, 700, 1_100)) {
      crash(dev, file, replies, Duration.ZERO);
    }
    assertEquals(
        "2500 of 2500 rows: 2500 added, 0 rejected",
        dev.run("call", "people", "append", "--from", file));
    assertEquals(
        "{\"name\":\"" + rows(50, i -> "<" + i + ">").replace("\n", "") + "\"}",
        dev.run("query", "people", "people{name}", "--output", "json"));
    assertEquals(100, dev.ask("state", "{}").path("recent").size());
  }

  private void asksAboutOldRows(Developed dev) throws IOException {
    dev.run("call", "people", "add", "old", "", "1");
    String file = file("third.csv", "email,text\n" + rows(4, i -> "old," + i));
    crash(dev, file, 2, Duration.ofMinutes(9));
    Outcome refused = dev.api().call("people", "append", "--from", file);
    assertEquals(3, refused.status());
    assertContains("unknown whether they took effect: 3. ", refused.errors());
    assertContains(
        file + ":3: skipped",
        dev.api().call("people", "append", "--from", file, "--uncertain", "skip"));
    assertContains("\"0123\"", dev.run("query", "people", "people{email: \"old\", name}"));
  }

  private void continuesAfterItsAnswersWereFreed(Developed dev) throws Exception {
    dev.run("call", "people", "add", "freed", "", "1");
    String file = file("fourth.csv", "email,text\n" + rows(5, i -> "freed," + i));
    crash(dev, file, 2, Duration.ZERO);
    String slots = Files.readString(Path.of(file + ".progress"), StandardCharsets.ISO_8859_1);
    JsonNode identity =
        new ObjectMapper().readTree(slots.substring(slots.indexOf('{'))).path("identity");
    String session =
        "%016x%016x"
            .formatted(identity.path("sessionHigh").asLong(), identity.path("sessionLow").asLong());
    // This low also passes two rows that were never sent.
    dev.api().post("/v1/release", "application/json", "{\"" + session + "\": 5}");
    String retry =
        "{\"request\": \"append\", \"fields\": {\"email\": \"freed\", \"text\": \"1\"}, \"id\": 2}";
    String response;
    do {
      response = dev.api().post("/v1/batch?low=2&session=" + session, "text/plain", retry).body();
    } while (response.contains("\"reply\""));
    assertContains("answer-freed", response);

    Outcome stopped = dev.api().call("people", "append", "--from", file);
    assertEquals(3, stopped.status());
    assertContains("has freed the answers", stopped.errors());
    assertContains("unknown whether they took effect: 3. ", stopped.errors());
    assertContains(
        file + ":3: skipped",
        dev.api().call("people", "append", "--from", file, "--uncertain", "skip"));
    assertContains("\"01234\"", dev.run("query", "people", "people{email: \"freed\", name}"));
  }

  private void exportsWhatItCanLoad(Developed dev) throws IOException {
    List<String> names = List.of("=1+1", "'=1", "+49", " @x", "a;=1", "\"\r\n,", "\33[2J\u009b");
    names.forEach(
        name -> dev.run("call", "people", "add", "n" + names.indexOf(name), "name=" + name, "2"));
    String query = "people{email, name, zip}, zip == 2";
    String json = dev.run("query", "people", query, "--output", "json");
    String csv = dev.run("query", "people", query, "--output", "csv");
    assertContains("\"'=1+1\",2", csv);
    assertContains("\"a;'=1\",2", csv);
    assertContains("\\u009b", dev.run("query", "people", query));
    dev.ask("clear", "{}");
    assertEquals("", dev.run("query", "people", query, "--output", "json"));
    dev.run("call", "people", "add", "--from", file("export.csv", csv));
    assertEquals(json, dev.run("query", "people", query, "--output", "json"));
  }

  private void asksAboutAProgressFileOfVersion1(Developed dev) throws IOException {
    String file = file("old.csv", "email,name,zip\na,b,1");
    Files.copy(Golden.FOLDER.resolve("bulk/version-1.progress"), Path.of(file + ".progress"));
    assertContains(
        "add --assume-same-data", dev.api().call("people", "add", "--from", file).errors());
    // The next check compares the protocols' names.
    assertContains(
        "to users", dev.api().call("people", "add", "--from", file, "--assume-same-data").errors());
  }

  private void refusesTheProgressOfOtherData(Developed dev) throws IOException {
    String file = file("rehearsal.csv", "email, name, zip\na, b, 1");
    assertContains("--trim removes them", dev.api().call("people", "add", "--from", file).errors());
    String sum = "n(sum(zip; name)) :- people{name, zip}";
    Outcome doubtful = InProcess.run(temporary, "query", "people", sum);
    assertEquals("", doubtful.out());
    assertContains("add --allow-incomplete", doubtful.errors());
    assertContains(
        "warning: `sum(zip; name)`",
        InProcess.run(temporary, "query", "people", sum, "--allow-incomplete").errors());
    dev.ask("clear", "{}");
    Outcome refused = dev.api().call("people", "add", "--from", file);
    assertEquals(1, refused.status());
    assertContains("to another deployment", refused.errors());
  }

  private static String rows(int count, IntFunction<String> row) {
    return IntStream.range(0, count).mapToObj(row).collect(Collectors.joining("\n"));
  }

  /**
   * Runs a command, some time ago, that dies when it prints a reply which it has not recorded yet.
   */
  private static void crash(Developed dev, String file, int replies, Duration ago) {
    PrintStream dying =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8) {
          private int left = replies;

          @Override
          public void print(String line) {
            if (--left == 0) {
              throw new CancellationException();
            }
          }
        };
    Destination destination =
        new Destination(
            "people", dev.api()::router, ClientSecurity.NONE, Sha256.hex("", Long.BYTES));
    assertThrows(
        CancellationException.class,
        () ->
            CommandLine.populateCommand(new BulkOptions(), "--from", file)
                .run(
                    new BulkOptions.Invocation(
                        destination,
                        "append",
                        Duration.ofSeconds(10),
                        OutputFormat.json,
                        new Terminal(dying, System.err, false, "dedalus"),
                        InstantSource.offset(InstantSource.system(), ago.negated()),
                        () -> false)));
  }
}
