package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.Reply;
import dev.dedalus.load.Load;
import dev.dedalus.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cost of idle workers of {@code queue}, and of waking one. */
class WaitingBenchmark {
  private static final Duration WAIT = Duration.ofMinutes(5);
  private static final int ROUNDS = 5;
  private static final int SAMPLES = 300;

  /** Longer than a router's subscription outlasts its waiters. */
  private static final Duration LAPSE = Duration.ofSeconds(9);

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path data = Path.of("");

  @Test
  void idleWaitersAreNearlyFreeAndOneIsWokenQuickly() throws Exception {
    try (Running running =
            Running.start(
                temporary, "--data", data.toString(), "--base", "crds/samples/queue.yaml");
        DedalusClient client = connect(running)) {
      Servers servers = new Servers(running, data);
      cycle(client, 150_000);
      double[] ratios = new double[ROUNDS];
      long idleEntries = Long.MAX_VALUE;
      for (int round = 0; round < ROUNDS; round++) {
        LockSupport.parkNanos(LAPSE.toNanos());
        double alone = cpuSeconds(running, client);
        try (DedalusClient workers = connect(running)) {
          park(workers, 5_000, i -> "idle" + i);
          long position = position(servers);
          LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
          // The leader also appends an entry every minute.
          idleEntries = Math.min(idleEntries, position(servers) - position);
          ratios[round] = cpuSeconds(running, client) / alone;
        }
      }
      System.err.printf(
          "5,000 idle waiters: %d log entries; CPU time of other requests %s%n",
          idleEntries, Arrays.toString(ratios));
      wake(servers, client);
      assertEquals(0, idleEntries);
      assertTrue(median(ratios) < 1.1);
    }
  }

  private static void wake(Servers servers, DedalusClient client) {
    List<CompletableFuture<Reply>> workers = park(client, 1_000 + SAMPLES, _ -> "jobs");
    double[] writes = new double[SAMPLES];
    double[] wakes = new double[SAMPLES];
    long position = position(servers);
    for (int i = 0; i < SAMPLES; i++) {
      writes[i] = millis(() -> push(client, "other"));
      CompletableFuture<Reply> oldest = workers.get(i);
      wakes[i] = millis(() -> push(client, "jobs").thenCompose(_ -> oldest));
    }
    long entries = position(servers) - position - SAMPLES;
    System.err.printf(
        "%d pushes: %d log entries; write %.2f ms, wake-up %.2f ms%n",
        SAMPLES, entries, median(writes), median(wakes));
    assertTrue(entries <= 3 * SAMPLES + 1);
    assertTrue(median(wakes) <= 3 * median(writes));
  }

  private static double millis(Supplier<CompletableFuture<Reply>> request) {
    LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    long start = System.nanoTime();
    request.get().join();
    return (System.nanoTime() - start) / 1e6;
  }

  private static List<CompletableFuture<Reply>> park(
      DedalusClient client, int count, IntFunction<String> queue) {
    List<CompletableFuture<Reply>> workers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      workers.add(client.send("take", WAIT, Value.of(queue.apply(i)), Value.of(900_000)));
      if (i % 500 == 0) {
        push(client, "other").join();
      }
    }
    LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
    assertTrue(workers.stream().noneMatch(Future::isDone));
    return workers;
  }

  private static double cpuSeconds(Running running, DedalusClient client) {
    LongSupplier nanos =
        () ->
            running.command().children().stream()
                .mapToLong(child -> child.info().totalCpuDuration().orElseThrow().toNanos())
                .sum();
    long before = nanos.getAsLong();
    cycle(client, 20_000);
    return (nanos.getAsLong() - before) / 1e9;
  }

  private static void cycle(DedalusClient client, int jobs) {
    Load.complete(
        256,
        jobs,
        (number, _) -> {
          Value queue = Value.of("busy" + number);
          push(client, "busy" + number).join();
          Reply job = client.send("take", queue, Value.of(60_000)).join();
          client.send("ack", queue, job.value("job"), job.value("receipt")).join();
        });
  }

  private static CompletableFuture<Reply> push(DedalusClient client, String queue) {
    return client.send("push", Value.of(queue), Value.of("x"), Value.of(0), Value.of(1));
  }

  private static DedalusClient connect(Running running) {
    return DedalusClient.connect(
        running.router(), ClientOptions.newSession().withOutstandingMax(10_000));
  }

  private static long position(Servers servers) {
    String compared =
        InProcess.run(servers.running().temporary(), "compare", "queue", "--output", "json").out();
    Matcher position = Pattern.compile("position\"[ :]+([0-9]+)").matcher(compared);
    assertTrue(position.find(), compared);
    return Long.parseLong(position.group(1));
  }

  private static double median(double[] values) {
    return DoubleStream.of(values).sorted().toArray()[values.length / 2];
  }
}
