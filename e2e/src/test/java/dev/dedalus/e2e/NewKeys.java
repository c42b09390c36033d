package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Writes one new key after another to a store, and reads them all back. */
final class NewKeys {
  /** Leaves the CPU to the pods that start, and keeps the keys few enough to read them all. */
  private static final Duration WRITE_PAUSE = Duration.ofMillis(500);

  private final AtomicInteger count = new AtomicInteger();

  int count() {
    return count.get();
  }

  void write(RetryingClient http) throws Exception {
    LockSupport.parkNanos(WRITE_PAUSE.toNanos());
    int key = count.getAndIncrement();
    JsonNode reply = http.ask("put", Map.of("key", "key" + key, "value", "value" + key));
    assertEquals("stored", reply.path("reply").asText(), reply::toString);
  }

  /** Reads every key. All writers must have stopped. */
  void requireAll(RetryingClient http, int clients) {
    Load.complete(
        clients,
        count(),
        (_, key) -> {
          JsonNode reply = http.ask("get", Map.of("key", "key" + key));
          assertEquals("value" + key, reply.at("/fields/value").asText(), reply::toString);
        });
  }
}
