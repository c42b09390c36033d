package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Writes one new key after another to a store, and reads them all back. */
final class NewKeys {
  /** Leaves the CPU to the pods that start, and keeps the keys few enough to read them all. */
  private static final Duration WRITE_PAUSE = Duration.ofMillis(500);

  private final AtomicInteger count = new AtomicInteger();
  private final boolean hasBuckets;

  /** For {@code kv}, {@code raft}, and programs with the same {@code put} and {@code get}. */
  NewKeys() {
    this(false);
  }

  private NewKeys(boolean hasBuckets) {
    this.hasBuckets = hasBuckets;
  }

  /** For {@code store}. Each key has a bucket of its own, so the keys spread over the shards. */
  static NewKeys inBuckets() {
    return new NewKeys(true);
  }

  int count() {
    return count.get();
  }

  void write(RetryingClient http) throws Exception {
    LockSupport.parkNanos(WRITE_PAUSE.toNanos());
    int key = count.getAndIncrement();
    Map<String, Object> fields = address(key);
    fields.put("value", "value" + key);
    if (hasBuckets) {
      fields.put("ttl", 0);
    }
    JsonNode reply = http.ask("put", fields);
    assertEquals("stored", reply.path("reply").asText(), reply::toString);
  }

  /** Reads every key. All writers must have stopped. */
  void requireAll(RetryingClient http, int clients) {
    Load.complete(
        clients,
        count(),
        (_, key) -> {
          JsonNode reply = http.ask("get", address(key));
          assertEquals("value" + key, reply.at("/fields/value").asText(), reply::toString);
        });
  }

  private Map<String, Object> address(int key) {
    Map<String, Object> fields = new TreeMap<>(Map.of("key", "key" + key));
    if (hasBuckets) {
      fields.put("bucket", "bucket" + key);
    }
    return fields;
  }
}
