package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Outcome;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Reply;
import dev.dedalus.client.RequestException;
import dev.dedalus.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicated services as real processes: large commands, failed requests and backups. */
@Tag("slow-storage")
@Timeout(1_200)
class ReplicatedStorageIT {
  private static final String ROWS = Servers.PROGRAMS + "rows.ded";
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
  private static final int EXPIRING_ROWS = 500_000;

  private static final ClientOptions PATIENT =
      ClientOptions.newSession().withTimeout(Duration.ofMinutes(4));

  /** A range of over a million values fails the step of {@code add} or {@code total}. */
  private static final String HALVES =
      """
      program halves;
      function half(x: int) -> (h: int) pure;
      request halve(id: int, key: string, x: int) sharded by key -> got;
      request put(id: int, key: string, x: int) sharded by key -> got;
      request add(id: int, key: string, n: int) sharded by key -> got;
      request get(id: int, key: string) sharded by key -> got;
      request total(id: int, key: string, n: int) sharded by key -> got;
      reply got(id: int, value: int);
      service server survives 1 {
        // allow DED-0904: the test has few keys
        table data(key: string, value: int) key (key) sharded by key;
        got@c(id, h)       :~ halve(c, id, _, x), half(x, h).
        got@c(id, sum(i))  :~ total(c, id, _, n), i in 0..n.
        result(k, h)       :- put(_, _, k, x), half(x, h).
        result(k, sum(i))  :- add(_, _, k, n), i in 0..n.
        data(k, v)         :+ result(k, v).
        got@c(id, v)       :~ put(c, id, k, _), result(k, v).
        got@c(id, v)       :~ add(c, id, k, _), result(k, v).
        got@c(id, v)       :~ get(c, id, k), data(k, v).
      }
      """;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  /** The rows have one log index, and are together larger than a message. */
  @Test
  void aBlankServerRecoversTheRowsOfOneLargeCommand() throws Exception {
    try (Running running = start("data", ROWS);
        DedalusClient client = DedalusClient.connect(running.router(), PATIENT)) {
      Servers servers = new Servers(running, work.resolve("data"));
      fill(client, 100_000, "x".repeat(200), DAY_MILLIS);
      servers.awaitReady();

      long start = System.nanoTime();
      servers.wipe(List.of("server-0-0"));
      servers.awaitReady();

      System.out.printf("the server was ready after %.1f s%n", (System.nanoTime() - start) / 1e9);
      String compared = servers.requireAgreement();
      assertTrue(compared.contains("server.data: 100000 rows compared"), compared);
      assertEquals(100_000, census(client));
    }
  }

  /**
   * A busy host can cause an election by itself, or delay the servers until the deadline has
   * passed. The test therefore makes several attempts. An expiry that blocks a leader fails all.
   */
  @Test
  void halfAMillionRowsExpireAtOneInstantWithoutAnElection() throws Exception {
    try (Running running = start("data", ROWS);
        DedalusClient client = DedalusClient.connect(running.router(), PATIENT)) {
      Servers servers = new Servers(running, work.resolve("data"));
      boolean isQuiet = false;
      for (int seconds = 30; seconds <= 120 && !isQuiet; seconds *= 2) {
        isQuiet = expiresWithoutAnElection(servers, client, Duration.ofSeconds(seconds));
      }
      assertTrue(isQuiet, "every attempt has had an election");
      var _ = servers.requireAgreement();
    }
  }

  private static boolean expiresWithoutAnElection(
      Servers servers, DedalusClient client, Duration lifetime) throws Exception {
    fill(client, EXPIRING_ROWS, "v", lifetime.toMillis());
    // These are the votes before the last read that has seen the rows.
    long[] votesBefore = {-1};
    servers
        .running()
        .command()
        .await(
            () -> {
              long votes = requestedVotes(servers);
              long rows = census(client);
              if (rows != 0) {
                assertEquals(EXPIRING_ROWS, rows, "a read has seen a part of the rows");
                votesBefore[0] = votes;
              }
              return rows == 0;
            },
            "the deadline");
    servers
        .running()
        .command()
        .await(() -> servers.total("dedalus_rows_carried", "data") == 0, "every server's expiry");
    return requestedVotes(servers) == votesBefore[0];
  }

  private static long requestedVotes(Servers servers) {
    return servers.total("dedalus_messages_sent_total", "raft::request_vote");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void aRequestThatFailsIsAnsweredSoAndHasNoEffect(int shards) throws Exception {
    Value key = Value.of("a");
    String source =
        FunctionJar.example("java")
            .replace("return x % 2", "if (x < 0) throw new IllegalStateException(); return x % 2");
    Path jar = FunctionJar.build(work, source);
    try (Running running = startHalves(jar, shards);
        DedalusClient client = DedalusClient.connect(running.router(), PATIENT)) {
      Servers servers = new Servers(running, work.resolve("data"));
      assertEquals(5, value(client.send("put", key, Value.of(10))));

      CompletableFuture<Reply> throwing = client.send("halve", key, Value.of(-1));
      assertEquals(4, value(client.send("halve", key, Value.of(8))));
      assertFails(throwing);
      assertEquals(0, servers.total("dedalus_step_failures_total"));

      assertFails(client.send("put", key, Value.of(-1)));
      assertEquals(5, value(client.send("get", key)));
      assertFails(client.send("add", key, Value.of(2_000_000)));
      assertEquals(5, value(client.send("get", key)));

      for (int other = 0; other < 20; other++) {
        assertEquals(55, value(client.send("add", Value.of("key" + other), Value.of(10))));
      }
      assertEquals(6, value(client.send("put", key, Value.of(12))));

      assertFails(client.send("total", key, Value.of(2_000_000)));
      // A duplicate of that read can still make a concurrent read fail.
      running
          .command()
          .await(() -> client.send("get", key).handle((got, _) -> got != null).join(), "a reply");
      servers.awaitReady();
      CliProcess compared = CliProcess.runWith(jar, temporary, "compare", "halves");
      assertEquals(0, compared.status(), compared::toString);
      assertFalse(running.command().errors().contains("runs again"), running.command().errors());
    }
  }

  private Running startHalves(Path jar, int shards) throws Exception {
    String steps = shards == 1 ? "[]" : "[{\"rewrite\": \"sharding\", \"shards\": " + shards + "}]";
    CliProcess command =
        CliProcess.startWith(
            jar,
            temporary,
            "run",
            "--output",
            "json",
            "--data",
            work.resolve("data").toString(),
            "--steps",
            Files.writeString(work.resolve("steps.json"), steps).toString(),
            Files.writeString(work.resolve("halves.ded"), HALVES).toString());
    return Running.of(command, temporary);
  }

  /** The server that is down lacks the last command, and is the preferred leader of the copy. */
  @Test
  void aBackupWithAServerDownIsRestored() throws Exception {
    String backup = work.resolve("rows.backup").toString();
    long lastRevision;
    try (Running running = start("data", ROWS);
        DedalusClient client = DedalusClient.connect(running.router(), PATIENT)) {
      fill(client, 500, "old", DAY_MILLIS);
      new Servers(running, work.resolve("data")).awaitReady();
      running.signal("STOP", List.of("server-0-0"));
      fill(client, 1_000, "new", DAY_MILLIS);

      Outcome taken = InProcess.run(temporary, "backup", "rows", "-o", backup);
      assertEquals(0, taken.status(), taken.toString());
      assertTrue(taken.toString().contains("server-0-0"), taken.toString());
      lastRevision = number(client.send("stamp").get(), "number");
    }
    try (Running running = start("copy", "--restore", backup, ROWS);
        DedalusClient client = DedalusClient.connect(running.router(), PATIENT)) {
      Servers servers = new Servers(running, work.resolve("copy"));
      assertEquals(1_000, census(client));
      assertEquals(Value.of("new"), client.send("value", Value.of(1)).get().value("value"));
      assertTrue(number(client.send("stamp").get(), "number") > lastRevision);
      servers.awaitReady();
      String compared = servers.requireAgreement();
      assertTrue(compared.contains("server.data: 1000 rows compared"), compared);
    }
  }

  private Running start(String data, String... arguments) throws Exception {
    return Running.start(
        temporary,
        Stream.concat(
                Stream.of("--base", "--data", work.resolve(data).toString()), Stream.of(arguments))
            .toArray(String[]::new));
  }

  private static void fill(DedalusClient client, int rows, String value, long millis)
      throws Exception {
    Reply reply = client.send("fill", Value.of(rows), Value.of(value), Value.of(millis)).get();
    assertEquals("done", reply.relation());
  }

  private static long census(DedalusClient client) {
    return number(client.send("census").join(), "rows");
  }

  private static long value(CompletableFuture<Reply> reply) {
    return number(reply.join(), "value");
  }

  private static long number(Reply reply, String column) {
    return ((Value.IntValue) reply.value(column)).value();
  }

  private static void assertFails(CompletableFuture<Reply> reply) {
    ExecutionException failure = assertThrows(ExecutionException.class, reply::get);
    assertEquals(
        RefusalReason.FAILED,
        assertInstanceOf(RequestException.class, failure.getCause()).reason());
  }
}
