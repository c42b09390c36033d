package dev.dedalus.floor;

import static dev.dedalus.floor.SideBySide.ROOT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the failover of an idle {@code raft} with 16 shards with that of the third release. It
 * freezes a server, so that no closed connection reveals the failure, and measures the time until
 * writes to all shards are answered. The two stores take turns.
 */
@EnabledOnOs(OS.LINUX)
class FailoverBenchmark {
  private static final String RELEASE = "abb0351";
  private static final int ROUNDS = 9;

  /** Enough keys to reach every shard. */
  private static final int KEYS = 100;

  /** The time for a server to catch up, and for the store to become idle again. */
  private static final Duration REST = Duration.ofSeconds(6);

  /** Allows for the phase of the election timer, which differs between failovers. */
  private static final double RATIO_MAX = 1.1;

  @Test
  void failoverIsNoSlowerThanInTheThirdRelease(@TempDir Path directory) throws Exception {
    Path checkout = CommitBenchmark.checkOut(RELEASE);
    List<Long> ofRelease = new ArrayList<>();
    List<Long> ofCurrent = new ArrayList<>();
    try (LocalStore release =
            LocalStore.shardedRaft(checkout, directory.resolve("failover-release"));
        LocalStore current = LocalStore.shardedRaft(ROOT, directory.resolve("failover-current"));
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      for (int round = 0; round < ROUNDS; round++) {
        String server = "server-" + round % 3 + "-0";
        ofRelease.add(failoverMillis(http, release, server));
        ofCurrent.add(failoverMillis(http, current, server));
      }
    }

    String result =
        "means of %.0f ms against %.0f ms: %s against %s"
            .formatted(mean(ofCurrent), mean(ofRelease), ofCurrent, ofRelease);
    System.err.println(result);
    assertTrue(mean(ofCurrent) <= RATIO_MAX * mean(ofRelease), result);
  }

  private static long failoverMillis(HttpClient http, LocalStore store, String server)
      throws IOException, InterruptedException {
    writeAllKeys(http, store);
    store.runFor(REST);
    store.signal("STOP", server);
    try {
      long start = System.nanoTime();
      writeAllKeys(http, store);
      return Duration.ofNanos(System.nanoTime() - start).toMillis();
    } finally {
      store.signal("CONT", server);
    }
  }

  private static void writeAllKeys(HttpClient http, LocalStore store) {
    List<CompletableFuture<HttpResponse<String>>> responses =
        IntStream.range(0, KEYS)
            .mapToObj(key -> http.sendAsync(put(store, key), HttpResponse.BodyHandlers.ofString()))
            .toList();
    for (CompletableFuture<HttpResponse<String>> response : responses) {
      assertEquals(200, response.join().statusCode(), response.join()::body);
    }
  }

  private static HttpRequest put(LocalStore store, int key) {
    return HttpRequest.newBuilder(store.router().resolve("/v1/requests/put"))
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString("{\"key\": \"k" + key + "\", \"value\": \"v\"}"))
        .build();
  }

  /** The times cluster at multiples of the timers' periods, so a median would jump between them. */
  private static double mean(List<Long> values) {
    return values.stream().mapToLong(Long::longValue).average().orElseThrow();
  }
}
