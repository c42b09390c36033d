package dev.dedalus.cli.overload;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RequestException;
import dev.dedalus.load.Load;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Clients that send their first requests at the same instant, and further ones for some time. */
final class Burst {
  static final int PIPELINED = 4;
  private static final int SESSIONS_MAX = 8;
  private static final int BATCH_MAX = 1024;

  /**
   * The router may not read all bodies at once, so the clients cannot wait for each other forever.
   */
  private static final Duration GATHERING_MAX = Duration.ofSeconds(2);

  private static final Duration BACKOFF = Duration.ofMillis(500);
  private static final Duration NOT_READING = Duration.ofSeconds(4);

  /** How the clients send their requests. */
  enum Style {
    HTTP,
    KEYED,
    BINARY,
    SLOW_READERS,
    BATCHES,
    UNREAD_BATCHES
  }

  /** The requests of a burst, which many threads ask for. */
  interface Source {
    Request request(int index);

    default void observe(int index, Response response) {}
  }

  private final InetSocketAddress router;
  private final int clients;
  private final Source source;
  private final Deadline end;
  private final AtomicInteger next = new AtomicInteger();
  private final Map<String, Integer> outcomes = new ConcurrentSkipListMap<>();

  private Burst(InetSocketAddress router, int clients, Duration duration, Source source) {
    this.router = router;
    this.clients = clients;
    this.source = source;
    end = Deadline.after(duration);
  }

  /** Sends one HTTP request for each client, and counts the statuses. */
  static Map<String, Integer> once(Deployment service, int clients, Source source) {
    return send(service, Style.HTTP, clients, Duration.ZERO, source);
  }

  /** Runs a burst, and counts the statuses and binary refusals. A binary reply counts as 200. */
  static Map<String, Integer> send(
      Deployment service, Style style, int clients, Duration duration, Source source) {
    Burst burst = new Burst(service.address(), clients, duration, source);
    switch (style) {
      case HTTP, KEYED -> burst.overHttp(style == Style.KEYED);
      case BINARY -> burst.inSessions();
      case SLOW_READERS -> burst.withoutReading();
      case BATCHES, UNREAD_BATCHES -> burst.inBatches(style == Style.BATCHES);
    }
    return burst.outcomes;
  }

  private void overHttp(boolean keyed) {
    AtomicInteger missing = new AtomicInteger(clients);
    var gathered =
        new CompletableFuture<Boolean>()
            .completeOnTimeout(false, GATHERING_MAX.toMillis(), TimeUnit.MILLISECONDS);
    Runnable gather =
        () -> {
          if (missing.decrementAndGet() == 0) {
            gathered.complete(true);
          }
          gathered.join();
        };
    Load.complete(
        clients,
        clients,
        (_, _) -> {
          try (HttpConnection connection = new HttpConnection(router)) {
            repeat(index -> {
              Request request = source.request(index);
              Response response = connection.ask(keyed ? request.withNewKey() : request, gather);
              source.observe(index, response);
              return Integer.toString(response.status());
            });
          }
        });
  }

  /** Sends as many requests as the other styles do, over a few connections. */
  private void inBatches(boolean reads) {
    int connections = Math.min(clients, SESSIONS_MAX);
    int size = Math.min(BATCH_MAX, clients / connections * (reads ? 1 : PIPELINED));
    Load.complete(
        connections,
        connections,
        (_, _) -> {
          try (BatchClient client = new BatchClient(router)) {
            do {
              List<Request> requests =
                  Stream.generate(() -> source.request(next.getAndIncrement()))
                      .limit(size)
                      .toList();
              List<String> statuses =
                  reads ? client.ask(requests) : client.sendWithoutReading(requests, NOT_READING);
              statuses.forEach(status -> outcomes.merge(status, 1, Integer::sum));
              if (!statuses.contains("200")) {
                LockSupport.parkNanos(Math.min(BACKOFF.toNanos(), end.remaining().toNanos()));
              }
            } while (reads && !end.hasPassed());
          }
        });
  }

  private void inSessions() {
    List<DedalusClient> sessions = new ArrayList<>();
    try {
      ClientOptions options = ClientOptions.newSession().withTimeout(source.request(0).timeout());
      while (sessions.size() < Math.min(clients, SESSIONS_MAX)) {
        sessions.add(DedalusClient.connect(router, options));
      }
      Load.complete(
          clients,
          clients,
          (_, client) ->
              repeat(index -> ask(sessions.get(client % sessions.size()), source.request(index))));
    } finally {
      sessions.forEach(DedalusClient::close);
    }
  }

  private static String ask(DedalusClient session, Request request) {
    try {
      session.send(request.name(), request.values()).orTimeout(1, TimeUnit.MINUTES).join();
      return "200";
    } catch (CompletionException failure) {
      if (failure.getCause() instanceof RequestException refusal) {
        return refusal.reason().name();
      }
      throw failure;
    }
  }

  private void withoutReading() {
    Deadline leave = Deadline.after(NOT_READING);
    Load.complete(
        clients,
        clients,
        (_, _) -> {
          try (HttpConnection connection = new HttpConnection(router)) {
            connection.sendWithoutReading(
                Stream.generate(() -> source.request(next.getAndIncrement()))
                    .limit(PIPELINED)
                    .toList(),
                leave);
            outcomes.merge("unread", PIPELINED, Integer::sum);
          } catch (IOException broken) {
            outcomes.merge("0", 1, Integer::sum);
          }
        });
  }

  private void repeat(IntFunction<String> ask) {
    do {
      String outcome = ask.apply(next.getAndIncrement());
      outcomes.merge(outcome, 1, Integer::sum);
      if (!outcome.equals("200")) {
        LockSupport.parkNanos(Math.min(BACKOFF.toNanos(), end.remaining().toNanos()));
      }
    } while (!end.hasPassed());
  }
}
