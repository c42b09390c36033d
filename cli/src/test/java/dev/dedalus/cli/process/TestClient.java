package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.dedalus.cli.process.ClientDriver.Outcome;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.ClientSecurity;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.RequestException;
import dev.dedalus.client.Retries;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The client library of one language. Those for Go and Python run in their driver programs. */
sealed interface TestClient extends AutoCloseable {
  /** Counters, and a request that waits until one exists. Its argument is {@code survives}. */
  String COUNTERS =
      """
      program counters;
      request add(name: string, pad: string = "") sharded by name -> total;
      request read(name: string) sharded by name -> total, otherwise missing waits;
      reply total(n: int);
      reply missing() status 404;
      service counting survives %d {
        table counter(name: string, n: int) key (name) sharded by name;
        counter{name, n: 1}     :+ add{name}, !counter{name}.
        counter{name, n: n + 1} :+ add{name}, counter{name, n}.
        total{n: 1}             :~ add{name}, !counter{name}.
        total{n: n + 1}         :~ add{name}, counter{name, n}.
        total{n}                :~ read{name}, counter{name, n}.
      }
      """;

  Path SOURCES = CliProcess.ROOT.resolve("clients");

  /**
   * Returns the reply's name with its field {@code n}, the kind of a problem, "unknown" or "not
   * sent".
   */
  CompletableFuture<String> send(String request, Map<String, ?> fields, int waitSeconds);

  default String call(String request, String name) throws Exception {
    return send(request, Map.of("name", name), 0).get();
  }

  @Override
  void close();

  /** Starts a client. The Go and Python ones can have the files of a CA and a token. */
  static TestClient start(String language, String url, int timeoutSeconds, Path... files)
      throws IOException {
    if (language.equals("java")) {
      return new Java(
          DedalusClient.connect(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), URI.create(url).getPort()),
              ClientOptions.newSession(),
              ClientSecurity.NONE,
              Retries.within(Duration.ofSeconds(timeoutSeconds))));
    }
    return new Driver(ClientDriver.start(language, url, timeoutSeconds, files));
  }

  record Java(DedalusClient client) implements TestClient {
    @Override
    public CompletableFuture<String> send(String request, Map<String, ?> fields, int waitSeconds) {
      return client
          .call(request, fields, Duration.ofSeconds(waitSeconds))
          .thenApply(reply -> reply.name() + " " + reply.fields().getOrDefault("n", 0))
          .exceptionally(failure -> {
            RefusalReason reason =
                assertInstanceOf(RequestException.class, failure.getCause()).reason();
            return reason.mayHaveTakenEffect() ? "unknown" : reason.code();
          });
    }

    @Override
    public void close() {
      client.close();
    }
  }

  record Driver(ClientDriver driver) implements TestClient {
    @Override
    public CompletableFuture<String> send(String request, Map<String, ?> fields, int waitSeconds) {
      return driver.start(request, fields, waitSeconds).outcome().thenApply(Outcome::summary);
    }

    @Override
    public void close() {
      driver.close();
    }
  }
}
