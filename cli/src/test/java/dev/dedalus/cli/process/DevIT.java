package dev.dedalus.cli.process;

import static dev.dedalus.cli.process.Developed.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.cli.input.InputReader;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.placement.Placement;
import dev.dedalus.router.request.ProgramCatalogue;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
class DevIT {
  @TempDir private Path temporary = Path.of("");

  @Test
  void eachSaveConvertsTheDataOrKeepsThePreviousVersion() throws Exception {
    try (Developed dev = Developed.start(temporary, Developed.PEOPLE);
        DedalusClient client =
            DedalusClient.connect(dev.api().router(), ClientOptions.newSession())) {
      String ada = "{\"email\":\"a\",\"name\":\"Ada\",\"zip\":7}";
      assertEquals(201, dev.api().postOnce("key", "add", ada).statusCode());
      assertContains(
          "has no column `nome`", dev.edit("people{email, name}.", "people{email, nome}."));
      dev.run("call", "people", "append", "a", "!");
      assertEquals("", dev.edit("nome", "name", "concat(name, text)", "concat(text, name)"));
      client.send("append", Value.of("a"), Value.of("?")).join();
      assertEquals(201, dev.api().postOnce("key", "add", ada).statusCode());
      assertContains(
          "people{email: \"a\"} violates `check zip >= 8`", dev.edit("zip >= 0", "zip >= 8"));
      assertContains(
          "add `converts people(", dev.edit("zip: int", "zip: string", "check zip >= 8", ""));
      dev.edit(
          "  table holds",
          "converts people(email: string, name: string, zip: int, writes: int)"
              + " to people{zip: to_string(zip)};\ntable holds",
          "holds",
          "leases");
      dev.command().awaitError("a migration would refuse this change: the rows of db.holds");
      assertEquals(
          "{\"email\":\"a\",\"name\":\"?Ada!\",\"zip\":\"7\",\"writes\":1}",
          dev.run("query", "people", "people", "--output", "json"));
      assertEquals("added", client.send("append", Value.of("a"), Value.of("")).join().relation());
      assertEquals(400, dev.api().post("/v1/requests/add", "application/json", ada).statusCode());
      dev.edit(
          "program people;",
          "program people; test wrong { hold(\"a\", 1); pre() :- hold{}. post() :- unknown{}. }");
      dev.command().awaitLine("tests: 1 passed, 1 failed");
      assertContains("needs 'dedalus run'", InProcess.run(temporary, "compare", "people").errors());
      assertOtherSitesAreRefused(URI.create(dev.page()));
      dev.command().stop();
      assertEquals(0, dev.command().status());
    }
  }

  private static void assertOtherSitesAreRefused(URI page) throws IOException {
    int port = page.getPort();
    String request =
        "POST "
            + page.getPath()
            + "state HTTP/1.1\r\nHost: %s\r\nOrigin: http://%s\r\nConnection: close\r\nContent-Length: 2\r\n\r\n{}";
    assertContains(
        "HTTP/1.1 200", Running.sendBytes(port, request.formatted("localhost:1", "localhost:1")));
    assertContains(
        "HTTP/1.1 403", Running.sendBytes(port, request.formatted("localhost:1", "localhost:2")));
    assertContains(
        "HTTP/1.1 421",
        Running.sendBytes(port, request.formatted("other.example", "other.example")));
  }

  @Test
  void timersMessagesAndWaitersFollowTheClockAndOutlastASave() throws Exception {
    try (Developed dev = Developed.start(temporary, "crds/samples/bank.yaml");
        DedalusClient client =
            DedalusClient.connect(dev.api().router(), ClientOptions.newSession())) {
      dev.edit("t + 1000}", "t + 86400000}");
      dev.run("call", "bank", "open", "1", "Ada");
      var waiter = client.send("changed", Duration.ofMinutes(2), Value.of(1), Value.of(0));
      dev.edit("m + 100}", "m + 50}");
      assertFalse(waiter.isDone());
      dev.ask("clock", "{\"seconds\": 86400}");
      assertEquals(Value.of(50), waiter.join().value("cents"));
      dev.run("call", "bank", "pay", "1", "9", "20");
      assertEquals(
          Value.of(50),
          client
              .send("changed", Duration.ofMinutes(2), Value.of(1), Value.of(30))
              .join()
              .value("cents"));
      assertLinesMatch(
          List.of(
              "credit{account: 1, payer: 9, cents: 20} 2 [8]",
              "credit{account: 9, payer: 1, cents: 20} 0 [9]",
              "pay.* 2 \\[5, 6, 7]",
              "fired gifts.* 3 \\[4]",
              "open.* 2 \\[1, 2, 3]"),
          dev.ask("state", "{}")
              .path("recent")
              .valueStream()
              .map(entry ->
                  entry.path("title").asText()
                      + " "
                      + entry.path("changes").size()
                      + " "
                      + entry
                          .path("rules")
                          .valueStream()
                          .map(rule -> rule.asText().replaceFirst(":.*", ""))
                          .toList())
              .filter(line -> !line.startsWith("changed"))
              .toList());
    }
  }

  @Test
  void anotherProtocolStartsOnceItIsValidAndRestartsEmpty() throws Exception {
    Path included =
        Files.writeString(
            Files.createDirectory(temporary.resolve("parts")).resolve("store.ded"),
            "table seen(n: itn);");
    Path file =
        Files.writeString(
            temporary.resolve("relay.ded"),
"""
program relay;
request put(id: int, n: int) -> done;
reply done(id: int);
channel copy(c: client, id: int, n: int);
component front { copy@b(c, id, n) :~ put(c, id, n), back(b). }
component back[2] { include "parts/store.ded" as s; s::seen(n) :+ copy(_, _, n). done@c(id) :~ copy(c, id, _). }
""");
    try (CliProcess command = CliProcess.start(temporary, "dev", file.toString())) {
      command.awaitError("Nothing is served");
      Files.writeString(included, "table seen(n: int);");
      Developed dev = Developed.of(command, temporary, file);
      dev.run("call", "relay", "put", "5");
      dev.edit("program relay;", "program relay; // a comment");
      assertEquals(
          "node     n\nback[0]  5\nback[1]  5\n(2 rows)", dev.run("query", "relay", "s::seen"));
      assertContains("+ s::seen{node: back[1], n: 5}", dev.ask("state", "{}"));
      dev.edit("back[2]", "back[1]");
      dev.run("call", "relay", "put", "6");
      assertEquals("n\n6\n(1 row)", dev.run("query", "relay", "s::seen"));
    }
  }

  @Tag("slow-docs")
  @ParameterizedTest
  @ValueSource(strings = {"ledger", "users", "store", "tickets"})
  void randomRequestsGetTheRepliesOfRealServers(String sample, @TempDir Path other)
      throws Exception {
    String manifest = "crds/samples/" + sample + ".yaml";
    CheckedProgram program =
        InputReader.read(CliProcess.ROOT.resolve(manifest), Map.of())
            .inputs()
            .orElseThrow()
            .program();
    List<RequestType> types =
        RequestType.of(Placement.asWritten(program), ProgramCatalogue.of(program));
    try (Developed dev = Developed.start(temporary, manifest);
        Running real = Running.start(other, "--base", manifest)) {
      SplittableRandom random = new SplittableRandom(1);
      Set<String> distinct = new HashSet<>();
      for (int i = 0; i < 1_000; i++) {
        RequestType type = types.get(random.nextInt(types.size()));
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        type.form()
            .fields()
            .forEach(field ->
                body.set(
                    field.name(),
                    JsonValues.write(
                        field.name().contains("ttl")
                            ? Value.of(0)
                            : draw(type.details().type(field), random),
                        type.details().type(field))));
        String expected = reply(real, i, type, body);
        assertEquals(expected, reply(dev.api(), i, type, body), type.form().name() + body);
        distinct.add(expected);
      }
      assertTrue(distinct.size() > types.size(), distinct::toString);
    }
  }

  /** Times have 13 digits, and revisions 16. */
  private static String reply(Running service, int number, RequestType type, JsonNode body)
      throws Exception {
    var response = service.postOnce("key" + number, type.form().name(), body.toString());
    return response.statusCode() + response.body().replaceAll("\\b(\\d{13}|\\d{16})\\b", "TIME");
  }

  private static Value draw(DeclaredType type, SplittableRandom random) {
    if (type.kind() != DeclaredType.Kind.BASIC) {
      return type.normalized(
          type.join(
              IntStream.range(0, type.isCollection() ? random.nextInt(3) : type.parts().size())
                  .mapToObj(i -> draw(type.part(i), random))
                  .toList()));
    }
    String text = List.of("a", "A", "b", "ab", "").get(random.nextInt(5));
    return switch ((Type.Basic) type.stored()) {
      case INT ->
          Value.of(
              List.of(0L, 1L, 1L, 2L, 2L, 3L, 50L, -1L, Long.MAX_VALUE).get(random.nextInt(9)));
      case BOOL -> Value.of(random.nextBoolean());
      case BYTES -> Value.bytes(text);
      default -> Value.of(text);
    };
  }
}
