package dev.dedalus.cli.overload;

import dev.dedalus.load.Load;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Clients that each send one request after the other over their own connection, until closed. */
final class Clients implements AutoCloseable {
  private final List<HttpConnection> connections;
  private final AtomicInteger next = new AtomicInteger();
  private final Load load;

  /** Starts clients that fail the test if they get any other outcome than these. */
  Clients(Deployment service, int count, IntFunction<Request> requests, String... outcomes) {
    connections =
        Stream.generate(() -> new HttpConnection(service.address())).limit(count).toList();
    load =
        new Load(
            count,
            0,
            (client, _) ->
                connections
                    .get(client - 1)
                    .ask(requests.apply(next.getAndIncrement()))
                    .require(outcomes));
  }

  /** Returns the number of requests that have been answered, at least. */
  int answered() {
    return next.get() - connections.size();
  }

  /** Waits for further responses, and returns the waits since the previous call. */
  Load.Waits await(int responses) {
    load.awaitAnswers(responses, Duration.ofMinutes(1));
    return load.takeWaits();
  }

  @Override
  public void close() {
    try {
      load.close();
    } finally {
      connections.forEach(HttpConnection::close);
    }
  }
}
