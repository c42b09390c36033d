package dev.dedalus.cli.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Reply;
import dev.dedalus.client.RequestException;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.DoublePredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Waiters, messages, timers and reads from all shards reach their limits, and the service goes on.
 */
@Tag("slow-overload-cases")
class BackgroundOverloadIT {
  /** The field {@code by} spares the planner the simulation of requests with thousands of rows. */
  static final Manifest POST =
      Manifest.inline(
          "post",
          """
          // allow DED-0904: rows are kept
          program post;
          request spread(by: string, count: int in 1..100000, body: string, work: int in -1..100000)
            sharded by by -> done;
          request schedule(by: string, from: int in 0..1000000, due: int) sharded by by -> done;
          request touch(by: string) sharded by by -> done;
          request await(by: string) sharded by by -> done, otherwise none waits;
          request total() from all shards -> counted;
          request keys(below: int) from all shards -> page;
          reply done(); reply none(); reply counted(sum n: int); reply page(| key: int);
          channel note(key: int, body: string, work: int) sharded by key;
          service server {
            table seen(key: int, n: int) key (key) sharded by key;
            table touched(by: string) sharded by by;
            table alarms(by: string, key: int, due: int) key (by, key) fires at due sharded by by;
            note{key, body, work} :~ spread{by: "test", count, body, work}, key in 1..count.
            alarms{by: "test", key, due} :+ schedule{by: "test", from, due}, key in from..from + 4999.
            note{key, body: "", work: 0} :~ fired alarms{key}.
            seen{key, n: n + 1} :+ note{key}, seen{key, n else 0}.
            // allow DED-0917: the rule only burns time
            note{key, body, work} :~ note{key, body, work}, a in 1..work, b in 1..work, a + b < 0.
            reject("invalid", "unwanted") :~ note{work: -1}.
            touched{by} :+ touch{by}.
            done{} :~ spread{}. done{} :~ schedule{}. done{} :~ touch{}. done{} :~ await{by}, touched{by}.
            all(sum(n; key)) :- seen{key, n}.
            counted{n} :~ total{}, all(n else 0).
            page{| key} :~ keys{below}, seen{key}, key < below. page{} :~ keys{}.
          }
          """);

  private static final Request TOUCH = Request.of("touch", "by", "a");

  private static Request spread(int count, int bytes, int work) {
    return Request.of(
            "spread",
            "by",
            "test",
            "count",
            count,
            "body",
            RequestGenerator.text(count, bytes),
            "work",
            work)
        .withTimeout(Duration.ofSeconds(20));
  }

  static int total(Deployment service) {
    return service.askUntilServed(Request.of("total")).field("n").asInt();
  }

  static void awaitTotal(Deployment service, int expected) {
    service.await(expected + " messages", Duration.ofMinutes(3), () -> total(service) >= expected);
    awaitMetric(service, "dedalus_messages_pending", value -> value == 0);
    assertEquals(expected, total(service));
  }

  private static void awaitMetric(Deployment service, String name, DoublePredicate condition) {
    service.await(
        name, Duration.ofMinutes(3), () -> condition.test(service.router().metrics().sum(name)));
  }

  @Test
  void burstsThatOverfillAnOutboxAreDelivered() throws IOException {
    Deployment.test(
        POST.withShards(4),
        service -> {
          service.askUntilServed(TOUCH);
          assertEquals(500, service.ask(spread(65_537, 0, 0)).status());
          int expected = 0;
          for (int[] shape : new int[][] {{10_000, 0}, {10, 900_000}}) {
            Map<String, Integer> outcomes =
                Burst.send(
                    service,
                    Burst.Style.HTTP,
                    16,
                    Duration.ofSeconds(5),
                    _ -> spread(shape[0], shape[1], 0));
            System.err.println(outcomes);
            assertTrue(
                Set.of("200", "429", "504", "507").containsAll(outcomes.keySet()),
                outcomes::toString);
            int accepted = expected + shape[0] * outcomes.getOrDefault("200", 0);
            service.await("the messages", Duration.ofMinutes(3), () -> total(service) >= accepted);
            awaitMetric(service, "dedalus_messages_pending", value -> value == 0);
            expected = total(service);
            assertTrue(
                expected % shape[0] == 0
                    && expected <= accepted + shape[0] * outcomes.getOrDefault("504", 0));
          }
          StoreOverloadIT.requireServedOrBusy(
              Burst.once(
                  service,
                  128,
                  _ -> Request.of("keys", "below", 99_999).withTimeout(Duration.ofMinutes(1))));
          assertEquals(
              10_000,
              service.askUntilServed(Request.of("keys", "below", 99_999)).field("rows").size());
        });
  }

  @Test
  void heavyMessagesFailAloneAndManyDeadLettersStopNothing() throws IOException {
    Deployment.test(
        POST,
        service -> {
          service.askUntilServed(spread(8, 0, 100_000));
          try (Clients others = new Clients(service, 2, _ -> TOUCH, "done")) {
            service.askUntilServed(spread(5_000, 0, 0));
            awaitTotal(service, 5_000);
            awaitMetric(service, "dedalus_dead_letters", value -> value == 8);
            service.askUntilServed(spread(30, 900_000, -1));
            awaitMetric(service, "dedalus_dead_letters", value -> value == 8 + 30);
            service.askUntilServed(spread(10, 900_000, 0));
            awaitTotal(service, 5_010);
            others.await(10);
          }
          assertEquals(8 + 30, service.router().metrics().sum("dedalus_dead_letters"));
          assertEquals(0, service.failedSteps());
        });
  }

  @Test
  void waitersBeyondTheirPoolAreRefusedAndOthersAreServed() throws IOException {
    Deployment.test(
        POST,
        service -> {
          service.askUntilServed(TOUCH);
          try (DedalusClient client =
              DedalusClient.connect(service.address(), ClientOptions.newSession())) {
            List<CompletableFuture<Reply>> waits =
                IntStream.range(0, 1_000)
                    .mapToObj(i ->
                        client.send(
                            "await",
                            Duration.ofMinutes(5),
                            Value.of(RequestGenerator.text(i, 10_000))))
                    .toList();
            assertEquals(
                RefusalReason.BUSY,
                assertInstanceOf(
                        RequestException.class,
                        assertThrows(CompletionException.class, waits.getLast()::join).getCause())
                    .reason());
            service
                .ask(Request.of("touch", "by", RequestGenerator.text(0, 10_000)))
                .require("done");
            assertEquals("done", waits.getFirst().join().relation());
          }
          awaitMetric(service, "dedalus_router_waiters", value -> value == 0);
        });
  }
}
