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
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the binding's token and TLS cost a router of {@code store} for single HTTP calls from wrk.
 * One router admits all variants and serves them in turns, so they share its compiled code.
 */
class AccessBenchmark {
  private static final int WARM_UP_ROUNDS = 6;
  private static final int ROUNDS = Integer.getInteger("rounds", 21);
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
    Map<Variant, List<Double>> micros = new EnumMap<>(Variant.class);
    try (Running store = start()) {
      for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
        for (int turn = 0; turn < Variant.values().length; turn++) {
          Variant variant = Variant.values()[Math.floorMod(round + turn, Variant.values().length)];
          double measured = cpuMicrosPerCall(store, variant);
          if (round >= 0) {
            micros.computeIfAbsent(variant, _ -> new ArrayList<>()).add(measured);
          }
        }
      }
    }
    micros.forEach((variant, all) ->
        System.out.printf(
            Locale.ROOT,
            "%-14s %6.2f us per call, ratio %.3f%n",
            variant,
            median(all),
            ratio(micros, variant)));
    double ratio = ratio(micros, Variant.TOKEN);
    Targets.check(ratio <= 1.03, "the token raises a router's CPU time by the factor " + ratio);
  }

  /** The median of the rounds' ratios to anonymous calls, because a host's speed drifts. */
  private static double ratio(Map<Variant, List<Double>> micros, Variant variant) {
    List<Double> own = micros.getOrDefault(variant, List.of());
    List<Double> base = micros.getOrDefault(Variant.ANONYMOUS, List.of());
    return median(IntStream.range(0, ROUNDS).mapToObj(i -> own.get(i) / base.get(i)).toList());
  }

  private static double median(List<Double> values) {
    return values.stream().sorted().toList().get(values.size() / 2);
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

  private double cpuMicrosPerCall(Running store, Variant variant) throws Exception {
    List<String> wrk = new ArrayList<>(List.of("wrk", "-t1", "-c64", "-d3s"));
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
