package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.cli.input.InputReader;
import dev.dedalus.cli.local.CpuQuotas;
import dev.dedalus.cli.running.ThreadedProtocol;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.RequestException;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.load.Load;
import dev.dedalus.load.Payments;
import dev.dedalus.plan.Plan;
import dev.dedalus.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Payments between random accounts of the sample {@code bank}, with each pod as threads under a CPU
 * quota. Needs root.
 */
class BankBenchmark {
  private static final double CORES = 0.08;
  private static final int ACCOUNTS = 10_000;
  private static final int OUTSTANDING_PER_POD = 150;
  private static final Duration WARM_UP = Duration.ofSeconds(30);
  private static final int SECONDS = 20;

  @TempDir private Path temporary = Path.of("");

  /** Rates per second, and the messages in the outboxes at the end for each payment in flight. */
  private record Rates(double payments, double credits, double backlog) {}

  @Test
  void sixteenPodsExecuteTwoAndAHalfTimesTheCreditsOfFour() throws Exception {
    String sample = Payments.funded(Files.readString(Path.of("../crds/samples/bank.yaml")));
    String atomic =
        sample
            .replaceAll(
                " sharded by account| from all shards|sum |channel credit.*|credit\\{account: pay.*",
                "")
            .replace(":+ credit{account, cents}", ":+ pay{payee: account, cents}");
    Rates four = measure(sample, 4);
    Rates sixteen = measure(sample, 16);
    var _ = measure(atomic, 4);
    System.err.printf("%.2f times the credits%n", sixteen.credits() / four.credits());
    assertTrue(sixteen.credits() >= 2.5 * four.credits());
    // A message waits for the previous delivery, and is then collected, executed and acknowledged.
    assertTrue(Math.max(four.backlog(), sixteen.backlog()) <= 4, "the outboxes grow");
  }

  private Rates measure(String text, int pods) throws Exception {
    ReadResult read =
        InputReader.read(
            Files.writeString(
                temporary.resolve("bank.yaml"),
                text.replace("maxPods: 4}", "maxPods: " + pods + "}")
                    .replace("Binary}", "Binary, requests: [{name: pay, share: 1}]}")),
            Map.of());
    Plan plan =
        PlanningOutcome.search(
                read, read.inputs().orElseThrow(() -> new AssertionError(read.findings())))
            .plan()
            .orElseThrow();
    try (CpuQuotas quotas = CpuQuotas.prepare(CORES);
        ThreadedProtocol bank = ThreadedProtocol.start(plan)) {
      List<DedalusClient> clients =
          bank.target().routers().stream()
              .map(router ->
                  DedalusClient.connect(
                      router,
                      ClientOptions.newSession()
                          .withOutstandingMax(10_000)
                          .withTimeout(Duration.ofMinutes(1))))
              .toList();
      Load.complete(
          200,
          ACCOUNTS,
          (_, account) ->
              clients.getFirst().call("open", Map.of("account", account, "owner", "")).join());
      Load.complete(
          200,
          ACCOUNTS,
          (_, account) ->
              clients
                  .getFirst()
                  .call("changed", Map.of("account", account, "seen", 0), Duration.ofMinutes(1))
                  .join());
      LongAdder payments = new LongAdder();
      quotas.leaveRoomToCompile(bank.tenants());
      try (Load _ =
          new Load(
              OUTSTANDING_PER_POD * pods,
              0,
              (number, random) ->
                  payments.add(pay(clients.get(number % clients.size()), random)))) {
        LockSupport.parkNanos(WARM_UP.toNanos());
        quotas.begin(bank.tenants());
        LockSupport.parkNanos(Duration.ofSeconds(5).toNanos());
        double pending = metric(bank, "dedalus_messages_pending");
        double credits = metric(bank, "dedalus_messages_delivered_total");
        long start = System.nanoTime();
        payments.reset();
        LockSupport.parkNanos(Duration.ofSeconds(SECONDS).toNanos());
        credits = metric(bank, "dedalus_messages_delivered_total") - credits;
        double seconds = (System.nanoTime() - start) / 1e9;
        Rates rates =
            new Rates(
                payments.sum() / seconds,
                credits / seconds,
                metric(bank, "dedalus_messages_pending")
                    / plan.routers()
                    / (OUTSTANDING_PER_POD * pods));
        System.err.printf(
            "%d pods, %d shards, %d routers: %s; outboxes from %.0f to %.0f%n",
            plan.predicted().pods(),
            plan.placement().shards(),
            plan.routers(),
            rates,
            pending / plan.routers(),
            metric(bank, "dedalus_messages_pending") / plan.routers());
        quotas.end();
        return rates;
      } finally {
        clients.forEach(DedalusClient::close);
      }
    }
  }

  /** Returns the number of accepted payments. */
  private static int pay(DedalusClient client, SplittableRandom random) {
    int payer = random.nextInt(ACCOUNTS);
    try {
      assertEquals(
          "accepted",
          client
              .send(
                  "pay",
                  Value.of(payer),
                  Value.of((payer + random.nextInt(1, ACCOUNTS)) % ACCOUNTS),
                  Value.of(1))
              .join()
              .relation());
      return 1;
    } catch (CompletionException refused) {
      assertEquals(
          RefusalReason.BUSY,
          assertInstanceOf(RequestException.class, refused.getCause()).reason());
      LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
      return 0;
    }
  }

  private static double metric(ThreadedProtocol bank, String name) {
    return bank.target().processes().stream()
        .filter(member -> member.name().startsWith("router"))
        .mapToDouble(router -> MetricsText.ask(router.health(), 30_000).sum(name))
        .sum();
  }
}
