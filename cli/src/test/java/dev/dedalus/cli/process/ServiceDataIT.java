package dev.dedalus.cli.process;

import static dev.dedalus.cli.process.Developed.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.cli.Outcome;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Rows, messages and replies of a service are not lost silently, with real processes. */
@Timeout(600)
@Tag("slow-storage")
class ServiceDataIT {
  private static final String CLUB =
      """
      program club;
      request join(count: int in 1..50) -> done;
      request take() -> task, otherwise idle waits;
      reply done(); reply idle(); reply task(member: int);
      service desk survives 0 {
        table members(member: int) key (member);
        members{member} :+ join{count}, member in 1..count.
        done{} :~ join{}.
        next(min(member)) :- take{}, members{member}.
        delete members{member} :+ next(member).
        task{member} :~ next(member).
      }
      """;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  private String manifest(String program, int routers) throws IOException {
    return Files.writeString(
            Files.createTempFile(work, "club", ".yaml"),
            """
            apiVersion: dedalus.dev/v1alpha1
            kind: DedalusProtocol
            metadata: {name: club}
            spec:
              goals: {maxPods: %d}
              access: {routers: {min: %d, max: %d}}
              program:
                inline: |
            """
                    .formatted(routers + 1, routers, routers)
                + program.indent(6))
        .toString();
  }

  @Test
  void aNewTimerDeletesRowsOnlyIfThatIsAccepted() throws Exception {
    String next =
        manifest(
            CLUB.replace(
                "int) key (member);",
                "int, remind: int = 0) key (member) fires at remind;"
                    + " update members{member, remind: 2 * remind} :+ fired members{member, remind}, remind > 0."),
            1);
    String data = work + "/data";
    String backup = work + "/backup";
    try (Running running = Running.start(temporary, "--data", data, "--base", manifest(CLUB, 1))) {
      assertEquals(0, running.call("club", "join", "50").status());
      assertRefused("apply", "--base", next);
      assertEquals(0, InProcess.run(temporary, "backup", "club", "-o", backup).status());
    }
    assertRefused("run", "--data", data, "--base", next);
    assertRefused("run", "--data", work + "/copy", "--restore", backup, "--base", next);
    assertContains("(50 rows)", InProcess.run(temporary, "query", data, "members").out());
    try (Running running =
        Running.start(
            temporary,
            "--data",
            work + "/copy",
            "--restore",
            backup,
            "--discard",
            "desk.members.remind",
            "--base",
            next)) {
      running
          .command()
          .await(
              () -> InProcess.run(temporary, "query", "club", "members").out().contains("(0 rows)"),
              "the timers");
    }
  }

  private void assertRefused(String... arguments) {
    var outcome = InProcess.run(temporary, arguments);
    assertEquals(1, outcome.status(), outcome::toString);
    assertContains(": 50 stored rows of desk.members", outcome.errors());
  }

  @Test
  void aRepeatedWaitGetsItsReplyBehindOtherWaitersAtAnyRouter() throws Exception {
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    try (Running running = Running.start(temporary, "--base", manifest(CLUB, 2))) {
      assertEquals(0, running.call("club", "take").status());
      List<CompletableFuture<HttpResponse<String>>> replies = new ArrayList<>();
      // Whichever router's first waiter gets the task, both routers have a repetition further back.
      List<String> keys = List.of("a", "b", "c", "d", "a", "a", "b", "b");
      for (int i = 0; i < keys.size(); i++) {
        URI uri =
            URI.create(
                running.description().at("/urls/" + i % 2).asText()
                    + "/v1/requests/take?wait=300s");
        replies.add(
            http.sendAsync(
                HttpRequest.newBuilder(uri)
                    .header("Content-Type", "application/json")
                    .header("Idempotency-Key", keys.get(i))
                    .POST(HttpRequest.BodyPublishers.ofString("{}"))
                    .build(),
                HttpResponse.BodyHandlers.ofString()));
        int earlier = i / 2;
        do {
          assertEquals(0, running.call("club", "take").status());
        } while (running.metric("router-" + i % 2, "dedalus_router_waiters") <= earlier);
      }
      assertEquals(0, running.call("club", "join", "1").status());
      running
          .command()
          .await(
              () -> replies.stream().filter(CompletableFuture::isDone).count() == 3,
              "the three waits of one key");
      replies.stream()
          .filter(CompletableFuture::isDone)
          .forEach(reply -> assertContains("task", reply.join().body()));
    } finally {
      http.shutdownNow();
    }
  }

  @Test
  void anExportReportsAMessageThatIsAlwaysPending() throws Exception {
    String loop =
        """
        program club;
        request go(k: int) sharded by k -> done;
        reply done();
        channel ball(k: int) sharded by k;
        service desk survives 0 {
          table seen(k: int) sharded by k;
          ball{k} :~ go{k}. done{} :~ go{}.
          ball{k} :~ ball{k}. seen{k} :+ ball{k}.
        }
        """;
    String steps =
        Files.writeString(
                work.resolve("steps.json"), "[{\"rewrite\": \"sharding\", \"shards\": 4}]")
            .toString();
    try (Running running =
        Running.start(temporary, "--data", work + "/data", "--steps", steps, manifest(loop, 1))) {
      assertEquals(0, running.call("club", "go", "7").status());
    }
    Outcome refused = InProcess.run(temporary, "query", work + "/data", "seen");
    assertEquals(List.of(3, ""), List.of(refused.status(), refused.out()), refused::toString);
    assertContains("pending messages (ball: ", refused.errors());
  }
}
