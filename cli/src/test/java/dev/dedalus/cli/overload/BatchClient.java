package dev.dedalus.cli.overload;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Sends requests at once, in as few batches as their size allows. */
final class BatchClient implements AutoCloseable {
  private static final int BYTES_MAX = 1 << 20;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final InetSocketAddress router;

  BatchClient(InetSocketAddress router) {
    this.router = router;
  }

  /** Returns the status of each line and of each rejected batch, and 0 for a broken connection. */
  List<String> ask(List<Request> requests) throws IOException {
    var reading =
        post(requests).stream()
            .map(call ->
                call.handleAsync(
                    (response, broken) -> broken == null ? statuses(response) : List.of("0"),
                    Thread.ofPlatform().daemon()::start))
            .toList();
    return reading.stream().flatMap(one -> one.join().stream()).toList();
  }

  /** Leaves the responses unread for some time. */
  List<String> sendWithoutReading(List<Request> requests, Duration time) throws IOException {
    var _ = post(requests);
    Deadline leave = Deadline.after(time);
    while (!leave.hasPassed()) {
      LockSupport.parkNanos(leave.remaining().toNanos());
    }
    return Collections.nCopies(requests.size(), "unread");
  }

  private static List<String> statuses(HttpResponse<InputStream> response) {
    try (var lines = Request.JSON.readerFor(JsonNode.class).<JsonNode>readValues(response.body())) {
      List<String> statuses = new ArrayList<>();
      while (lines.hasNextValue()) {
        statuses.add(lines.nextValue().required("status").asText());
      }
      return Collections.unmodifiableList(statuses);
    } catch (IOException broken) {
      return List.of("0");
    }
  }

  private List<CompletableFuture<HttpResponse<InputStream>>> post(List<Request> requests)
      throws IOException {
    List<ByteArrayOutputStream> bodies = new ArrayList<>();
    for (Request request : requests) {
      byte[] line =
          Request.JSON.writeValueAsBytes(
              Map.of("request", request.name(), "fields", request.fields()));
      if (bodies.isEmpty() || bodies.getLast().size() + line.length >= BYTES_MAX) {
        bodies.add(new ByteArrayOutputStream());
      }
      bodies.getLast().writeBytes(line);
      bodies.getLast().write('\n');
    }
    URI uri =
        URI.create(
            "http://127.0.0.1:%d/v1/batch?timeout=%dms"
                .formatted(router.getPort(), requests.getFirst().timeout().toMillis()));
    return bodies.stream()
        .map(body ->
            HttpRequest.newBuilder(uri)
                .timeout(Duration.ofMinutes(1))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray()))
                .build())
        .map(call -> http.sendAsync(call, HttpResponse.BodyHandlers.ofInputStream()))
        .toList();
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
