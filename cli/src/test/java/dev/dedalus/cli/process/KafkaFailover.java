package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.cli.Outcome;
import dev.dedalus.load.KafkaProgram;
import dev.dedalus.load.KafkaRecords;
import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A failover of {@code kafka} under load, after SIGSTOP of one process of its leader. */
enum KafkaFailover {
  /** Stops the leader of the unoptimized program. */
  UNSPLIT("[]", "broker-0-0"),

  /** Stops one of the leader's two partitions, and not the coordinator that sends heartbeats. */
  JOINT(
      """
      [{"rewrite": "joint-decoupling", "component": "broker", "into": "views",
        "rules": ["r12", "r13", "r14", "r15", "r16"]},
       {"rewrite": "co-hash-partitioning", "component": "broker", "partitions": 2}]
      """,
      "broker-0-1");

  private static final int CLIENTS = 2;
  private static final int ANSWERS = 50;
  private static final int PROBE_MILLIS = 100;
  private static final int PROBES_MAX = 100;

  private final String steps;
  private final String victim;

  KafkaFailover(String steps, String victim) {
    this.steps = steps;
    this.victim = victim;
  }

  /**
   * Runs the failover in a new deployment, and checks the new leader and all records.
   *
   * @return the time from the signal until all keys are writable
   */
  Duration run(Path directory) throws Exception {
    try (Running running = start(directory);
        RetryingClient http = RetryingClient.local(List.of(running.clientPort()))) {
      KafkaRecords records = new KafkaRecords(http);
      Duration failover;
      try (Load load = new Load(CLIENTS, 0, records)) {
        load.awaitAnswers(ANSWERS);
        KafkaProgram.enableEvictions(http);
        running.signal("STOP", List.of(victim));
        failover = awaitWritable(records);
        load.awaitAnswers(ANSWERS);
        // The old leader resumes with the requests that it has received meanwhile.
        running.signal("CONT", List.of(victim));
        load.awaitAnswers(ANSWERS);
      }
      assertEquals(KafkaProgram.STATE_AFTER_FAILOVER, state(running));
      records.requireAll();
      return failover;
    }
  }

  private Running start(Path directory) throws IOException {
    Path stepsFile = Files.writeString(directory.resolve("steps.json"), steps);
    Path program =
        Files.writeString(directory.resolve("kafka.ded"), KafkaProgram.text(CliProcess.ROOT));
    return Running.start(
        Files.createTempDirectory(directory, "run"),
        "--steps",
        stepsFile.toString(),
        program.toString());
  }

  private static String state(Running running) {
    Outcome query =
        InProcess.run(running.temporary(), "query", "kafka", "state", "--output", "json");
    assertEquals(0, query.status(), query.errors());
    return query.out().strip();
  }

  /**
   * Starts new writes to all keys at a fixed rate. The retries of a single write would measure the
   * timeouts of the client and the router instead.
   */
  private static Duration awaitWritable(KafkaRecords records) throws Exception {
    long start = System.nanoTime();
    List<CompletableFuture<Void>> keys =
        Stream.generate(CompletableFuture<Void>::new).limit(KafkaRecords.KEYS).toList();
    CompletableFuture<Long> end =
        CompletableFuture.allOf(keys.toArray(CompletableFuture<?>[]::new))
            .thenApply(_ -> System.nanoTime());
    List<Future<Boolean>> writes = new ArrayList<>();
    try (ExecutorService writers = Executors.newCachedThreadPool()) {
      for (int probe = 0; probe < PROBES_MAX && !end.isDone(); probe++) {
        for (int i = 0; i < keys.size(); i++) {
          int key = i;
          writes.add(
              writers.submit(() -> {
                records.produce(key);
                return keys.get(key).complete(null);
              }));
        }
        end.copy().completeOnTimeout(0L, PROBE_MILLIS, TimeUnit.MILLISECONDS).join();
      }
    }
    for (Future<Boolean> write : writes) {
      write.get();
    }
    return Duration.ofNanos(end.resultNow() - start);
  }
}
