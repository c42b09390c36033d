package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.Readiness;
import dev.dedalus.cli.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The status and the repairs of a service that a log entry blocks, with real processes. Version
 * 0.6.0 wrote the plans {@code NAME-revision-4.json}, from the same rules in a removed form.
 */
@Timeout(600)
@Tag("slow-overload-cases")
class BlockedServiceIT {
  private static final Path PROGRAMS =
      CliProcess.ROOT.resolve("cli/src/test/resources/dev/dedalus/cli/process");
  private static final int FATAL = 1_234_568;
  private static final String DECLARATION = "function half(x: int) -> (y: int) pure;\n";

  private static final String COUNTER =
      """
      program counter;
      function half(x: int) -> (y: int) pure;
      request add(id: int, times: int) -> total;
      reply total(id: int, n: int);
      service server survives 1 {
        table value(n: int) init (0) keep max(n);
        next(n + h)    :- add(_, _, k), value(n), h = half(k).
        value(n)       :+ next(n).
        total@c(id, n) :~ add(c, id, _), next(n).
      }
      """;

  /** The first call with the fatal argument never returns, and later ones throw until a repair. */
  private String function() {
    return """
    package shop;
    import dev.dedalus.value.*;
    import java.io.File;
    import java.util.*;
    public final class Half implements dev.dedalus.function.ProgramFunction {
      public String name() { return "half"; }
      public List<Optional<Type>> arguments() { return List.of(Optional.of(Type.Basic.INT)); }
      public List<Type> results() { return List.of(Type.Basic.INT); }
      public Optional<List<Value>> apply(List<Value> arguments) {
        long x = ((Value.IntValue) arguments.get(0)).value();
        if (x == %d && !new File("%s/repaired").exists()) {
          if (new File("%s/called").mkdir()) {
            new java.util.concurrent.Semaphore(0).acquireUninterruptibly();
          }
          throw new IllegalStateException("too heavy");
        }
        return Optional.of(List.of(Value.of(x / 2)));
      }
    }
    """
        .formatted(FATAL, work, work);
  }

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");
  private Path jar = Path.of("");
  private String name = "blocked";

  @BeforeEach
  void buildFunction() throws IOException {
    jar = FunctionJar.build(work, function());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCorrectedProgramRepairsAViewThatFailsInTheSecondPieceOfAnExpiry(boolean isRevision4)
      throws Exception {
    String program = Files.readString(PROGRAMS.resolve("shows.ded"));
    try (Running running = isRevision4 ? startRevision4("shows") : start(program)) {
      assertContains(ask(running, "open", "\"show\": 0, \"seats\": 10"), "done");
      assertContains(ask(running, "hold", "\"shows\": 5000, \"seats\": 2000000"), "done");
      var _ = await(running, status -> status.cause().isPresent() && status.lossId().isEmpty());
      assertContains(status(), "expiry", "on_sale", "corrected program");

      apply(program.replace("2000000", "1000"));
      assertContains(ask(running, "free", "\"show\": 0"), "yes");
      assertContains(ask(running, "free", "\"show\": 5000"), "yes");
      requireAgreement(running);
    }
  }

  @Test
  void aRestartedServerTriesTheCommandAgain() throws Exception {
    try (Running running = start(COUNTER)) {
      var _ = block(running);
      Files.createFile(work.resolve("repaired"));
      running.signal("KILL", servers(running).names());
      requireTotal(running, 1 + FATAL / 2);
    }
  }

  @Test
  void aCorrectedProgramExecutesTheCommandAlthoughAServerIsEmpty() throws Exception {
    try (Running running = startRevision4("counter")) {
      var _ = block(running);
      apply(COUNTER.replace(DECLARATION, "").replace("half(k)", "k / 2"));
      requireTotal(running, 1 + FATAL / 2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAcceptedLossSkipsTheCommandOnRaft(boolean isRevision4) throws Exception {
    skip(isRevision4 ? startRevision4("counter") : start(COUNTER));
  }

  @Test
  void anAcceptedLossSkipsTheCommandOnPaxos() throws Exception {
    skip(
        start(
            Files.readString(PROGRAMS.resolve("counter.ded"))
                .replace("type operation", DECLARATION + "type operation")
                .replace("n + k *", "n + half(k) *")));
  }

  private void skip(Running running) throws Exception {
    try (running) {
      Outcome accepted =
          InProcess.run(
              temporary, "log", "accept-loss", work + "/data", "--command", block(running));
      assertEquals(0, accepted.status(), accepted::toString);
      requireTotal(running, 1);
    }
  }

  @Test
  void theManifestRaisesTheBudgetOfARequest() throws Exception {
    String pairs =
        """
        program pairs;
        request add(id: int, times: int in 1..100000) -> total;
        reply total(id: int, n: int);
        service server {
          item(i) :- add(_, _, n), i in 1..n.
          total@c(id, count(a)) :~ add(c, id, _), item(a), item(b), a * b == 12.
        }
        """;
    try (Running running = start(pairs, "  requestBudget: {workMillions: 300}\n")) {
      assertContains(ask(running, "add", "\"times\": 6000"), "\"n\":6}");
      assertEquals(
          500,
          running.status("/v1/requests/add?timeout=60s", "application/json", "{\"times\": 20000}"));
      assertEquals(1, servers(running).total("dedalus_requests_abandoned_total"));
    }
  }

  /** Wipes the only server that may have executed a failing command, and returns the loss ID. */
  private String block(Running running) throws Exception {
    assertContains(ask(running, "add", "\"times\": 2"), "\"n\":1}");
    assertEquals(
        504,
        running.status(
            "/v1/requests/add?timeout=2s", "application/json", "{\"times\": " + FATAL + "}"));
    String stuck = await(running, status -> status.state() == ProgressStatus.State.STUCK).getKey();
    String lossId =
        await(running, status -> status.cause().isPresent() && status.lossId().isPresent())
            .getValue()
            .lossId()
            .orElseThrow();
    assertContains(status(), stuck + " is stuck", "is blocked at log entry", "half", lossId);
    assertFalse(status().contains("too heavy"), "the health port shows an exception's text");
    servers(running).wipe(List.of(stuck));
    running
        .command()
        .await(
            () ->
                Readiness.ask(servers(running).health(stuck))
                    .waitsFor()
                    .orElse("")
                    .contains("recovering"),
            "the empty server");
    return lossId;
  }

  private Map.Entry<String, ProgressStatus> await(
      Running running, Predicate<ProgressStatus> wanted) {
    Servers servers = servers(running);
    SortedMap<String, ProgressStatus> found = new TreeMap<>();
    running
        .command()
        .await(
            () -> {
              for (String name : servers.names()) {
                ProgressStatus.ask(servers.health(name), 5_000)
                    .filter(wanted)
                    .ifPresent(status -> found.put(name, status));
              }
              return !found.isEmpty();
            },
            "a node that reports the problem");
    return Objects.requireNonNull(found.firstEntry());
  }

  private String status() throws Exception {
    CliProcess status = CliProcess.runWith(jar, temporary, "status");
    assertEquals(3, status.status(), status::toString);

    return status.toString();
  }

  private void apply(String program) throws Exception {
    CliProcess applied = CliProcess.runWith(jar, temporary, "apply", "--base", manifest(program));
    assertEquals(0, applied.status(), applied::toString);
  }

  private void requireTotal(Running running, int total) throws Exception {
    servers(running).awaitReady();
    assertContains(ask(running, "add", "\"times\": 0"), "\"n\":" + total + "}");
    requireAgreement(running);
  }

  private void requireAgreement(Running running) throws Exception {
    servers(running).awaitReady();
    CliProcess compared = CliProcess.runWith(jar, temporary, "compare", name);
    assertEquals(0, compared.status(), compared::toString);
  }

  private Running start(String program) throws IOException {
    return start(program, "");
  }

  private Running start(String program, String moreSpec) throws IOException {
    Path manifest =
        Files.writeString(Path.of(manifest(program)), moreSpec, StandardOpenOption.APPEND);
    return run("--base", manifest.toString());
  }

  /** A stored plan runs under the name of its program. */
  private Running startRevision4(String program) throws IOException {
    name = program;
    return run(PROGRAMS.resolve(program + "-revision-4.json").toString());
  }

  private Running run(String... input) throws IOException {
    String[] arguments =
        Stream.concat(
                Stream.of("run", "--output", "json", "--data", work + "/data"), Stream.of(input))
            .toArray(String[]::new);
    return Running.of(CliProcess.startWith(jar, temporary, arguments), temporary);
  }

  private String manifest(String program) throws IOException {
    String manifest =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: %s}
        spec:
          program: {inline: %s}
        """
            .formatted(name, JsonNodeFactory.instance.textNode(program));
    return Files.writeString(work.resolve("blocked.yaml"), manifest).toString();
  }

  private Servers servers(Running running) {
    return new Servers(running, work.resolve("data"));
  }

  private static String ask(Running running, String request, String fields) throws Exception {
    return running
        .post("/v1/requests/" + request + "?timeout=60s", "application/json", "{" + fields + "}")
        .body();
  }

  private static void assertContains(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), () -> part + " is not in: " + text);
    }
  }
}
