package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Reply;
import dev.dedalus.client.RequestException;
import dev.dedalus.placement.Shard;
import dev.dedalus.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A partition without any proposer does not affect the other shards. They share its acceptors, its
 * replicas, the router and even the client's session, so every shared limit is in play.
 */
@Tag("slow-kills")
@Timeout(600)
class ShardIsolationIT {
  private static final int SHARDS = 8;
  private static final String STEPS =
      """
      [{"rewrite": "sharding", "shards": 8},
       {"rewrite": "shard-partitioning", "component": "proposer", "partitions": 2}]
      """;
  private static final List<String> STOPPED = List.of("proposer-0-1", "proposer-1-1");
  private static final Duration WARM_UP = Duration.ofSeconds(20);
  private static final Duration BEFORE = Duration.ofSeconds(10);
  private static final Duration OUTAGE = Duration.ofSeconds(30);
  private static final int OUTSTANDING = 100;

  /** The stopped shards get this many requests in each period, whether or not they answer. */
  private static final int OFFERED = 10;

  private static final Duration PERIOD = Duration.ofMillis(10);

  /** More than the windows of the four stopped shards. */
  private static final int BURST = 20_000;

  @TempDir private Path temporary = Path.of("");

  /** Reads and writes of the keys of one partition. */
  private static final class Load {
    private final DedalusClient client;
    private final List<Value> keys;
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicLong replied = new AtomicLong();
    private final AtomicLong busy = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private volatile boolean looping = true;

    Load(DedalusClient client, int partition) {
      this.client = client;
      this.keys =
          IntStream.range(0, 2_000)
              .<Value>mapToObj(number -> Value.of("key" + number))
              .filter(key -> Shard.ofKey(key, SHARDS).partition(2) == partition)
              .toList();
    }

    CompletableFuture<Reply> send() {
      int number = sent.getAndIncrement();
      Value key = keys.get(number / 2 % keys.size());
      CompletableFuture<Reply> reply =
          number % 2 == 0 ? client.send("put", key, key) : client.send("get", key);
      return reply.whenComplete((_, error) -> {
        boolean isBusy =
            error instanceof RequestException refused && refused.reason() == RefusalReason.BUSY;
        (error == null ? replied : isBusy ? busy : failed).incrementAndGet();
      });
    }

    void send(int count) {
      for (int i = 0; i < count; i++) {
        var _ = send();
      }
    }

    /** Keeps one more request in flight. */
    void loop() {
      if (looping) {
        var _ = send().whenComplete((_, _) -> loop());
      }
    }
  }

  @Test
  void otherShardsAreServedWhileEveryProposerOfAPartitionIsStopped(@TempDir Path folder)
      throws Exception {
    String steps = Files.writeString(folder.resolve("steps.json"), STEPS).toString();
    ClientOptions options = ClientOptions.newSession().withOutstandingMax(100_000);
    try (Running running = Running.start(temporary, "--steps", steps, "crds/samples/kv.yaml");
        DedalusClient client = DedalusClient.connect(running.router(), options)) {
      Load healthy = new Load(client, 0);
      Load stopped = new Load(client, 1);
      IntStream.range(0, OUTSTANDING).forEach(_ -> healthy.loop());
      var _ = rate(healthy, stopped, WARM_UP);
      double before = rate(healthy, stopped, BEFORE);

      signal(running, "STOP");
      stopped.send(BURST);
      double during = rate(healthy, stopped, OUTAGE);
      healthy.looping = false;
      signal(running, "CONT");
      System.out.printf(
          "other shards: %.0f replies/s before, %.0f during the outage, ratio %.2f, %d failed;"
              + " stopped shards: %d rejected, %d failed%n",
          before,
          during,
          during / before,
          healthy.failed.get(),
          stopped.busy.get(),
          stopped.failed.get());
      assertEquals(0, healthy.busy.get(), "requests to the other shards that got 429");
      assertTrue(during > 0, "the other shards answered nothing");
      assertTrue(stopped.busy.get() > 0, "the stopped shards never filled their windows");

      for (Value key : stopped.keys.subList(0, 50)) {
        running.command().await(() -> isStored(client, key), "a reply for " + key);
      }
    }
  }

  private static boolean isStored(DedalusClient client, Value key) {
    return client.send("put", key, key).handle((_, error) -> error == null).join();
  }

  /** Offers load to the stopped shards for a time, and returns the others' replies per second. */
  private static double rate(Load healthy, Load stopped, Duration duration) {
    long replied = healthy.replied.get();
    long from = System.nanoTime();
    for (long due = from; due - from < duration.toNanos(); due += PERIOD.toNanos()) {
      LockSupport.parkNanos(due - System.nanoTime());
      stopped.send(OFFERED);
    }
    return (healthy.replied.get() - replied) * 1e9 / (System.nanoTime() - from);
  }

  private static void signal(Running running, String signal) throws Exception {
    for (String name : STOPPED) {
      CliProcess.signal(signal, running.member(name).path("process").asLong());
    }
  }
}
