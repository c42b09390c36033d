package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code dedalus run} retains without any option. */
@Timeout(600)
class DefaultDataIT {
  private static final String PROGRAM =
      """
      program names;
      request claim(id: int, name: string) -> fresh, taken;
      reply fresh(id: int);
      reply taken(id: int);
      component registry {
        table held(name: string);
        table notes(n: int) init (1);
        held(name) :+ claim(_, _, name).
        fresh@c(id) :~ claim(c, id, name), !held(name), notes(_).
        taken@c(id) :~ claim(c, id, name), held(name).
      }
      """;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void aProgramResumesUnlessItIsResetOrTemporary() throws Exception {
    String file = Files.writeString(work.resolve("names.ded"), PROGRAM).toString();
    String link = Files.createSymbolicLink(work.resolve("link.ded"), Path.of(file)).toString();
    try (Running first = start(file)) {
      Path data = Path.of(first.description().path("data").asText());
      assertEquals(temporary.resolve(CliProcess.STATE).resolve("dedalus"), data.getParent());
      assertTrue(first.call("names", "claim", "blue").out().startsWith("fresh"));
      CliProcess second = CliProcess.run(temporary, "run", "--reset", file);
      assertTrue(second.errors().contains("already runs"), second::toString);
      stop(first);
    }
    assertEquals("fresh", claim("--temporary", file));
    assertEquals("taken", claim(link));

    Files.writeString(Path.of(file), PROGRAM.replace("held", "owned"));
    CliProcess refused = CliProcess.run(temporary, "run", file);
    assertEquals(1, refused.status(), refused::toString);
    assertTrue(refused.errors().contains("--reset to delete the data"), refused::toString);
    assertEquals("fresh", claim("--reset", file));
  }

  @Test
  @Tag("slow-docs")
  void theCommandsOfTheReadmeAnswerTakenAfterARestart() throws Exception {
    for (String customer : List.of("ada", "bob")) {
      try (Running running = start("crds/samples/tickets.yaml")) {
        String reply = running.call("tickets", "hold", "seat=A1", "customer=" + customer).out();
        assertEquals(customer.equals("bob"), reply.startsWith("taken"), reply);
        stop(running);
      }
    }
  }

  @Test
  @Tag("slow-storage")
  void aDiscardInTheManifestHoldsForOneMigration() throws Exception {
    try (Running running = start(manifest("(n: int) init (1)"))) {
      CliProcess first = CliProcess.run(temporary, "apply", manifest("(n: string) init (\"a\")"));
      assertEquals(0, first.status(), first::toString);
      CliProcess second = CliProcess.run(temporary, "apply", manifest("(n: bool) init (true)"));
      assertEquals(1, second.status(), second::toString);
      assertTrue(second.errors().contains("has used registry.notes"), second::toString);
      stop(running);
    }
    String third = manifest("(n: bool) init (true)");
    CliProcess offline = CliProcess.run(temporary, "run", third);
    assertTrue(offline.errors().contains("has used registry.notes"), offline::toString);
    try (Running running = start("--discard", "registry.notes", third)) {
      assertFalse(running.call("names", "claim", "blue").out().isEmpty());
    }
  }

  @Test
  @Tag("slow-storage")
  void otherRulesForReplicasWithoutALogPositionNeedConsent() throws Exception {
    String replicated =
        PROGRAM
            .replace("registry {", "registry[2] {")
            .replace(" -> fresh", " to all registry -> fresh");
    Path file = Files.writeString(work.resolve("names.ded"), replicated);
    assertEquals("fresh", claim("--base", file.toString()));

    Files.writeString(
        file, replicated.replace(":+ claim(_, _, name)", ":+ claim(_, _, name), name != \"\""));
    CliProcess refused = CliProcess.run(temporary, "run", "--base", file.toString());
    assertEquals(1, refused.status(), refused::toString);
    assertTrue(refused.errors().contains("add --accept-rule-change"), refused::toString);
    assertEquals("taken", claim("--base", "--accept-rule-change", file.toString()));
  }

  private String manifest(String notes) throws IOException {
    String text =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: names}
        spec:
          goals: {maxPods: 2}
          plan: {discard: [registry.notes]}
          program:
            inline: |
        """
            + PROGRAM.replace("(n: int) init (1)", notes).indent(6);
    return Files.writeString(work.resolve("names.yaml"), text).toString();
  }

  /** Returns the name of the reply in a new run. */
  private String claim(String... arguments) throws Exception {
    try (Running running = start(arguments)) {
      String reply = running.call("names", "claim", "blue").out();
      stop(running);
      return reply.split("\\W", -1)[0];
    }
  }

  private Running start(String... arguments) throws IOException {
    String[] all =
        Stream.concat(Stream.of("run", "--output", "json"), Stream.of(arguments))
            .toArray(String[]::new);
    return Running.of(CliProcess.start(temporary, all), temporary);
  }

  private static void stop(Running running) throws Exception {
    running.command().stop();
    assertEquals(0, running.command().status(), running.command()::toString);
  }
}
