package dev.dedalus.cli.process;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** An HTTP proxy in front of a router, which spoils the next batches as a test says. */
final class FaultyProxy implements AutoCloseable {
  enum Fault {
    /** Answers 503 although the batch has run, as Envoy can. */
    UNAVAILABLE,
    /** Ends the response without the lines of a batch that has run. */
    TRUNCATED,
    /** Makes the router reject the whole batch. */
    REJECTED,
    /** Answers as a router without memory does. */
    BUSY
  }

  final Queue<Fault> faults = new ConcurrentLinkedQueue<>();
  final AtomicInteger batches = new AtomicInteger();

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final HttpClient http = HttpClient.newHttpClient();
  private final String router;

  FaultyProxy(String router) throws IOException {
    this.router = router;
    server.setExecutor(Thread.ofPlatform().daemon()::start);
    server.createContext("/", this::forward);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void forward(HttpExchange call) throws IOException {
    boolean isBatch = call.getRequestURI().getPath().equals("/v1/batch");
    Fault fault = isBatch ? faults.poll() : null;
    batches.addAndGet(isBatch ? 1 : 0);
    byte[] body = call.getRequestBody().readAllBytes();
    if (fault == Fault.BUSY) {
      respond(
          call, 429, "{\"type\": \"urn:dedalus:problem:busy\", \"status\": 429, \"detail\": \"\"}");
      return;
    }
    URI uri =
        URI.create(router + call.getRequestURI() + (fault == Fault.REJECTED ? "&integers=x" : ""));
    HttpResponse<String> response =
        http.sendAsync(
                HttpRequest.newBuilder(uri)
                    .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                    .build(),
                HttpResponse.BodyHandlers.ofString())
            .join();
    if (fault == Fault.UNAVAILABLE) {
      respond(call, 503, "{\"type\": \"stopping\", \"status\": 503, \"detail\": \"\"}");
    } else {
      respond(call, response.statusCode(), fault == Fault.TRUNCATED ? "\n" : response.body());
    }
  }

  private static void respond(HttpExchange call, int status, String body) throws IOException {
    try (call) {
      call.sendResponseHeaders(status, 0);
      call.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    }
  }

  @Override
  public void close() {
    server.stop(0);
    http.shutdownNow();
  }
}
