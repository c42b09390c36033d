package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.cli.Outcome;
import dev.dedalus.encoding.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** A file that {@code dedalus dev} serves, as a process of its own. */
record Developed(CliProcess command, Path temporary, Path file, String page, String url)
    implements AutoCloseable {
  static final String PEOPLE = "cli/src/test/resources/dev/dedalus/cli/process/people.ded";

  /** Serves a copy of a file of the repository. */
  static Developed start(Path temporary, String source) throws IOException {
    Path file =
        Files.copy(
            CliProcess.ROOT.resolve(source), temporary.resolve(Path.of(source).getFileName()));
    return of(CliProcess.start(temporary, "dev", file.toString()), temporary, file);
  }

  static Developed of(CliProcess command, Path temporary, Path file) {
    return new Developed(
        command,
        temporary,
        file,
        command.awaitLine("Page: ").split(" ", -1)[1],
        command.awaitLine("Client API: ").split(" ", -1)[2]);
  }

  /** Returns its client API. */
  Running api() {
    ObjectNode description = JsonNodeFactory.instance.objectNode();
    description.putArray("urls").add(url);
    return new Running(command, temporary, description);
  }

  /**
   * Replaces pairs of texts and saves the file as editors do. Returns the standard error until it
   * was loaded or refused.
   */
  String edit(String... replacements) throws IOException {
    String text = Files.readString(file);
    for (int i = 0; i < replacements.length; i += 2) {
      assertTrue(text.contains(replacements[i]), replacements[i]);
      text = text.replace(replacements[i], replacements[i + 1]);
    }
    int out = command.out().length();
    int errors = command.errors().length();
    Files.move(
        Files.writeString(temporary.resolve("saving"), text), file, StandardCopyOption.ATOMIC_MOVE);
    command.await(
        () ->
            command.out().substring(out).matches("(?s).*(reloaded in|are unchanged).*")
                || command.errors().substring(errors).contains("keeps serving"),
        "the reload");
    return command.errors().substring(errors);
  }

  /** Runs a command that must succeed, and returns its output. */
  String run(String... arguments) {
    Outcome outcome = InProcess.run(temporary, arguments);
    assertEquals(0, outcome.status(), outcome + "\n" + command);
    return outcome.out().strip();
  }

  /** Sends a request as the page does. */
  JsonNode ask(String path, String json) {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return Json.MAPPER.readTree(
          client
              .send(
                  HttpRequest.newBuilder(URI.create(page + path))
                      .POST(HttpRequest.BodyPublishers.ofString(json))
                      .build(),
                  HttpResponse.BodyHandlers.ofString())
              .body());
    } catch (IOException | InterruptedException failed) {
      throw new AssertionError(failed);
    }
  }

  static void assertContains(String part, Object whole) {
    assertTrue(whole.toString().contains(part), whole::toString);
  }

  @Override
  public void close() {
    command.close();
  }
}
