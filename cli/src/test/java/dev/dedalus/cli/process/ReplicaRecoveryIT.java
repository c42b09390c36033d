package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.Readiness;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Reply;
import dev.dedalus.client.RequestException;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replicas of Paxos state machines, as real processes, that lose a disk, pause or fail a step. */
@Tag("slow-storage")
@Timeout(1200)
class ReplicaRecoveryIT {
  /** {@code -Drecovery.keys=1000000} measures a large store. */
  private static final int KEYS = Integer.getInteger("recovery.keys", 100_000);

  private static final int BATCH = 1000;
  private static final String SECOND = "replica-1-0";
  private static final ClientOptions PATIENT =
      ClientOptions.newSession().withTimeout(Duration.ofMinutes(2));

  /** Sums the integers up to n. A range of over a million values fails the step. */
  private static final String SUMS =
      """
      program sums;
      type operation = int;
      type command = (client, int, int, operation);
      type answer = int;
      request total(id: int, low: int, n: int) to any proposer -> summed;
      reply summed(id: int, sum: int);
      channel snapshot(from: int, to: int, slot: int);
      component proposer keeps nothing {
        include "lib/paxos/proposer.ded" as paxos;
        fact paxos::nothing((nobody, 0, 0, 0)).
        paxos::waiting((c, id, low, n)) :- total(c, id, low, n).
      }
      component acceptor ready paxos::joined {
        include "lib/paxos/acceptor.ded" as paxos;
      }
      component replica[2] survives 1 ready paxos::joined {
        include "lib/paxos/machine.ded" as paxos;
        // allow DED-0914: the values differ
        paxos::answer(c, id, sum(i)) :- paxos::act(_, c, id, n), i in 0..n.
        summed@c(id, a)         :~ paxos::result(c, id, a).
        snapshot@r(lo, hi, s)   :~ paxos::serves(r, lo, hi, s).
        paxos::taken(lo, hi, s) :- snapshot(lo, hi, s).
      }
      """;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path data = Path.of("");

  @Test
  void aReplicaThatIsWipedUnderLoadBecomesReadyWithEveryKey() throws Exception {
    try (Running running = start("crds/samples/kv.yaml");
        DedalusClient client = DedalusClient.connect(running.router(), PATIENT)) {
      for (int first = 0; first < KEYS; first += BATCH) {
        batch(first, i -> client.send("put", key(i), Value.of("value" + i)));
      }
      signal(running, "STOP");
      Files.move(data.resolve("nodes").resolve(SECOND), data.resolve("lost"));
      running.kill(SECOND);
      long start = System.nanoTime();

      int requests = 0;
      do {
        batch(0, i -> client.send("put", Value.of("load" + i), Value.of("v")));
        requests += BATCH;
      } while (!isReady(running));

      System.out.printf(
          "a wiped replica of %d keys was ready after %.1f s, during %d requests%n",
          KEYS, (System.nanoTime() - start) / 1e9, requests);
      alone(
          running,
          () -> {
            for (int first = 0; first < KEYS; first += BATCH) {
              List<Reply> replies = batch(first, i -> client.send("get", key(i)));
              for (int i = 0; i < BATCH; i++) {
                assertEquals(Value.of("value" + (first + i)), replies.get(i).value("value"));
              }
            }
          });
    }
  }

  /** The values are together larger than both the retained log and a message. */
  @Test
  void aPausedReplicaIsAbandonedAndFetchesLargeValues() throws Exception {
    Value large = Value.of("x".repeat(500_000));
    try (Running running = start("crds/samples/kv.yaml");
        DedalusClient client = DedalusClient.connect(running.router(), PATIENT)) {
      client.send("put", Value.of("deleted"), large).get();
      signal(running, "STOP");
      client.send("delete", Value.of("deleted")).get();
      for (int i = 0; i < 200; i++) {
        client.send("put", key(i % 20), large).get();
      }
      signal(running, "KILL");
      running.command().await(() -> isReady(running), SECOND + " is ready");

      alone(
          running,
          () -> {
            assertEquals("absent", client.send("get", Value.of("deleted")).get().relation());
            for (int i = 0; i < 20; i++) {
              assertEquals(large, client.send("get", key(i)).get().value("value"));
            }
          });
    }
  }

  /** The paused replica is abandoned, so neither it nor any log has the marker. */
  @Test
  void anAcknowledgedWriteSurvivesALostDiskAfterAnotherReplicaHasLagged() throws Exception {
    Value filler = Value.of("x".repeat(100_000));
    try (Running running = start("crds/samples/kv.yaml");
        DedalusClient client = DedalusClient.connect(running.router(), PATIENT)) {
      List<String> lagging = List.of("replica-0-0");
      running.signal("STOP", lagging);
      client.send("put", Value.of("marker"), Value.of("acknowledged")).get();
      // Execution passes twice the retention only once the log is trimmed past the marker.
      for (int i = 0; i < 300; i++) {
        client.send("put", Value.of("filler"), filler).get();
      }

      signal(running, "STOP");
      Files.move(data.resolve("nodes").resolve(SECOND), data.resolve("lost"));
      running.kill(SECOND);
      running.signal("KILL", lagging);

      Value expected = Value.of("acknowledged");
      assertEquals(expected, client.send("get", Value.of("marker")).get().value("value"));
      running.command().await(() -> isReady(running), SECOND + " is ready");
      alone(
          running,
          () ->
              assertEquals(expected, client.send("get", Value.of("marker")).get().value("value")));
    }
  }

  @Test
  void theSenderOfACommandThatFailsGetsAnErrorAndOthersContinue(@TempDir Path sources)
      throws Exception {
    try (Running running = start(Files.writeString(sources.resolve("sums.ded"), SUMS).toString());
        DedalusClient client = DedalusClient.connect(running.router(), PATIENT)) {
      assertEquals(Value.of(55), client.send("total", Value.of(10)).get().value("sum"));
      long start = System.nanoTime();

      assertFails(client.send("total", Value.of(2_000_000)));

      System.out.printf("the error arrived after %.1f s%n", (System.nanoTime() - start) / 1e9);
      assertEquals(Value.of(55), client.send("total", Value.of(10)).get().value("sum"));
      assertTrue(running.metric(SECOND, "dedalus_step_failures_total") > 0);
    }
  }

  @Test
  void theSenderOfACommandWhoseFunctionThrowsGetsAnErrorAndOthersContinue(@TempDir Path sources)
      throws Exception {
    String throwing =
        FunctionJar.example("java")
            .replace("return x % 2", "if (x == 7) throw new IllegalStateException(); return x % 2");
    String halves =
        SUMS.replace("type answer", "function half(x: int) -> (h: int) pure;\ntype answer")
            .replace("sum(i)", "max(h)")
            .replace("i in 0..n", "half(n, h)");
    CliProcess command =
        CliProcess.startWith(
            FunctionJar.build(sources, throwing),
            temporary,
            "run",
            "--output",
            "json",
            "--base",
            "--data",
            data.toString(),
            Files.writeString(sources.resolve("sums.ded"), halves).toString());
    try (Running running = Running.of(command, temporary);
        DedalusClient client = DedalusClient.connect(running.router(), PATIENT)) {
      assertEquals(Value.of(5), client.send("total", Value.of(10)).get().value("sum"));

      assertFails(client.send("total", Value.of(7)));

      assertEquals(Value.of(6), client.send("total", Value.of(12)).get().value("sum"));
      assertTrue(running.metric(SECOND, "dedalus_step_failures_total") > 0);
      command.await(() -> secondLog().contains("function `half` (shop.Half) failed"), "the cause");
      assertFalse(command.errors().contains("runs again"), command.errors());
    }
  }

  private String secondLog() {
    try (Stream<Path> files = Files.walk(temporary)) {
      return Files.readString(
          files.filter(file -> file.endsWith(SECOND + ".log")).findFirst().orElseThrow());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static void assertFails(CompletableFuture<Reply> reply) {
    ExecutionException failure = assertThrows(ExecutionException.class, reply::get);
    assertEquals(
        RefusalReason.FAILED,
        assertInstanceOf(RequestException.class, failure.getCause()).reason());
  }

  private Running start(String program) throws Exception {
    return Running.start(temporary, "--base", "--data", data.toString(), program);
  }

  private interface Checks {
    void run() throws Exception;
  }

  /** Runs checks while the other replicas are paused, so that only the second one answers. */
  private static void alone(Running running, Checks checks) throws Exception {
    List<String> others = List.of("replica-0-0", "replica-2-0");
    running.signal("STOP", others);
    try {
      checks.run();
    } finally {
      running.signal("CONT", others);
    }
  }

  private static void signal(Running running, String signal) throws Exception {
    CliProcess.signal(signal, running.member(SECOND).path("process").asLong());
  }

  /** Whether the second replica has been restarted and is ready. */
  private static boolean isReady(Running running) {
    int port = running.member(SECOND).path("healthPort").asInt();
    return running.command().errors().contains(SECOND + " runs again")
        && Readiness.ask(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)).ready();
  }

  private static List<Reply> batch(int first, IntFunction<CompletableFuture<Reply>> request) {
    List<CompletableFuture<Reply>> replies = new ArrayList<>();
    for (int i = first; i < first + BATCH; i++) {
      replies.add(request.apply(i));
    }
    return replies.stream().map(CompletableFuture::join).toList();
  }

  private static Value key(int number) {
    return Value.of("key" + number);
  }
}
