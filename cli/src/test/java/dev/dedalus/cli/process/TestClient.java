package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.ClientSecurity;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.RequestException;
import dev.dedalus.client.Retries;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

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
    List<String> words =
        new ArrayList<>(
            language.equals("go")
                ? List.of("go", "run", "-trimpath", "./internal/driver")
                : List.of("python3", "-B", "-m", "tests.driver"));
    CliProcess.assumeInstalled(words.getFirst());
    words.addAll(List.of(url, Integer.toString(timeoutSeconds)));
    Stream.of(files).map(Path::toString).forEach(words::add);
    ProcessBuilder driver =
        new ProcessBuilder(words)
            .directory(SOURCES.resolve(language).toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    driver.environment().put("CGO_ENABLED", "0");
    return new Driver(driver.start());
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

  final class Driver implements TestClient {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Process process;
    private final PrintStream input;
    private final Map<Integer, CompletableFuture<String>> open = new ConcurrentHashMap<>();
    private final AtomicInteger last = new AtomicInteger();

    private Driver(Process process) {
      this.process = process;
      input = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
      Thread.ofPlatform().daemon().start(this::read);
    }

    private void read() {
      process
          .inputReader()
          .lines()
          .map(line -> line.split(" ", 2))
          .forEach(words ->
              Objects.requireNonNull(open.remove(Integer.valueOf(words[0]))).complete(words[1]));
      open.values().forEach(call -> call.complete("the driver has exited"));
    }

    @Override
    public CompletableFuture<String> send(String request, Map<String, ?> fields, int waitSeconds) {
      CompletableFuture<String> outcome = new CompletableFuture<>();
      int number = last.incrementAndGet();
      open.put(number, outcome);
      input.println(
          JSON.valueToTree(
                  Map.of(
                      "number", number, "request", request, "fields", fields, "wait", waitSeconds))
              .toString());
      return outcome;
    }

    @Override
    public void close() {
      input.close();
      process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
    }
  }
}
