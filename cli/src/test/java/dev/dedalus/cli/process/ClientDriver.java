package dev.dedalus.cli.process;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A client library in a process of its own. A library joins {@link ClientContractIT} with a driver
 * program and an entry in {@link #LIBRARIES}.
 *
 * <p>Each line of a driver's input is a JSON object with a {@code command} and a {@code number}, as
 * the methods here write them. Calls run concurrently. Every command except {@code cancel} ends
 * with a line of output that has its {@code number} and the members of an {@link Outcome}.
 *
 * <p>In the fields of a call, an object with a single member stands for a value of the driver's
 * language: {@code $bytes} and {@code $text} have the hexadecimal bytes of a byte array or a
 * string, {@code $float} has a number as text, and {@code $set} and {@code $tuple} have an array.
 */
final class ClientDriver implements AutoCloseable {
  static final List<String> LIBRARIES = List.of("go", "python", "python-asyncio", "java");
  static final List<String> HTTP_LIBRARIES = LIBRARIES.subList(0, 3);

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Outcome EXITED = new Outcome("the driver has exited", JSON.nullNode(), 0);

  private final Process process;
  private final PrintStream input;
  private final Map<Integer, CompletableFuture<Outcome>> open = new ConcurrentHashMap<>();
  private final AtomicInteger last = new AtomicInteger();
  private volatile boolean hasExited;

  /**
   * How a call has ended.
   *
   * @param name the reply's name, the kind of a problem, "unknown", "not sent" or "cancelled"
   * @param fields a JSON null without a reply
   * @param millis the duration of the call, as the driver has measured it
   */
  record Outcome(String name, JsonNode fields, long millis) {
    /** Returns the name, followed by the field {@code n} if this is a reply. */
    String summary() {
      return fields.isObject() ? name + " " + fields.path("n").asLong() : name;
    }
  }

  record Call(int number, CompletableFuture<Outcome> outcome) {
    /** Waits far longer than any test's deadline, so that a hang fails the test. */
    Outcome await() {
      return outcome.orTimeout(150, TimeUnit.SECONDS).join();
    }
  }

  /** What the driver's process uses. A goroutine counts as a thread. */
  record Resources(int threads, int sockets) {}

  /** How the program makes a call, if its library offers a choice. */
  sealed interface Style {
    /** It blocks a thread, and cannot be cancelled. */
    record Blocking() implements Style {}

    /** Unless the time is 0, a callback sleeps so long and then makes a call of its own. */
    record Future(int callbackMillis) implements Style {}
  }

  private ClientDriver(Process process) {
    this.process = process;
    input = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    Thread.ofPlatform().daemon().start(this::read);
  }

  /** Starts a driver, optionally with the files of a CA and a token. */
  static ClientDriver start(String library, String url, int timeoutSeconds, Path... files)
      throws IOException {
    List<String> words =
        new ArrayList<>(
            switch (library) {
              case "go" -> List.of("go", "run", "-trimpath", "./internal/driver");
              case "python" -> List.of("python3", "-B", "-m", "tests.driver", "blocking");
              case "python-asyncio" -> List.of("python3", "-B", "-m", "tests.driver", "asyncio");
              case "java" ->
                  List.of(
                      "java",
                      "-cp",
                      System.getProperty("java.class.path"),
                      JavaDriver.class.getName());
              default -> throw new IllegalArgumentException(library);
            });
    CliProcess.assumeInstalled(words.getFirst());
    words.addAll(List.of(url, Integer.toString(timeoutSeconds)));
    Stream.of(files).map(Path::toString).forEach(words::add);
    ProcessBuilder driver =
        new ProcessBuilder(words)
            .directory(TestClient.SOURCES.resolve(library.replaceAll("-asyncio|java", "")).toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    driver.environment().put("CGO_ENABLED", "0");
    return new ClientDriver(driver.start());
  }

  /** Starts a call. One in eight blocks, so that both styles meet in every test. */
  Call start(String request, Map<String, ?> fields, int waitSeconds) {
    Style style = last.get() % 8 == 0 ? new Style.Blocking() : new Style.Future(0);
    return start(request, fields, waitSeconds, style);
  }

  Call start(String request, Map<String, ?> fields, int waitSeconds, Style style) {
    return command(
        "call",
        Map.of(
            "request", request,
            "fields", fields,
            "wait", waitSeconds,
            "blocks", style instanceof Style.Blocking,
            "callbackMillis", style instanceof Style.Future(int millis) ? millis : 0));
  }

  void cancel(Call call) {
    write("cancel", call.number(), Map.of());
  }

  /**
   * Closes the client, and creates another one.
   *
   * @param tokenMillis unless it is 0, the client has a token function that at times takes so long
   */
  void reopen(int timeoutSeconds, int tokenMillis) {
    var _ =
        command("reopen", Map.of("timeout", timeoutSeconds, "tokenMillis", tokenMillis)).await();
  }

  Resources resources() {
    return JSON.convertValue(command("resources", Map.of()).await().fields(), Resources.class);
  }

  private Call command(String command, Map<String, ?> arguments) {
    Call call = new Call(last.incrementAndGet(), new CompletableFuture<>());
    open.put(call.number(), call.outcome());
    write(command, call.number(), arguments);
    if (hasExited) {
      call.outcome().complete(EXITED);
    }
    return call;
  }

  private void write(String command, int number, Map<String, ?> arguments) {
    ObjectNode line = JSON.valueToTree(arguments);
    input.println(line.put("command", command).put("number", number).toString());
  }

  private void read() {
    try {
      process.inputReader(StandardCharsets.UTF_8).lines().forEach(this::complete);
    } finally {
      hasExited = true;
      open.values().forEach(call -> call.complete(EXITED));
    }
  }

  private void complete(String text) {
    try {
      JsonNode line = JSON.readTree(text);
      Objects.requireNonNull(open.remove(line.path("number").asInt()))
          .complete(
              new Outcome(
                  line.path("name").asText(), line.path("fields"), line.path("millis").asLong()));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    input.close();
    try {
      process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}
