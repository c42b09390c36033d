package dev.dedalus.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Producers and a consumer of {@link KafkaProgram}, with a model of its logs. A key is a value of
 * the field {@code part}. Every record has its own value, and is retried until it is acknowledged,
 * so the logs must equal the model.
 */
public final class KafkaRecords implements Load.Workload {
  /** Enough keys to reach both partitions of a broker. */
  public static final int KEYS = 8;

  private static final int FETCHES_MAX = 100;

  private final RetryingClient http;
  private final AtomicLong records = new AtomicLong();

  /** For each key, the acknowledged values by offset. */
  private final List<SortedMap<Long, String>> logs =
      Stream.<SortedMap<Long, String>>generate(ConcurrentSkipListMap::new).limit(KEYS).toList();

  /** The client must use idempotency keys. */
  public KafkaRecords(RetryingClient http) {
    this.http = http;
  }

  @Override
  public void ask(int client, SplittableRandom random) throws Exception {
    produce(random.nextInt(KEYS));
  }

  /** Appends a record, and returns when it is acknowledged. */
  public void produce(int key) throws Exception {
    String value =
        Base64.getEncoder().encodeToString(("record " + records.incrementAndGet()).getBytes(UTF_8));
    JsonNode reply = http.ask("produce", Map.of("part", part(key), "value", value));
    long offset = reply.required("fields").required("offset").asLong();
    assertNull(logs.get(key).put(offset, value), part(key) + " gave out twice: " + offset);
  }

  /** Appends a record for every key. */
  public void produceToAllKeys() {
    Load.complete(KEYS, KEYS, (_, key) -> produce(key));
  }

  /**
   * Requires that a consumer fetches exactly the acknowledged records, each at its offset. No
   * producer may be running.
   *
   * @return the number of these records
   */
  public long requireAll() {
    long count = records.get();
    Load.complete(KEYS, KEYS, (_, key) -> requireLog(key));
    return count;
  }

  private void requireLog(int key) throws Exception {
    // A further record marks the end, so that a duplicate cannot hide behind the last one.
    produce(key);
    SortedMap<Long, String> log = logs.get(key);
    long end = log.lastKey();
    SortedMap<Long, String> fetched = new TreeMap<>();
    for (long from = 0; from < end; from = fetched.lastKey() + 1) {
      for (JsonNode row : fetch(key, from)) {
        fetched.put(row.required("offset").asLong(), row.required("value").asText());
      }
    }
    assertEquals(log.headMap(end), fetched.headMap(end), part(key));
  }

  /**
   * Any broker may answer, and an evicted one lacks the later records. Each attempt therefore has a
   * new idempotency key, whose session can get another broker.
   */
  private JsonNode fetch(int key, long from) throws Exception {
    for (int attempt = 0; attempt < FETCHES_MAX; attempt++) {
      JsonNode reply = http.ask("fetch", Map.of("part", part(key), "from", from));
      JsonNode rows = reply.required("fields").required("rows");
      if (!rows.isEmpty()) {
        return rows;
      }
    }
    throw new AssertionError("no broker has the offset " + from + " of " + part(key));
  }

  private static String part(int key) {
    return "p" + key;
  }
}
