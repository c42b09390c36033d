package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.dedalus.cli.Outcome;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Reply;
import dev.dedalus.client.RequestException;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Stores with a small heap or disk are filled until the quota rejects writes, and then restarted.
 */
@Tag("slow-storage")
@Timeout(900)
class QuotaIT {
  private static final String SMALL_HEAP =
      "_JAVA_OPTIONS=-Xms32m -Xmx"
          + System.getProperty("dedalus.test.heap", "64m")
          + " -XX:+ExitOnOutOfMemoryError";

  private static final List<String> DEFAULT_POD =
      List.of("env", "_JAVA_OPTIONS=-Xmx358m -XX:NewRatio=7 -XX:+ExitOnOutOfMemoryError");

  /** How many large values {@code kv} can gain room for by trimming its log after it was full. */
  private static final int UNTRIMMED_VALUES_MAX = 10;

  private static final String STORE =
      """
      program store;
      request put(id: int, key: string, value: string) -> stored;
      request get(id: int, key: string) -> found exempt from quota;
      request delete(id: int, key: string) -> deleted exempt from quota;
      reply stored(id: int);
      reply found(id: int, value: string);
      reply deleted(id: int);
      component shelf {
        table data(key: string, value: string) until gone(key);
        data(k, v) :- put(_, _, k, v).
        gone(k) :- delete(_, _, k).
        stored@c(id) :~ put(c, id, _, _).
        found@c(id, v) :~ get(c, id, k), data(k, v).
        deleted@c(id) :~ delete(c, id, _).
        // more rules
      }
      """;

  /** A split copies the whole table. */
  private static final String NUMBERS =
      """
      program numbers;
      request add(id: int, key: string, from: int, to: int) sharded by key -> added;
      request truncate(id: int, key: string, size: int) sharded by key -> truncated;
      request get(id: int, key: string) sharded by key -> found;
      reply added(id: int);
      reply truncated(id: int);
      reply found(id: int, size: int);
      component shelf {
        table number(key: string, n: int, half: int) until gone(key, n);
        number(key, n, n / 2) :- add(_, _, key, a, b), n in a..b.
        gone(key, n) :- truncate(_, _, key, size), number(key, n, _), n >= size.
        halves(key, h, count(n)) :- number(key, n, h).
        size(key, sum(k; h)) :- halves(key, h, k).
        added@c(id) :~ add(c, id, _, _, _).
        truncated@c(id) :~ truncate(c, id, _, _).
        found@c(id, n) :~ get(c, id, key), size(key, n).
        // more rules
      }
      """;

  /** Recursion through {@code new} cannot be compiled. */
  private static final String INTERPRETED =
      "table far(n: int); far(0) :- get(_, _, \"far\"). far(n + 1) :- new far(n), n < 3."
          + " forget far(n) :- far(n), far(n + 1). found@c(id, k) :~ get(c, id, k), far(3).";

  @TempDir private Path temporary = Path.of("");

  @Test
  void kvSurvivesManyConcurrentLargeWrites() throws Exception {
    // The quota holds about 25 values, or 17 if the log has not been trimmed yet.
    fillAndRestart("kv", "crds/samples/kv.yaml", "replica-0-0", 500_000, 40, 15);
  }

  @Test
  void kvOfTinyKeysRecoversAtItsLimit() throws Exception {
    fillAndRestart("kv", "crds/samples/kv.yaml", "replica-0-0", 8, 1_000, 35_000);
  }

  @Test
  void aDefaultPodOfRaftHolds800000KeysAndRecoversThem() throws Exception {
    IntFunction<Value> key = number -> Value.of(String.format("%020d", number));
    IntFunction<Value> value = number -> Value.of(String.format("%0100d", number));

    try (Running running = start(DEFAULT_POD, temporary.resolve("data"), "crds/samples/raft.yaml");
        DedalusClient client = connect(running)) {
      for (int from = 0; from < 800_000; from += 1_000) {
        IntStream.range(from, from + 1_000)
            .mapToObj(number -> client.send("put", key.apply(number), value.apply(number)))
            .toList()
            .forEach(put -> assertTrue(isStored(put)));
      }
      running.kill("server-0-0");
      running.awaitAgain("server-0-0", 1, "stops").orElseThrow();
      running.command().await(() -> carried(running, "data") == 800_000, "the recovered keys");
      assertFalse(running.command().errors().contains("OutOfMemoryError:"), running::toString);
    }
  }

  /** No answer expires within ten minutes. */
  @Test
  void aDefaultPodOfRaftHolds600000IdempotencyKeys() throws Exception {
    try (Running running =
        start(DEFAULT_POD, temporary.resolve("data"), "crds/samples/raft.yaml")) {
      KeyedPuts.send(running.router(), 600_000);
      running.kill("server-0-0");
      running.awaitAgain("server-0-0", 1, "stops").orElseThrow();
      running.command().await(() -> carried(running, "raft::replies") >= 600_000, "the answers");
      assertFalse(running.command().errors().contains("OutOfMemoryError:"), running::toString);
    }
  }

  @Test
  void aDefaultPodOfRaftHolds200MegabytesOfLargeValues() throws Exception {
    IntFunction<Value> value = key -> Value.of(String.format("%08d", key).repeat(12_500));
    try (Running running = start(DEFAULT_POD, temporary.resolve("data"), "crds/samples/raft.yaml");
        DedalusClient client = connect(running)) {
      int keys = fill(client, value, 10).size();
      assertTrue(keys >= 2_000, "only " + keys + " keys");
      running.kill("server-0-0");
      running.awaitAgain("server-0-0", 1, "stops").orElseThrow();
      running.command().await(() -> carried(running, "data") == keys, "the recovered keys");
      assertFalse(running.command().errors().contains("OutOfMemoryError:"), running::toString);
      System.out.printf("%d MB of values%n", keys / 10);
    }
  }

  private static double carried(Running running, String table) {
    return assertDoesNotThrow(
        () -> running.metric("server-0-0", "dedalus_rows_carried{relation=\"" + table + "\"}"));
  }

  @Test
  void aStoreOfTinyRowsRecoversAtItsLimit() throws Exception {
    fillAndRestart("store", program(STORE), "shelf-0-0", 8, 1_000, 60_000);
  }

  @Test
  void anInterpretedStoreRecoversAtItsLimit() throws Exception {
    String program = program(STORE.replace("// more rules", INTERPRETED));
    assertEquals(1, fillAndRestart("store", program, "shelf-0-0", 1_000, 200, 5_000));
  }

  @ParameterizedTest
  @CsvSource({"100000, 10, 250", "8, 1000, 150000"})
  void oneStepDeletesAFullStore(int valueBytes, int concurrency, int keysMin) throws Exception {
    String request = "request clear(id: int) -> deleted exempt from quota;\nreply stored";
    String rules = "gone(k) :- clear(_, _), data(k, _). deleted@c(id) :~ clear(c, id).";
    String program =
        program(STORE.replace("reply stored", request).replace("// more rules", rules));
    IntFunction<Value> value = key -> Value.of(String.format("%08d", key).repeat(valueBytes / 8));
    try (Running running = start(program);
        DedalusClient client = connect(running)) {
      int keys = fill(client, value, concurrency).size();
      assertTrue(keys >= keysMin, "only " + keys + " keys");
      assertEquals("deleted", client.send("clear").join().relation());
      running.command().await(() -> isStored(client.send("put", key(0), value.apply(0))), "space");
      assertFalse(running.command().errors().contains("starting it again"), running::toString);

      running.kill("shelf-0-0");
      running.awaitAgain("shelf-0-0", 1, "stops").orElseThrow();
      assertEquals(value.apply(0), get(client, 0));
      running.command().await(() -> usedShare(running) > 0, "a measurement");
      double share = usedShare(running);
      assertTrue(share < 0.05, share + " of the quota is used");
    }
  }

  /** Taking a job is a write, which the program exempts from the quota. */
  @Test
  void aFullQueueCanBeDrained() throws Exception {
    Value queue = Value.of("jobs");
    // Equal bodies would share their memory.
    IntFunction<Value> body = job -> Value.of(String.format("%08d", job).repeat(12_500));
    try (Running running = start("crds/samples/queue.yaml");
        DedalusClient client = connect(running)) {
      IntPredicate push =
          job ->
              isAccepted(
                  client.send("push", queue, body.apply(job), Value.of(0), Value.of(1)), "pushed");
      int jobs = 0;
      while (push.test(jobs)) {
        jobs++;
      }
      assertTrue(jobs >= 20, "only " + jobs + " jobs");
      assertEquals(Value.of(jobs), client.send("depth", queue).join().value("jobs"));

      for (int job = 0; job < jobs; job++) {
        Reply taken = client.send("take", queue, Value.of(3_600_000)).join();
        assertEquals(body.apply(job), taken.value("body"));
        Reply done = client.send("ack", queue, taken.value("job"), taken.value("receipt")).join();
        assertEquals("done", done.relation());
      }
      assertEquals("empty", client.send("take", queue, Value.of(1)).join().relation());
      running.command().await(() -> push.test(0), "space");
      assertFalse(running.command().errors().contains("runs again"), running.command().errors());
    }
  }

  /** The quota of a 100 MB volume is 12.5 MB. All rounds together write more than the volume. */
  @Test
  void aSmallVolumeNeverFillsUp() throws Exception {
    Path volume = Files.createDirectory(temporary.resolve("volume"));
    String mount = "mount -t tmpfs -o size=100000000 tmpfs \"$0\" && exec \"$@\"";
    List<String> launcher = List.of("unshare", "-rm", "sh", "-c", mount, volume.toString());
    assumeTrue(works(launcher), "this host does not allow a mount namespace");
    IntFunction<Value> value = key -> Value.of(String.format("%08d", key).repeat(12_500));
    try (Running running = start(launcher, volume.resolve("data"), program(STORE));
        DedalusClient client = connect(running)) {
      List<Integer> stored = List.of();
      for (int round = 0; round < 8; round++) {
        stored.stream()
            .map(key -> client.send("delete", key(key)))
            .toList()
            .forEach(CompletableFuture::join);
        running
            .command()
            .await(() -> isStored(client.send("put", key(0), value.apply(0))), "space");
        stored = fill(client, value, 10);
        assertTrue(stored.size() >= 115 && stored.size() <= 135, stored.size() + " keys");
      }
      assertTrue(isRejected(running, "store", "disk"));
      running.kill("shelf-0-0");
      running.awaitAgain("shelf-0-0", 1, "stops").orElseThrow();
      for (int key : stored) {
        assertEquals(value.apply(key), get(client, key));
      }
      assertFalse(running.command().errors().contains("waits for disk"), running.toString());
    }
  }

  @Test
  void aMigrationToFewerNodesIsRefusedUntilTheDataFits() throws Exception {
    String sharded =
        STORE
            .replace(" -> ", " sharded by key -> ")
            .replace("until gone(key)", "until gone(key) sharded by key");
    String program = program(sharded);
    IntFunction<Value> value = key -> Value.of(String.format("%08d", key).repeat(12_500));
    List<String> run =
        List.of(
            "run",
            "--output",
            "json",
            "--data",
            temporary.resolve("data").toString(),
            "--steps",
            steps(2),
            program);
    try (Running running =
        Running.of(
            CliProcess.startBy(List.of("env", SMALL_HEAP), temporary, run.toArray(String[]::new)),
            temporary)) {
      List<Integer> stored;
      try (DedalusClient client = connect(running)) {
        stored = fill(client, value, 10);
      }
      Outcome refused = InProcess.run(temporary, "apply", "--steps", steps(1), program);
      assertEquals(3, refused.status(), refused.toString());
      String reason = "failed on shelf-0-0: the data of 2 nodes does not fit into one: the memory";
      assertTrue(running.command().errors().contains(reason), running.command().errors());

      List<Integer> remaining = stored.subList(0, stored.size() / 4);
      try (DedalusClient client = connect(running)) {
        for (int key : stored.subList(remaining.size(), stored.size())) {
          assertEquals(value.apply(key), get(client, key));
          var _ = client.send("delete", key(key)).join();
        }
      }
      Outcome applied = InProcess.run(temporary, "apply", "--steps", steps(1), program);
      assertEquals(0, applied.status(), applied.toString());
      try (DedalusClient client = connect(running)) {
        remaining.forEach(key -> assertEquals(value.apply(key), get(client, key)));
      }
    }
  }

  /** The rows are small and indexed, so most of their memory is known only after a step. */
  @Test
  void aSplitIsRefusedWhileTheCopiesOfATableDoNotFit() throws Exception {
    String program = program(NUMBERS);
    try (Running running = start(program)) {
      int rows;
      try (DedalusClient client = connect(running)) {
        var _ = client.send("add", key(0), Value.of(0), Value.of(9_999)).join();
        running.command().await(() -> usedShare(running) > 0.01, "a measurement");
        rows = (int) (10_000 * 0.6 / usedShare(running));
        var _ = client.send("add", key(0), Value.of(0), Value.of(rows - 1)).join();
      }
      Outcome refused = InProcess.run(temporary, "apply", "--steps", steps(1), program);
      assertEquals(3, refused.status(), refused.toString());
      String reason = "failed on shelf-0-0: the data of its 2 new shards does not fit: the memory";
      assertTrue(running.command().errors().contains(reason), running.command().errors());

      try (DedalusClient client = connect(running)) {
        assertEquals(Value.of(rows), get(client, 0));
        var _ = client.send("truncate", key(0), Value.of(rows / 2)).join();
      }
      Outcome applied = InProcess.run(temporary, "apply", "--steps", steps(1), program);
      assertEquals(0, applied.status(), applied.toString());
      try (DedalusClient client = connect(running)) {
        assertEquals(Value.of(rows / 2), get(client, 0));
        assertEquals(
            "added", client.send("add", key(0), Value.of(0), Value.of(1)).join().relation());
      }
    }
  }

  @Test
  void aMigrationIsRefusedIfTheFirstStepFails() throws Exception {
    String tooManyTicks =
        """
        table begun();
        begun() :+ size(_, 5000).
        left(9999999) :+ size(_, 5000), !begun().
        left(n - 1) :+ left(n), n > 0.
        found@c(id, n) :~ get(c, id, _), left(n).
        """;
    assertRefused("_JAVA_OPTIONS=-Xmx1g", tooManyTicks, "its first step fails on the copied data");
  }

  @Test
  void aMigrationIsRefusedIfTheFirstStepExhaustsTheHeap() throws Exception {
    String tooManyRows = "gone(key, 0 - k) :- size(key, n), n == 5000, k in 1..n * n * n.";
    assertRefused(SMALL_HEAP, tooManyRows, "OutOfMemoryError");
  }

  private void assertRefused(String heap, String newRules, String cause) throws Exception {
    try (Running running =
        start(List.of("env", heap), temporary.resolve("data"), program(NUMBERS))) {
      try (DedalusClient client = connect(running)) {
        var _ = client.send("add", key(0), Value.of(1), Value.of(5_000)).join();
      }
      String changed = program(NUMBERS.replace("// more rules", newRules));
      Outcome refused = InProcess.run(temporary, "apply", "--base", changed);

      assertEquals(3, refused.status(), refused.toString());
      String errors = running.command().errors();
      assertTrue(errors.contains("the migration failed, and the old plan continues"), errors);
      assertTrue(errors.contains(cause), errors);
      assertTrue(refused.errors().contains(cause), refused.errors());
      try (DedalusClient client = connect(running)) {
        assertEquals(Value.of(5_000), get(client, 0));
      }
    }
  }

  private static double usedShare(Running running) {
    String memory = "_bytes{resource=\"memory\"}";
    return assertDoesNotThrow(() ->
        running.metric("shelf-0-0", "dedalus_quota_used" + memory)
            / running.metric("shelf-0-0", "dedalus_quota_limit" + memory));
  }

  /** Writes the steps for two shards on a number of partitions. */
  private String steps(int partitions) throws IOException {
    String split =
        ", {\"rewrite\": \"shard-partitioning\", \"component\": \"shelf\", \"partitions\": 2}";
    String steps =
        "[{\"rewrite\": \"sharding\", \"shards\": 2}" + (partitions > 1 ? split : "") + "]";
    return Files.writeString(temporary.resolve(partitions + ".json"), steps).toString();
  }

  static boolean works(List<String> launcher) throws InterruptedException {
    List<String> command = new ArrayList<>(launcher);
    command.add("true");
    try {
      return new ProcessBuilder(command).start().waitFor() == 0;
    } catch (IOException missing) {
      return false;
    }
  }

  private String program(String text) throws Exception {
    return Files.writeString(temporary.resolve("store.ded"), text).toString();
  }

  /** Returns the node's {@code dedalus_node_interpreted}. */
  private long fillAndRestart(
      String name, String input, String node, int valueBytes, int concurrency, int keysMin)
      throws Exception {
    IntFunction<Value> value = key -> Value.of(String.format("%08d", key).repeat(valueBytes / 8));
    List<Integer> stored;
    try (Running running = start(input);
        DedalusClient client = connect(running)) {
      stored = fill(client, value, concurrency);
      assertTrue(stored.size() >= keysMin, "only " + stored.size() + " keys");
      assertEquals(value.apply(0), get(client, 0));
      running.kill(node);
      running.awaitAgain(node, 1, "stops").orElseThrow();
      assertEquals(value.apply(0), get(client, 0));
      assertFalse(
          running.command().errors().contains("java.lang.OutOfMemoryError"),
          running.command().toString());
      running.command().stop();
      assertEquals(0, running.command().status(), running.command().toString());
    }
    try (Running running = start(input);
        DedalusClient client = connect(running)) {
      assertEquals(value.apply(stored.getLast()), get(client, stored.getLast()));
      int more = fill(client, value, concurrency, 2 * stored.size() + concurrency).size();
      int moreMax = Math.max(stored.size() / 10, UNTRIMMED_VALUES_MAX);
      assertTrue(more <= moreMax, more + " more keys after the restart");
      // Trimming the log can free space after a rejection, so the store is filled up again.
      for (int attempt = 1; !isRejected(running, name, "memory"); attempt++) {
        assertTrue(attempt <= UNTRIMMED_VALUES_MAX, "the store never stays full");
        var _ = fill(client, value, 1, (3 + attempt) * (stored.size() + concurrency));
      }
      String backup = temporary.resolve("full.zip").toString();
      assertEquals(0, InProcess.run(temporary, "backup", "-o", backup, name).status());
      for (int from = 0; from < stored.size(); from += concurrency) {
        stored.subList(from, Math.min(from + concurrency, stored.size())).stream()
            .map(key -> client.send("delete", key(key)))
            .toList()
            .forEach(delete ->
                assertTrue(
                    delete.handle((reply, _) -> reply != null).join(),
                    running.command()::toString));
      }
      running.command().await(() -> isStored(client.send("put", key(0), value.apply(0))), "space");
      assertFalse(
          running.command().errors().contains("starting it again"), running.command().toString());
      return Math.round(running.metric(node, "dedalus_node_interpreted"));
    }
  }

  /** Whether writes over HTTP and from the command line are both rejected for this resource. */
  private static boolean isRejected(Running running, String name, String resource)
      throws Exception {
    HttpResponse<String> response =
        running.post("/v1/requests/put", "application/json", "{\"key\": \"k\", \"value\": \"v\"}");
    String call = running.call(name, "put", "k", "v").toString();
    if (response.statusCode() == 200 || call.contains("stored(")) {
      return false;
    }
    assertEquals(507, response.statusCode(), response.body());
    assertTrue(response.body().contains("urn:dedalus:problem:quota"), response.body());
    assertTrue(call.contains("the " + resource + " quota is exceeded"), call);
    assertTrue(running.metric("router-0", "dedalus_router_request_errors_total") >= 2);
    return true;
  }

  private static List<Integer> fill(
      DedalusClient client, IntFunction<Value> value, int concurrency) {
    return fill(client, value, concurrency, 0);
  }

  /** Writes batches of new keys until one is rejected, and returns the keys that were stored. */
  private static List<Integer> fill(
      DedalusClient client, IntFunction<Value> value, int concurrency, int firstKey) {
    List<Integer> stored = new ArrayList<>();
    for (int first = firstKey; stored.size() == first - firstKey; first += concurrency) {
      List<CompletableFuture<Reply>> batch = new ArrayList<>();
      for (int key = first; key < first + concurrency; key++) {
        batch.add(putUntilAdmitted(client, key(key), value.apply(key)));
      }
      for (int i = 0; i < concurrency; i++) {
        if (isStored(batch.get(i))) {
          stored.add(first + i);
        }
      }
    }
    return stored;
  }

  /** A router with a small heap has no space for a whole batch of large values. */
  private static CompletableFuture<Reply> putUntilAdmitted(
      DedalusClient client, Value key, Value value) {
    return client
        .send("put", key, value)
        .exceptionallyComposeAsync(
            failure ->
                failure instanceof RequestException refused
                        && refused.reason() == RefusalReason.BUSY
                    ? putUntilAdmitted(client, key, value)
                    : CompletableFuture.failedFuture(failure),
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS));
  }

  private static boolean isStored(CompletableFuture<Reply> put) {
    return isAccepted(put, "stored");
  }

  private static boolean isAccepted(CompletableFuture<Reply> write, String reply) {
    try {
      return write.join().relation().equals(reply);
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof RequestException refused
          && refused.reason() == RefusalReason.QUOTA) {
        return false;
      }
      throw failed;
    }
  }

  /** Reads a key. The first attempt after a restart can be lost. */
  private static Value get(DedalusClient client, int key) {
    while (true) {
      Reply reply =
          client.send("get", key(key)).completeOnTimeout(null, 2, TimeUnit.SECONDS).join();
      if (reply != null) {
        return reply.row().get(1);
      }
    }
  }

  private static Value key(int key) {
    return Value.of("k" + key);
  }

  private static DedalusClient connect(Running running) {
    return DedalusClient.connect(
        running.router(), ClientOptions.newSession().withTimeout(Duration.ofMinutes(2)));
  }

  private Running start(String input) throws Exception {
    return start(List.of("env", SMALL_HEAP), temporary.resolve("data"), input);
  }

  private Running start(List<String> launcher, Path data, String input) throws Exception {
    CliProcess command =
        CliProcess.startBy(
            launcher,
            temporary,
            "run",
            "--output",
            "json",
            "--base",
            "--data",
            data.toString(),
            input);
    return Running.of(command, temporary);
  }
}
