package dev.dedalus.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A Prometheus server on the loopback interface, and its command {@code promtool}. */
final class Prometheus implements AutoCloseable {
  private static final Pattern LISTENING = Pattern.compile("Listening on.*address=([0-9.:]+)");

  private final Process process;
  private String address = "";

  private Prometheus(Process process) {
    this.process = process;
  }

  /** Starts the server with {@code prometheus.yaml} of a directory, and waits until it is ready. */
  static Prometheus start(Path directory) throws IOException, InterruptedException {
    Prometheus server =
        new Prometheus(
            new ProcessBuilder(
                    program("prometheus"),
                    "--config.file=prometheus.yaml",
                    "--storage.tsdb.path=data",
                    "--web.listen-address=127.0.0.1:0")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start());
    server.awaitReady();
    return server;
  }

  private void awaitReady() throws IOException {
    BufferedReader lines = process.inputReader(UTF_8);
    StringBuilder log = new StringBuilder();
    while (address.isEmpty() || log.indexOf("ready to receive web requests") < 0) {
      String line = lines.readLine();
      assertTrue(line != null, log::toString);
      log.append(line).append('\n');
      Matcher listening = LISTENING.matcher(log);
      address = listening.find() ? listening.group(1) : "";
    }
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          try {
            lines.transferTo(Writer.nullWriter());
          } catch (IOException closed) {
            // The server has been stopped.
          }
        });
  }

  /** Returns the values of an instant query's result, without those that are not a number. */
  List<Double> query(String expression) throws IOException {
    URI uri =
        URI.create(
            "http://" + address + "/api/v1/query?query=" + URLEncoder.encode(expression, UTF_8));
    try (var body = uri.toURL().openStream()) {
      List<Double> values = new ArrayList<>();
      for (JsonNode series : new ObjectMapper().readTree(body).at("/data/result")) {
        values.add(series.at("/value/1").asDouble(Double.NaN));
      }
      return values.stream().filter(Double::isFinite).toList();
    }
  }

  /** Runs promtool, which must succeed. */
  static void promtool(Path directory, String... arguments)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(program("promtool")));
    words.addAll(List.of(arguments));
    var _ = run(new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true));
  }

  private static synchronized String program(String name) throws IOException, InterruptedException {
    ProcessBuilder install =
        new ProcessBuilder("../e2e/install-prometheus")
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    return run(install).strip() + "/" + name;
  }

  private static String run(ProcessBuilder command) throws IOException, InterruptedException {
    Process process = command.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), command.command() + ": " + output);
    return output;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
