package dev.dedalus.floor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.load.Load;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Recorder;

/** The closed loop of {@code etcdload} for a library store: 10,000 keys, and distinct values. */
final class StoreLoad implements AutoCloseable {
  private static final int KEYS = 10_000;
  private static final Set<String> READ_REPLIES = Set.of("found", "absent");
  private static final AtomicLong NUMBERS = new AtomicLong();

  private final LocalStore store;
  private final boolean hasBuckets;
  private final Workload workload;
  private final List<DedalusClient> clients = new ArrayList<>();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Recorder micros = new Recorder(3);

  /** The share of reads, the number of requests in flight, and the size of a value. */
  record Workload(int readPercent, int outstanding, int valueBytes, boolean overHttp) {
    /** Parses {@code READS:OUTSTANDING:BYTES}, which {@code :http} may follow. */
    static Workload parse(String text) {
      String[] parts = text.split(":", -1);
      return new Workload(
          Integer.parseInt(parts[0]),
          Integer.parseInt(parts[1]),
          Integer.parseInt(parts[2]),
          text.endsWith(":http"));
    }
  }

  /** Connects to a store, whose requests are those of {@code store} if it has buckets. */
  StoreLoad(LocalStore store, boolean hasBuckets, Workload workload) {
    this.store = store;
    this.hasBuckets = hasBuckets;
    this.workload = workload;
    InetSocketAddress router =
        new InetSocketAddress(store.router().getHost(), store.router().getPort());
    for (int i = 0; i < LibraryBench.CONNECTIONS; i++) {
      clients.add(DedalusClient.connect(router, ClientOptions.newSession()));
    }
  }

  /** Applies the load, and fails if a request does. */
  Figures run(Duration warmUp, Duration measured) throws IOException, InterruptedException {
    try (Load _ = new Load(workload.outstanding(), 1, this::ask)) {
      store.runFor(warmUp);
      Processes processes = store.measure();
      micros.reset();
      store.runFor(measured);
      return processes.figures(micros.getIntervalHistogram(), measured.toMillis() / 1e3);
    }
  }

  private void ask(int client, SplittableRandom random) throws Exception {
    long number = NUMBERS.incrementAndGet();
    boolean reads = random.nextInt(100) < workload.readPercent();
    Map<String, Value> fields = fields(number, reads);
    String request = reads ? "get" : "put";
    long start = System.nanoTime();
    if (workload.overHttp()) {
      post(request, fields);
    } else {
      Value[] values = fields.values().toArray(Value[]::new);
      String reply = clients.get(client % clients.size()).send(request, values).join().relation();
      assertTrue(reads ? READ_REPLIES.contains(reply) : reply.equals("stored"), reply);
    }
    micros.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - start));
  }

  private Map<String, Value> fields(long number, boolean reads) {
    Map<String, Value> fields = new LinkedHashMap<>();
    if (hasBuckets) {
      fields.put("bucket", Value.of("b"));
    }
    fields.put("key", Value.of("key-" + padded(number % KEYS, 12)));
    if (!reads) {
      fields.put("value", Value.of(padded(number, workload.valueBytes())));
      if (hasBuckets) {
        fields.put("ttl", Value.of(0));
      }
    }
    return fields;
  }

  private static String padded(long number, int length) {
    String digits = Long.toString(number);
    return "0".repeat(length - digits.length()) + digits;
  }

  /** These strings and integers print as they would in JSON. */
  private void post(String request, Map<String, Value> fields) throws Exception {
    List<String> members = new ArrayList<>();
    fields.forEach((name, value) -> members.add("\"" + name + "\":" + value));
    URI uri = store.router().resolve("/v1/requests/" + request);
    HttpRequest post =
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{" + String.join(",", members) + "}"))
            .build();
    HttpResponse<String> response = http.send(post, HttpResponse.BodyHandlers.ofString());
    assertEquals(200, response.statusCode(), response::body);
  }

  @Override
  public void close() {
    clients.forEach(DedalusClient::close);
    http.close();
  }
}
