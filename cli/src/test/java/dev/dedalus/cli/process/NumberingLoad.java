package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Outcome;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.Reply;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/** Clients of numbering.ded, which remember the numbers that their events were given. */
final class NumberingLoad implements AutoCloseable {
  static final int KEYS = 64;
  private static final int THREADS = 8;

  private final DedalusClient client;
  private final Map<Long, Long> keyByNumber = new ConcurrentHashMap<>();
  private final Queue<String> violations = new ConcurrentLinkedQueue<>();
  private final AtomicLong reads = new AtomicLong();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean isRunning;

  NumberingLoad(Running running) throws IOException {
    client =
        DedalusClient.connect(
            running.router(), ClientOptions.newSession().withTimeout(Duration.ofSeconds(10)));
  }

  /** Numbers one event for a key and the next one. The upstream node answers. */
  CompletableFuture<Long> add(long key) {
    return client
        .send("add", Value.of(key), Value.of(key + 1))
        .thenApply(reply -> {
          long number = integer(reply, "n");
          if (keyByNumber.put(number, key) != null) {
            violations.add("the number " + number + " was given twice");
          }
          return number;
        });
  }

  /** Asks a partition for the last event of a key. */
  CompletableFuture<Long> last(long key) {
    return client.send("get", Value.of(key)).thenApply(reply -> integer(reply, "last"));
  }

  private static long integer(Reply reply, String column) {
    return ((Value.IntValue) reply.value(column)).value();
  }

  /** Starts threads that each add an event and then read it, until {@link #stop}. */
  void start() {
    isRunning = true;
    for (int i = 0; i < THREADS; i++) {
      SplittableRandom random = new SplittableRandom(i);
      threads.add(
          Thread.ofPlatform()
              .daemon()
              .start(() -> {
                while (isRunning) {
                  addAndRead(random.nextInt(KEYS));
                }
              }));
    }
  }

  private void addAndRead(long key) {
    try {
      long number = add(key).join();
      if (last(key + 1).join() < number) {
        violations.add("a partition lacks the acknowledged event " + number);
      }
      reads.incrementAndGet();
    } catch (CompletionException lost) {
      // A crash loses requests.
    }
  }

  /** Waits until the threads have read more events. */
  void awaitProgress(Running running) {
    long target = reads.get() + 10 * THREADS;
    running.command().await(() -> reads.get() >= target, "further replies");
  }

  void stop() throws InterruptedException {
    isRunning = false;
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /** The acknowledged events so far: the first key of each number. */
  Map<Long, Long> acknowledged() {
    assertEquals(List.of(), List.copyOf(violations));
    return Map.copyOf(keyByNumber);
  }

  /**
   * Requires that stored data has these events, and both rows of each number up to its counter.
   *
   * @param source the name of a running protocol, a data directory or a backup
   */
  static void requireStored(Map<Long, Long> events, Path temporary, String source) {
    Outcome query =
        InProcess.run(
            temporary,
            "query",
            source,
            "all(last, n, key) :- counter(last), events(key, n, _)",
            "--output",
            "csv");
    assertEquals(0, query.status(), query.errors());
    Map<Long, List<Long>> keys = new TreeMap<>();
    long counter = 0;
    for (String line : query.out().lines().skip(1).toList()) {
      long[] row = Arrays.stream(line.split(",", -1)).mapToLong(Long::parseLong).toArray();
      counter = row[0];
      keys.computeIfAbsent(row[1], _ -> new ArrayList<>()).add(row[2]);
    }
    assertEquals(LongStream.rangeClosed(1, counter).boxed().toList(), List.copyOf(keys.keySet()));
    keys.forEach((number, both) -> {
      long key = events.getOrDefault(number, Collections.min(both));
      assertEquals(List.of(key, key + 1), both.stream().sorted().toList(), "event " + number);
    });
    assertTrue(keys.keySet().containsAll(events.keySet()), "an acknowledged event is lost");
  }

  @Override
  public void close() {
    isRunning = false;
    client.close();
  }
}
