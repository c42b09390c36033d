package dev.dedalus.e2e;

import dev.dedalus.load.Load;
import dev.dedalus.load.RetryingClient;
import dev.dedalus.load.RetryingClient.Policy;
import dev.dedalus.load.Transport.Attempt;
import dev.dedalus.testcluster.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Clients on a host of the cluster. Each writes versions of one item to a {@code quorum-write}. */
final class ItemWriters implements AutoCloseable {
  private static final Duration WAIT_MAX = Duration.ofMinutes(1);

  private final RetryingClient http;
  private final Load load;

  private ItemWriters(RetryingClient http, int clients) {
    long[] versions = new long[clients + 1];
    this.http = http;
    this.load =
        new Load(
            clients,
            0,
            (client, _) ->
                http.ask(
                    "put",
                    Map.of("item", "" + client, "version", ++versions[client], "content", "YQ==")));
  }

  /** Starts one client that turns to the next router after a second without an answer. */
  static ItemWriters withFailover(
      TestCluster cluster, int host, List<String> routers, boolean idempotencyKeys) {
    List<String> options = List.of("--connect-timeout", "0.5", "--max-time", "1.5");
    return new ItemWriters(
        new RetryingClient(
            new CurlTransport(cluster, host, options),
            routers.stream().map("http://"::concat).toList(),
            new Policy(1, 0, idempotencyKeys, true)),
        1);
  }

  /** Starts clients of a Service on the first host. They send no idempotency keys. */
  static ItemWriters ofService(
      TestCluster cluster, String url, int clients, int timeoutSeconds, String... curlOptions) {
    List<String> options = new ArrayList<>(List.of(curlOptions));
    options.addAll(List.of("--max-time", String.valueOf(timeoutSeconds + 5)));
    return new ItemWriters(
        new RetryingClient(
            new CurlTransport(cluster, 1, options),
            List.of(url),
            new Policy(timeoutSeconds, 0, false, false)),
        clients);
  }

  /** Waits for further answers. */
  void await(int more) {
    load.awaitAnswers(more, WAIT_MAX);
  }

  /** Returns every attempt that was not answered. */
  List<Attempt> failures() {
    return http.failures();
  }

  /** Returns the attempts that a router may have accepted, but did not answer. */
  List<Attempt> lost() {
    return failures().stream().filter(attempt -> !attempt.refused()).toList();
  }

  /** Prints the figures that the performance page quotes. They depend on the machine. */
  void report(String scenario) {
    System.err.printf("%s: %s, %s%n", scenario, http.summary(), load.takeWaits());
  }

  @Override
  public void close() {
    try (http) {
      load.stop();
    }
  }
}
