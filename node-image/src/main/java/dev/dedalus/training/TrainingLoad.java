package dev.dedalus.training;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.Reply;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** Sends puts and gets to {@code kv} over both client protocols, and scrapes the metrics. */
final class TrainingLoad {
  private static final int OUTSTANDING = 300;
  private static final int KEYS = 10_000;

  /** The number of binary requests for each HTTP request. */
  private static final int PER_HTTP_REQUEST = 2_000;

  private static final Duration REPLY_MAX = Duration.ofMinutes(2);

  private final TrainingCluster cluster;
  private final InetSocketAddress router;
  private final SplittableRandom random = new SplittableRandom(1);

  TrainingLoad(TrainingCluster cluster) {
    this.cluster = cluster;
    this.router = new InetSocketAddress(InetAddress.getLoopbackAddress(), cluster.clientPort());
  }

  /** Returns when all requests have been answered, and throws an exception if one fails. */
  void run(int requests) throws IOException {
    ClientOptions options = ClientOptions.newSession().withTimeout(REPLY_MAX);
    try (DedalusClient client = DedalusClient.connect(router, options)) {
      Deque<CompletableFuture<Reply>> replies = new ArrayDeque<>();
      for (int sent = 0; sent < requests; sent++) {
        if (replies.size() == OUTSTANDING) {
          var _ = replies.remove().join();
        }
        Value key = Value.of(text());
        replies.add(
            random.nextBoolean()
                ? client.send("put", key, Value.of(text()))
                : client.send("get", key));
        if (sent % PER_HTTP_REQUEST == OUTSTANDING) {
          putOverHttp();
        }
      }
      replies.forEach(CompletableFuture::join);
    }
    for (PortAnnouncement process : cluster.processes()) {
      http(process.health(), "GET /metrics", "");
    }
  }

  private String text() {
    return Long.toString(1_000_000_000_000_000L + random.nextInt(KEYS));
  }

  private void putOverHttp() throws IOException {
    http(
        router,
        "POST /v1/requests/put",
        "{\"key\": \"%s\", \"value\": \"%s\"}".formatted(text(), text()));
  }

  /** The runtime of the node image has no HTTP client. */
  private static void http(InetSocketAddress address, String methodAndPath, String body)
      throws IOException {
    String request =
        String.join(
            "\r\n",
            methodAndPath + " HTTP/1.1",
            "Host: 127.0.0.1",
            "Connection: close",
            "Content-Type: application/json",
            "Content-Length: " + body.length(),
            "",
            body);
    try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
      socket.setSoTimeout((int) REPLY_MAX.toMillis());
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      // A busy build host can exceed the router's timeout, which is no reason to fail the build.
      if (!response.startsWith("HTTP/1.1 200") && !response.startsWith("HTTP/1.1 504")) {
        throw new IOException(methodAndPath + " failed: " + response);
      }
    }
  }
}
