package dev.dedalus.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.value.Row;
import io.netty.channel.EventLoop;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Combines requests into HTTP batches, with the limits of the clients for Go and Python
 * (docs/reference/clients.md).
 */
final class HttpBatches implements LoadConnection {
  private static final int REQUESTS_MAX = 512;
  private static final int BYTES_MAX = 256 << 10;
  private static final int IN_FLIGHT = 2;

  /** While batches take longer than {@link #SLOW_NANOS}, this many may be in flight. */
  private static final int IN_FLIGHT_MAX = 32;

  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final EventLoop loop;
  private final HttpPool pool;
  private final HttpOutcomes outcomes;
  private final boolean hasSession;
  private final Deque<Line> queue = new ArrayDeque<>();
  private Optional<String> session = Optional.empty();
  private int inFlight;
  private long sentNanos;
  private boolean isFlushPlanned;
  private boolean isTimerSet;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Line(long id, byte[] json) {}

  /**
   * Creates the sender, and asks for its session.
   *
   * @param hasSession false if the workload uses idempotency keys instead
   */
  HttpBatches(EventLoop loop, HttpPool pool, HttpOutcomes outcomes, boolean hasSession) {
    this.loop = loop;
    this.pool = pool;
    this.outcomes = outcomes;
    this.hasSession = hasSession;
    if (hasSession) {
      pool.post("/v1/sessions", Optional.empty(), new byte[0], this::opened);
    }
  }

  private void opened(int status, JsonNode body) {
    if (body.has("session")) {
      session = Optional.of(body.get("session").asText());
      flush();
    } else {
      pool.close();
      outcomes.session().closed("POST /v1/sessions has the status " + status);
    }
  }

  @Override
  public void send(RequestKind kind, long id, Row fields) {
    ObjectNode line = JsonNodeFactory.instance.objectNode().put("request", kind.form().name());
    line.set("fields", kind.json(fields));
    kind.newKey().ifPresent(key -> line.put("key", key));
    if (hasSession) {
      line.put("id", id);
    }
    queue.add(new Line(id, (line + "\n").getBytes(StandardCharsets.UTF_8)));
    if (!isFlushPlanned) {
      // The requests of this pass of the loop share a batch.
      isFlushPlanned = true;
      loop.execute(() -> {
        isFlushPlanned = false;
        flush();
      });
    }
  }

  private void flush() {
    if (hasSession && session.isEmpty()) {
      return;
    }
    while (!queue.isEmpty()
        && inFlight < (System.nanoTime() - sentNanos < SLOW_NANOS ? IN_FLIGHT : IN_FLIGHT_MAX)) {
      post();
    }
    if (!queue.isEmpty() && !isTimerSet) {
      isTimerSet = true;
      Runnable again =
          () -> {
            isTimerSet = false;
            flush();
          };
      var _ = loop.schedule(again, SLOW_NANOS, TimeUnit.NANOSECONDS);
    }
  }

  private void post() {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    Batch batch = new Batch();
    do {
      Line line = queue.remove();
      body.writeBytes(line.json());
      batch.open.put(batch.open.size(), line.id());
    } while (!queue.isEmpty()
        && batch.open.size() < REQUESTS_MAX
        && body.size() + queue.element().json().length <= BYTES_MAX);
    inFlight++;
    sentNanos = System.nanoTime();
    String query =
        session.map(name -> "?session=" + name + "&low=" + outcomes.session().low()).orElse("");
    pool.post("/v1/batch" + query, Optional.empty(), body.toByteArray(), batch);
  }

  @Override
  public void close() {
    queue.clear();
    pool.close();
  }

  private final class Batch implements HttpPool.Listener {
    /** The ids of the requests without a line in the response, by their index. */
    final Map<Integer, Long> open = new LinkedHashMap<>();

    @Override
    public void line(JsonNode line) {
      Long id = open.remove(line.path("index").asInt(-1));
      if (id != null) {
        outcomes.end(
            id, line.path("status").asInt(), line.has("problem") ? line.get("problem") : line);
      }
    }

    @Override
    public void ended(int status, JsonNode body) {
      open.values().forEach(id -> outcomes.end(id, status, body));
      inFlight--;
      flush();
    }
  }
}
