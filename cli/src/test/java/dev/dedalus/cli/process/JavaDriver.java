package dev.dedalus.cli.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.ClientSecurity;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.client.NamedReply;
import dev.dedalus.client.RequestException;
import dev.dedalus.client.Retries;
import dev.dedalus.value.Value;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The program that {@link ClientDriver} starts for the Java client: URL TIMEOUT_SECONDS */
final class JavaDriver {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final PrintStream output = new PrintStream(System.out, true, StandardCharsets.UTF_8);
  private final Map<Integer, CompletableFuture<NamedReply>> calls = new HashMap<>();
  private final InetSocketAddress router;
  private @Nullable DedalusClient client;
  private Duration timeout;
  private int tokenMillis;

  private JavaDriver(URI url, Duration timeout) {
    this.router = new InetSocketAddress(InetAddress.getLoopbackAddress(), url.getPort());
    this.timeout = timeout;
  }

  static void main(String[] arguments) throws IOException {
    JavaDriver driver =
        new JavaDriver(URI.create(arguments[0]), Duration.ofSeconds(Long.parseLong(arguments[1])));
    var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      driver.run(JSON.readTree(line));
    }
    driver.close();
  }

  private void run(JsonNode line) throws IOException {
    int number = line.path("number").asInt();
    switch (line.path("command").asText()) {
      case "call" -> call(number, line);
      case "cancel" -> Objects.requireNonNull(calls.get(number)).cancel(true);
      case "reopen" -> {
        close();
        timeout = Duration.ofSeconds(line.path("timeout").asLong());
        tokenMillis = line.path("tokenMillis").asInt();
        report(number, "reopened", null, System.nanoTime());
      }
      default -> report(number, "used", resources(), System.nanoTime());
    }
  }

  /** Unlike the other clients, this one cannot be created while the router is down. */
  private DedalusClient client() {
    if (client == null) {
      Duration attempt = Duration.ofSeconds(Math.clamp(timeout.toSeconds() / 3, 1, 10));
      AtomicInteger tokens = new AtomicInteger();
      int slowMillis = tokenMillis;
      client =
          DedalusClient.connect(
              router,
              ClientOptions.newSession().withTimeout(attempt).withOutstandingMax(100_000),
              ClientSecurity.NONE.withTokens(() -> {
                pause(tokens.incrementAndGet() % 2 == 0 ? slowMillis : 0);
                return "token";
              }),
              Retries.within(timeout.minus(attempt)));
    }
    return client;
  }

  private void close() {
    if (client != null) {
      client.close();
      client = null;
    }
  }

  private static void pause(int millis) {
    LockSupport.parkNanos(Duration.ofMillis(millis).toNanos());
  }

  private void call(int number, JsonNode line) {
    DedalusClient open = client();
    long began = System.nanoTime();
    Duration wait = Duration.ofSeconds(line.path("wait").asLong());
    CompletableFuture<NamedReply> future;
    try {
      future = open.call(line.path("request").asText(), members(line.path("fields")), wait);
    } catch (IllegalArgumentException _) {
      report(number, "not sent", null, began);
      return;
    }
    calls.put(number, future);
    Thread caller = Thread.currentThread();
    int callbackMillis = line.path("callbackMillis").asInt();
    var _ =
        future.whenComplete((reply, failure) -> {
          if (failure == null) {
            report(number, reply.name(), plain(reply.fields()), began);
          } else {
            report(number, kind(failure), null, began);
          }
          // A future that is cancelled, or is already complete, runs its callback on the caller.
          if (callbackMillis > 0 && !Thread.currentThread().equals(caller)) {
            pause(callbackMillis);
            var _ = open.call("read", Map.of("name", "")).exceptionally(_ -> reply).join();
          }
        });
  }

  private static String kind(Throwable failure) {
    if (failure instanceof CancellationException) {
      return "cancelled";
    }
    var reason = ((RequestException) Objects.requireNonNull(failure.getCause())).reason();
    return switch (reason) {
      case STOPPING -> "not sent";
      case TOO_LARGE -> "size";
      default -> reason.mayHaveTakenEffect() ? "unknown" : reason.code();
    };
  }

  private static Map<String, Object> members(JsonNode json) {
    Map<String, Object> members = new LinkedHashMap<>();
    for (Map.Entry<String, JsonNode> member : json.properties()) {
      String text = member.getValue().asText();
      members.put(
          member.getKey(),
          switch (member.getKey()) {
            case "place" ->
                text.equals("nobody") ? Value.NodeValue.NOBODY : new Value.NodeValue("server", 0);
            case "who" ->
                new Value.ClientValue(
                    HexFormat.fromHexDigitsToLong(text, 7, 23),
                    HexFormat.fromHexDigitsToLong(text, 23, 39));
            default -> given(member.getValue());
          });
    }
    return members;
  }

  /** Java has no invalid UTF-8, but half a surrogate pair is no Unicode either. */
  private static Object given(JsonNode json) {
    return switch (json.getNodeType()) {
      case NULL -> Optional.empty();
      case NUMBER -> json.longValue();
      case BOOLEAN -> json.booleanValue();
      case STRING -> json.textValue();
      case ARRAY -> json.valueStream().map(JavaDriver::given).toList();
      default -> {
        String tag = json.isEmpty() ? "" : json.fieldNames().next();
        yield switch (tag) {
          case "$bytes" -> HexFormat.of().parseHex(json.path(tag).asText());
          case "$text" -> json.path(tag).asText() + Character.MIN_HIGH_SURROGATE;
          case "$float" -> Double.valueOf(json.path(tag).asText());
          case "$set", "$tuple" -> given(json.path(tag));
          default -> members(json);
        };
      }
    };
  }

  /** Returns an object that Jackson writes as a plain call has it. */
  private static @Nullable Object plain(Object value) {
    return switch (value) {
      case Optional<?> optional -> optional.map(JavaDriver::plain).orElse(null);
      case List<?> list -> list.stream().map(JavaDriver::plain).toList();
      case Map<?, ?> map -> {
        Map<Object, @Nullable Object> members = new LinkedHashMap<>();
        map.forEach((name, member) -> members.put(name, plain(member)));
        yield members;
      }
      case Value address -> address.toString();
      default -> value;
    };
  }

  /** Counts only the client's own threads, and only connections to the router. */
  private Map<String, Long> resources() throws IOException {
    client();
    String peer = ":%04X 01 ".formatted(router.getPort());
    long sockets = 0;
    for (String table : List.of("/proc/self/net/tcp", "/proc/self/net/tcp6")) {
      if (Files.exists(Path.of(table))) {
        try (Stream<String> lines = Files.lines(Path.of(table))) {
          sockets += lines.filter(line -> line.contains(peer)).count();
        }
      }
    }
    long threads =
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().matches("dedalus.*|multiThreadIo.*"))
            .count();
    return Map.of("threads", threads, "sockets", sockets);
  }

  private void report(int number, String name, @Nullable Object fields, long beganNanos) {
    ObjectNode line = JSON.createObjectNode().put("number", number).put("name", name);
    line.put("millis", Duration.ofNanos(System.nanoTime() - beganNanos).toMillis());
    output.println(
        line.set("fields", fields == null ? JSON.nullNode() : JSON.valueToTree(fields)).toString());
  }
}
