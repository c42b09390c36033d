package dev.dedalus.training;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.ClientSecurity;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.Reply;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import javax.net.SocketFactory;

/** Sends puts and gets to {@code store} over both client protocols, and scrapes the metrics. */
final class TrainingLoad {
  private static final int OUTSTANDING = 300;
  private static final int HTTP_CONNECTIONS = 30;
  private static final int KEYS = 10_000;

  /** The number of binary requests for each HTTP request. */
  private static final int PER_HTTP_REQUEST = 10;

  private static final Value BUCKET = Value.of("training");
  private static final Duration REPLY_MAX = Duration.ofMinutes(2);

  private final TrainingCluster cluster;
  private final TrainingCertificate certificate;
  private final InetSocketAddress router;
  private final SplittableRandom random = new SplittableRandom(1);

  TrainingLoad(TrainingCluster cluster, TrainingCertificate certificate) {
    this.cluster = cluster;
    this.certificate = certificate;
    this.router = new InetSocketAddress(InetAddress.getLoopbackAddress(), cluster.clientPort());
  }

  /** Returns when all requests have been answered, and throws an exception if one fails. */
  void run(int requests) throws IOException {
    sendBinary(requests);
    sendHttp(requests / PER_HTTP_REQUEST);
    for (PortAnnouncement process : cluster.processes()) {
      try (TrainingHttp health =
          new TrainingHttp(SocketFactory.getDefault(), process.health(), REPLY_MAX)) {
        health.send("GET /metrics", "");
        health.receive();
      }
    }
  }

  private void sendBinary(int requests) {
    ClientOptions options = ClientOptions.newSession().withTimeout(REPLY_MAX);
    ClientSecurity security =
        ClientSecurity.tls(certificate.certificate()).withServerName("localhost");
    try (DedalusClient client = DedalusClient.connect(router, options, security)) {
      Deque<CompletableFuture<Reply>> replies = new ArrayDeque<>();
      for (int sent = 0; sent < requests; sent++) {
        if (replies.size() == OUTSTANDING) {
          var _ = replies.remove().join();
        }
        Value key = Value.of(text());
        replies.add(
            random.nextBoolean()
                ? client.send("put", BUCKET, key, Value.of(text()), Value.of(0))
                : client.send("get", BUCKET, key));
      }
      replies.forEach(CompletableFuture::join);
    }
  }

  private void sendHttp(int requests) throws IOException {
    SocketFactory sockets = certificate.sockets();
    Deque<TrainingHttp> waiting = new ArrayDeque<>();
    for (int sent = 0; sent < requests; sent++) {
      TrainingHttp connection;
      if (waiting.size() == HTTP_CONNECTIONS) {
        connection = waiting.remove();
        connection.receive();
      } else {
        connection = new TrainingHttp(sockets, router, REPLY_MAX);
      }
      String key = "\"bucket\": %s, \"key\": \"%s\"".formatted(BUCKET, text());
      if (random.nextBoolean()) {
        connection.send(
            "POST /v1/requests/put", "{%s, \"value\": \"%s\", \"ttl\": 0}".formatted(key, text()));
      } else {
        connection.send("POST /v1/requests/get", "{" + key + "}");
      }
      waiting.add(connection);
    }
    for (TrainingHttp connection : waiting) {
      connection.receive();
      connection.close();
    }
  }

  private String text() {
    return Long.toString(1_000_000_000_000_000L + random.nextInt(KEYS));
  }
}
