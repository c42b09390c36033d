package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.cli.Outcome;
import dev.dedalus.client.Binding;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RequestException;
import dev.dedalus.client.Retries;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code run} and {@code dev} give to a client with the binding, and to one without it. */
@Timeout(300)
class ClosedByDefaultIT {
  private static final String PROGRAM =
      """
      program counter;
      request add(id: int, n: int) -> total;
      reply total(id: int, n: int);
      component server {
        table seen(n: int);
        seen(n) :- add(_, _, n).
        total@c(id, n + 1) :~ add(c, id, n), seen(n).
      }
      """;
  private static final String JSON = "application/json";
  private static final String ADD = "/v1/requests/add";

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void everyPortOfARunNeedsASecretAlsoAfterAMigration() throws Exception {
    Path binding;
    try (Running running = run("--ui")) {
      binding = Path.of(running.description().path("binding").asText());
      assertEquals(
          "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(binding)));
      assertEquals(
          running.description().path("token").asText(), Files.readString(binding.resolve("token")));
      assertClosed(running, running.description().path("ui").asText());
      for (JsonNode member : running.description().path("processes")) {
        String name = member.path("name").asText();
        assertEquals(
            "", Running.sendBytes(member.path("port").asInt(), "secret " + "0".repeat(64) + "\n"));
        assertEquals(1, running.metric(name, "dedalus_connections_refused_total"), name);
      }

      try (DedalusClient client = Binding.read(binding).connect()) {
        assertEquals(Value.of(2), client.send("add", Value.of(1)).join().value("n"));
        Outcome applied =
            InProcess.run(temporary, "apply", write(PROGRAM.replace("n + 1", "n + 2")));
        assertEquals(0, applied.status(), applied + running.command().errors());
        assertEquals(Value.of(3), client.send("add", Value.of(1)).join().value("n"));
      }
      assertEquals(401, running.status(ADD, JSON, "{\"n\": 1}"));
      assertEquals(0, running.call("counter", "add", "1").status());
      running.command().stop();
      assertEquals(0, running.command().status());
    }
    assertFalse(Files.exists(binding));
  }

  @Test
  void theBannersCurlLineAndTheClientsUseTlsBeyondLoopback() throws Exception {
    try (CliProcess command = start("run", "--bind", "0.0.0.0", write(PROGRAM))) {
      String binding = command.awaitLine("Binding for clients: ").split(": ", -1)[1];
      String curl = command.awaitLine("  curl ");
      assertTrue(curl.contains("https://localhost:"), curl);
      assertTrue(shell(work, curl + " -s").contains("\"n\":2"));
      assertEquals(0, InProcess.run(temporary, "call", binding, "add", "1").status());
      String python =
          "import sys, dedalus_client as d;"
              + " print(d.Client.from_binding(sys.argv[1]).call('add', {'n': 4}).fields['n'])";
      assertEquals(
          "5\n",
          shell(
              TestClient.SOURCES.resolve("python"), "python3 -B -c \"" + python + "\" " + binding));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow-clients")
  void callsWaitForTheNewTokenAndCaOfARestart(boolean isKilled) throws Exception {
    String python =
        """
        import sys, dedalus_client
        client = dedalus_client.Client.from_binding(sys.argv[1], timeout=200)
        print("ready", flush=True)
        input()
        print(client.call("add", {"n": 4}).fields["n"])
        """;
    try (Running first = run("--bind", "0.0.0.0")) {
      String directory = first.description().path("binding").asText();
      Binding binding = Binding.read(Path.of(directory));
      Retries retries = new Retries(Duration.ofSeconds(200), Set.of("add"));
      Process caller =
          new ProcessBuilder("python3", "-B", "-c", python, directory)
              .directory(TestClient.SOURCES.resolve("python").toFile())
              .redirectErrorStream(true)
              .start();
      try (DedalusClient client =
          DedalusClient.connect(
              binding.address(), ClientOptions.newSession(), binding.security(), retries)) {
        assertEquals("ready", caller.inputReader().readLine());
        if (!isKilled) {
          first.command().stop();
          assertEquals(0, first.command().status());
        }
        first.command().close();
        caller.getOutputStream().write('\n');
        caller.getOutputStream().flush();
        var reply = client.send("add", Value.of(1));

        try (Running _ = run("--bind", "0.0.0.0", "--port=" + first.clientPort())) {
          assertEquals(Value.of(2), reply.join().value("n"));
          assertEquals(List.of("5"), caller.inputReader().lines().toList());
        }
      } finally {
        caller.destroyForcibly();
      }
    }
  }

  @Test
  @Tag("slow-clients")
  void theGoClientReadsABindingWithTls() throws Exception {
    Files.writeString(
        work.resolve("main.go"),
        """
        package main

        import ("context"; "fmt"; "os"; dedalus "dedalus.dev/client")

        func main() {
          client, err := dedalus.FromBinding(os.Args[1], dedalus.Options{})
          if err != nil { panic(err) }
          reply, err := client.Call(context.Background(), "add", map[string]int{"n": 1})
          fmt.Println(reply.Name, err)
        }
        """);
    try (Running running = run("--bind", "0.0.0.0")) {
      String go = "CGO_ENABLED=0 go run -trimpath " + work.resolve("main.go") + " ";
      assertEquals(
          "total <nil>\n",
          shell(
              TestClient.SOURCES.resolve("go"),
              go + running.description().path("binding").asText()));
    }
  }

  @Test
  void theDevelopmentServerNeedsItsTokenAndItsLink() throws Exception {
    String token = "t".repeat(32);
    Path file = Files.writeString(work.resolve("token"), token + "\r\n");
    Path program = Path.of(write(PROGRAM));
    try (Developed dev =
        Developed.of(
            start("dev", "--token-file", file.toString(), program.toString()),
            temporary,
            program)) {
      assertClosed(dev.api(), dev.page());
      assertEquals(token, Files.readString(temporary.resolve("dedalus/counter-app/token")));
      assertEquals(0, dev.api().call("counter", "add", "1").status());
      assertTrue(
          dev.ask("call", "{\"request\": \"add\", \"fields\": [\"1\"]}")
              .toString()
              .contains("n: 2"));
    }
  }

  @Test
  void contradictingOptionsAndShortTokensAreRefused() throws Exception {
    String token = Files.writeString(work.resolve("token"), "short").toString();
    Outcome weak = InProcess.run(temporary, "run", "--token-file", token, write(PROGRAM));
    assertTrue(weak.toString().contains("must contain a token of 32 to 1024"), weak::toString);
    Outcome both =
        InProcess.run(temporary, "run", "--anonymous", "--token-file", token, write(PROGRAM));
    assertTrue(both.toString().contains("give only one of --anonymous"), both::toString);
  }

  private static void assertClosed(Running running, String page) throws Exception {
    assertTrue(running.post(ADD, JSON, "{\"n\": 1}").body().contains("--anonymous"));
    String get =
        "GET %s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer guess\r\nConnection: close\r\n\r\n";
    for (String path : new String[] {"/openapi.json", "/v1/dead-letters"}) {
      assertTrue(
          Running.sendBytes(running.clientPort(), get.formatted(path)).startsWith("HTTP/1.1 401"));
    }
    assertThrows(
        RequestException.class,
        () -> DedalusClient.connect(running.router(), ClientOptions.newSession()));
    assertTrue(
        Running.sendBytes(URI.create(page).getPort(), get.formatted("/picture.json"))
            .startsWith("HTTP/1.1 403"));
  }

  private Running run(String... options) throws IOException {
    List<String> words = new ArrayList<>(List.of("run", "--output=json", write(PROGRAM)));
    words.addAll(List.of(options));
    return Running.of(start(words.toArray(String[]::new)), temporary);
  }

  private CliProcess start(String... arguments) throws IOException {
    return CliProcess.startClosed(CliProcess.ROOT, temporary, arguments);
  }

  private String write(String program) throws IOException {
    return Files.writeString(work.resolve("counter.ded"), program).toString();
  }

  private static String shell(Path directory, String script) throws Exception {
    Process process =
        new ProcessBuilder("sh", "-c", script)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), script + "\n" + output);
    return output;
  }
}
