package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.NamedReply;
import dev.dedalus.load.Load;
import dev.dedalus.load.Payments;
import dev.dedalus.load.RetryingClient;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The sample {@code bank} delivers each credit once, and its waiters see no error, with real
 * processes.
 */
@Timeout(900)
@Tag("slow-kills")
class BankIT {
  private static final int PAYMENTS_PER_STAGE = 300;
  private static final int WATCHED = 8;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void everyBalanceMatchesAfterFaultsASplitAChangedChannelAndARestore() throws Exception {
    String first =
        Payments.funded(Files.readString(CliProcess.ROOT.resolve("crds/samples/bank.yaml")));
    // The amount of a pending credit changes its sign.
    String second =
        first
            .replace(
                "channel credit(account: int, payer: int, cents: int)",
                "channel credit(memo: string = \"\", account: int, payer: int, debt: int)")
            .replace("payer: account, cents} :~ pay", "payer: account, debt: 0 - cents} :~ pay")
            .replace(
                "m + cents}    :+ credit{account, cents}", "m - debt} :+ credit{account, debt}")
            .replace(
                "cents} :~ credit{account, payer, cents}", "debt} :~ credit{account, payer, debt}")
            .replace(
                "survives 1 {",
                "survives 1 { converts credit(account: int, payer: int, cents: int) to credit{debt: 0 - cents};");
    String split = file("[{\"rewrite\": \"sharding\", \"shards\": 8}]", "steps.json");
    String backup = work + "/bank.backup";
    Payments payments;
    int backedUp;
    try (Running running =
            Running.start(temporary, "--data", work + "/data", "--base", file(first, "1.yaml"));
        RetryingClient http = RetryingClient.local(List.of(running.clientPort()));
        DedalusClient client =
            DedalusClient.connect(
                running.router(), ClientOptions.newSession().withTimeout(Duration.ofMinutes(1)))) {
      Servers servers = new Servers(running, work.resolve("data"));
      payments = new Payments(http);
      try (Load load = new Load(Payments.CLIENTS, 0, payments)) {
        disturb(servers, load);
        apply(running, load, "--steps", split, file(first, "1.yaml"));
        disturb(servers, load);
        backedUp = payments.count();
        assertEquals(0, InProcess.run(temporary, "backup", "bank", "-o", backup).status());
        apply(running, load, "--steps", split, file(second, "2.yaml"));
        assertEquals(
            "has",
            client
                .call(
                    "changed",
                    Map.of("account", WATCHED, "seen", balance(client)),
                    Duration.ofMinutes(1))
                .join()
                .name());
        running.signal("KILL", List.of("ledger-0-0"));
        load.awaitAnswers(PAYMENTS_PER_STAGE);
        System.err.println(load.takeWaits());
      }
      payments.requireAll();
      servers.awaitReady();
      servers.requireAgreement();
    }
    try (Running running =
            Running.start(
                temporary,
                "--data",
                work + "/copy",
                "--restore",
                backup,
                "--steps",
                split,
                file(second, "2.yaml"));
        RetryingClient http = RetryingClient.local(List.of(running.clientPort()))) {
      payments.requireFirst(backedUp, http);
    }
  }

  private static Object balance(DedalusClient client) {
    return Objects.requireNonNull(
        client.call("balance", Map.of("account", WATCHED)).join().fields().get("cents"));
  }

  @Test
  void waitersOutlastAnElectionAndAMigration() throws Exception {
    String manifest = "crds/samples/queue.yaml";
    try (Running running = Running.start(temporary, "--data", work + "/data", "--base", manifest);
        RetryingClient http = RetryingClient.local(List.of(running.clientPort()));
        DedalusClient client = DedalusClient.connect(running.router(), ClientOptions.newSession());
        ExecutorService threads = Executors.newSingleThreadExecutor()) {
      Servers servers = new Servers(running, work.resolve("data"));
      List<CompletableFuture<NamedReply>> workers =
          IntStream.range(0, 200)
              .mapToObj(i ->
                  client.call(
                      "take",
                      Map.of("queue", "q" + i % 20, "timeout", 900_000),
                      Duration.ofMinutes(5)))
              .toList();
      Future<HttpResponse<String>> overHttp =
          threads.submit(() ->
              running.post(
                  "/v1/requests/take?wait=5m",
                  "application/json",
                  "{\"queue\": \"\", \"timeout\": 1}"));
      Load.Batch push =
          (_, i) ->
              http.ask(
                  "push", Map.of("queue", "q" + i % 20, "body", "", "delay", 0, "attempts", 1));
      for (String server : servers.names()) {
        running.signal("KILL", List.of(server));
        Load.complete(4, 40, push);
        servers.awaitReady();
      }
      running
          .command()
          .await(() -> workers.stream().filter(Future::isDone).count() >= 120, "the first jobs");
      CliProcess applied =
          CliProcess.run(
              temporary,
              "apply",
              "--steps",
              file("[{\"rewrite\": \"sharding\", \"shards\": 4}]", "steps.json"),
              manifest);
      assertEquals(0, applied.status(), applied::toString);
      Load.complete(4, 80, push);
      workers.forEach(worker -> assertEquals("taken", worker.join().name()));
      assertTrue(overHttp.get().body().contains("\"reply\":\"empty\""), overHttp.get().body());
    }
  }

  private static void disturb(Servers servers, Load load) throws Exception {
    for (String name : servers.names()) {
      load.awaitAnswers(PAYMENTS_PER_STAGE);
      servers.running().signal("STOP", List.of(name));
      load.awaitAnswers(PAYMENTS_PER_STAGE / 4);
      servers.running().signal("CONT", List.of(name));
      load.awaitAnswers(PAYMENTS_PER_STAGE);
      if (name.equals("ledger-1-0")) {
        servers.wipe(List.of(name));
      } else {
        servers.running().signal("KILL", List.of(name));
      }
      load.awaitAnswers(PAYMENTS_PER_STAGE);
      servers.awaitReady();
    }
  }

  private void apply(Running running, Load load, String... arguments) throws Exception {
    CliProcess applied =
        CliProcess.run(
            temporary,
            Stream.concat(Stream.of("apply"), Stream.of(arguments)).toArray(String[]::new));
    assertEquals(0, applied.status(), applied + running.command().errors());
    load.awaitAnswers(PAYMENTS_PER_STAGE);
  }

  private String file(String text, String name) throws IOException {
    return Files.writeString(work.resolve(name), text).toString();
  }
}
