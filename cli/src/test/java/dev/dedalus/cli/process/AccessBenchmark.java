package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.admin.access.RandomToken;
import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.cli.Main;
import dev.dedalus.load.Targets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the binding's token and TLS cost a router of {@code store} for single HTTP calls from wrk.
 * One router admits all variants and serves them in turns, so they share its compiled code.
 */
class AccessBenchmark {
  private static final int WARM_UP_ROUNDS = 15;

  /** The host's speed varies by a tenth within seconds, so the turns are short and many. */
  private static final int ROUNDS = Integer.getInteger("rounds", 120);

  private static final int TLS_ROUNDS = 4;

  /** A turn with TLS is long, so that its handshakes do not count. */
  private static final int TLS_SECONDS = 8;

  private static final Pattern REQUESTS = Pattern.compile("([0-9]+) requests in");
  private static final String SCRIPT =
      """
      wrk.method = "POST"
      wrk.headers["Content-Type"] = "application/json"
      wrk.body = '{"bucket": "b", "key": "k"}'
      """;

  private enum Variant {
    ANONYMOUS,
    TOKEN,
    TOKEN_AND_TLS
  }

  private final String token = RandomToken.generate();

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path files = Path.of("");

  @Test
  void theTokenAddsAtMostThreePercent() throws Exception {
    Files.writeString(files.resolve("get.lua"), SCRIPT);
    try (Running store = start()) {
      var _ = ratio(store, Variant.TOKEN_AND_TLS, 2, TLS_SECONDS);
      var _ = ratio(store, Variant.TOKEN, WARM_UP_ROUNDS, 1);
      Ratio ofToken = ratio(store, Variant.TOKEN, ROUNDS, 1);
      System.out.println("token: " + ofToken);
      System.out.println(
          "token and TLS: " + ratio(store, Variant.TOKEN_AND_TLS, TLS_ROUNDS, TLS_SECONDS));
      Targets.check(ofToken.mean() <= 1.03, "the token raises a router's CPU time by " + ofToken);
    }
  }

  /** The geometric mean of the rounds' ratios to anonymous calls, with its standard error. */
  private record Ratio(double mean, double error, double anonymousMicros) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%.3f +- %.3f times %.1f us", mean, error, anonymousMicros);
    }
  }

  private Ratio ratio(Running store, Variant variant, int rounds, int seconds) throws Exception {
    double[] logs = new double[rounds];
    double anonymous = 0;
    for (int round = 0; round < rounds; round++) {
      List<Variant> turns = List.of(Variant.ANONYMOUS, variant);
      for (Variant turn : round % 2 == 0 ? turns : turns.reversed()) {
        double micros = cpuMicrosPerCall(store, turn, seconds);
        logs[round] += Math.log(turn == variant ? micros : 1 / micros);
        anonymous += turn == variant ? 0 : micros / rounds;
      }
    }
    double mean = Arrays.stream(logs).average().orElseThrow();
    double squares = Arrays.stream(logs).map(log -> (log - mean) * (log - mean)).sum();
    return new Ratio(
        Math.exp(mean), Math.exp(mean) * Math.sqrt(squares / (rounds - 1) / rounds), anonymous);
  }

  private Running start() throws IOException {
    Path tls = TestAuthority.create("routers").issue("localhost").writeTo(files.resolve("tls"));
    AccessFile access =
        new AccessFile(Optional.empty(), List.of(AccessFile.hash(token)), List.of(), true, true);
    List<String> command = new ArrayList<>();
    CliProcess.java().stream().filter(word -> !word.contains("Tiered")).forEach(command::add);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of("run", "--base", "--temporary", "--output=json"));
    command.add("--tls-cert=" + tls.resolve("tls.crt"));
    command.add("--tls-key=" + tls.resolve("tls.key"));
    command.add("--access=" + Files.writeString(files.resolve("access.json"), access.toJson()));
    command.add("crds/samples/store.yaml");
    return Running.of(CliProcess.startOtherBuildIn(CliProcess.ROOT, temporary, command), temporary);
  }

  private double cpuMicrosPerCall(Running store, Variant variant, int seconds) throws Exception {
    List<String> wrk = new ArrayList<>(List.of("wrk", "-t1", "-c64", "-d" + seconds + "s"));
    wrk.add("-s" + files.resolve("get.lua"));
    if (variant != Variant.ANONYMOUS) {
      wrk.add("-HAuthorization: Bearer " + token);
    }
    String scheme = variant == Variant.TOKEN_AND_TLS ? "https" : "http";
    wrk.add(scheme + "://127.0.0.1:" + store.clientPort() + "/v1/requests/get");

    long before = cpuNanos(store);
    Process load = new ProcessBuilder(wrk).redirectErrorStream(true).start();
    String report = new String(load.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, load.waitFor(), report);
    assertFalse(report.contains("Non-2xx"), report);
    Matcher requests = REQUESTS.matcher(report);
    assertTrue(requests.find(), report);
    return (cpuNanos(store) - before) / 1e3 / Long.parseLong(requests.group(1));
  }

  private static long cpuNanos(Running store) {
    long router = store.member("router-0").path("process").asLong();
    return ProcessHandle.of(router).orElseThrow().info().totalCpuDuration().orElseThrow().toNanos();
  }
}
