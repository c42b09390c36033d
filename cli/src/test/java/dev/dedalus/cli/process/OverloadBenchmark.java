package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.cli.bench.Bench;
import dev.dedalus.cli.bench.BenchOptions;
import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.RequestMix;
import dev.dedalus.cli.input.InputReader;
import dev.dedalus.cli.local.CpuQuotas;
import dev.dedalus.cli.local.QuotaTarget;
import dev.dedalus.cli.running.LoadRun;
import dev.dedalus.cli.running.LocalProtocol;
import dev.dedalus.cli.running.RouterAccess;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.StopSignal;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.plan.Plan;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.router.access.ClientPortFiles;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Protocols on small machines: at their best, asked for three times as much, and afterwards. A twin
 * that is never asked too much runs beside each, as a host's speed changes by the minute. Needs
 * root on Linux; {@code -Dsamples=kv,log} chooses some.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class OverloadBenchmark {
  private static final double CORES = 0.05;
  private static final int TIMES = 3;

  /** Less is a collapse. Twins differ by more than a tenth under the same load, too. */
  private static final double KEPT_MIN = 2.0 / 3;

  private static final int OUTSTANDING = 1_200;

  /** More than a router lets wait: it has to refuse. */
  private static final int OUTSTANDING_OPEN = 20_000;

  private static final Duration SETTLING = Duration.ofSeconds(60);
  private static final Duration USUAL = Duration.ofSeconds(10);
  private static final Duration OVERLOADED = Duration.ofSeconds(60);
  private static final Duration RECOVERY = Duration.ofSeconds(5);
  private static final int METRICS_MILLIS_MAX = 5_000;

  /** By these a proposer says that it leads, or wants to. */
  private static final String CLAIMS = "(paxos::)?(alive|p1a)";

  /** Acceptors send these for a new ballot, be it of the same leader. */
  private static final String RECOVERIES = "paxos::piece|p1b";

  private static final Terminal TERMINAL = new Terminal(System.out, System.err, false, "dedalus");

  private record Twins(LocalProtocol tried, LocalProtocol spared, RequestMix mix) {
    Reports drive(BenchOptions ofTried, BenchOptions ofSpared) throws CommandException {
      List<BenchReport> both =
          LoadRun.drive(
              List.of(
                  new Bench.Load(tried.target(), ofTried, mix),
                  new Bench.Load(spared.target(), ofSpared, mix)),
              TERMINAL);
      return new Reports(both.getFirst(), both.getLast());
    }

    List<QuotaTarget> processes() {
      return Stream.of(tried, spared).flatMap(one -> one.tenants().stream()).toList();
    }
  }

  private record Reports(BenchReport tried, BenchReport spared) {
    double ratio() {
      return tried.throughput().mean() / spared.throughput().mean();
    }
  }

  static Stream<String> samples() {
    return Stream.of(System.getProperty("samples", "kv,lock,log,benchmark-paxos").split(",", -1));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void goesOnAnsweringAndElectsNobody(String sample) throws Exception {
    ReadResult reading = InputReader.read(Path.of("../crds/samples", sample + ".yaml"), Map.of());
    Inputs inputs = reading.inputs().orElseThrow();
    Plan plan = PlanningOutcome.base(reading, inputs).plan().orElseThrow();
    BenchOptions usual = BenchOptions.of(sample, "base", OUTSTANDING).lasting(RECOVERY, USUAL);
    try (LocalProtocol tried = start(plan);
        LocalProtocol spared = start(plan);
        CpuQuotas quotas = CpuQuotas.prepare(CORES)) {
      Twins twins = new Twins(tried, spared, LoadRun.mix(inputs));
      twins.drive(usual.settling(SETTLING), usual);
      quotas.begin(twins.processes());
      Reports before = twins.drive(usual, usual);
      List<Double> claimsBefore = sent(tried, CLAIMS);
      List<Double> recoveriesBefore = sent(tried, RECOVERIES);
      BenchOptions open =
          BenchOptions.of(sample, "base", OUTSTANDING_OPEN)
              .offering((int) (TIMES * before.tried().throughput().mean()))
              .lasting(Duration.ZERO, OVERLOADED);
      Reports during = twins.drive(open, usual.lasting(Duration.ZERO, OVERLOADED));
      Reports after = twins.drive(usual, usual);
      List<Double> claims = sent(tried, CLAIMS);
      long claiming =
          IntStream.range(0, claims.size())
              .filter(i -> claims.get(i) > claimsBefore.get(i))
              .count();

      System.err.println(row("before", before) + row("during", during) + row("after", after));
      assertAll(
          () -> assertEquals(List.of(), tried.failed()),
          () -> assertEquals(ExitStatus.DONE, LoadRun.status(during.tried(), TERMINAL)),
          () -> assertEquals(ExitStatus.DONE, LoadRun.status(after.tried(), TERMINAL)),
          () -> assertEquals(1, claiming, "proposers that led or wanted to"),
          () -> assertEquals(recoveriesBefore, sent(tried, RECOVERIES), "slots read for a ballot"),
          () -> assertTrue(during.ratio() >= KEPT_MIN, "answers enough meanwhile"),
          () -> assertTrue(after.ratio() >= KEPT_MIN, "answers enough afterwards"));
    }
  }

  private static LocalProtocol start(Plan plan) throws CommandException {
    return LocalProtocol.start(
        plan,
        new RouterAccess(InetAddress.getLoopbackAddress(), List.of(), ClientPortFiles.NONE),
        TERMINAL,
        StopSignal.none());
  }

  /** How many messages of some relations each process has sent. */
  private static List<Double> sent(LocalProtocol protocol, String relations) {
    return protocol.target().processes().stream()
        .map(process -> MetricsText.ask(process.health(), METRICS_MILLIS_MAX))
        .map(page -> page.sums("dedalus_messages_sent_total", "relation"))
        .map(sent ->
            sent.entrySet().stream()
                .filter(relation -> relation.getKey().matches(relations))
                .mapToDouble(Map.Entry::getValue)
                .sum())
        .toList();
  }

  private static String row(String when, Reports both) {
    BenchReport report = both.tried();
    return String.format(
        Locale.ROOT,
        "%s %s: %.0f a second, %.2f of its twin, p50 %d ms, p99 %d ms,"
            + " %d refused, %d repeats so far, %.0f MiB at most, us %s%n",
        report.protocol(),
        when,
        report.throughput().mean(),
        both.ratio(),
        report.latency().p50() / 1_000,
        report.latency().p99() / 1_000,
        report.requests().rejected(),
        report.requests().repeated(),
        report.nodes().stream().mapToDouble(BenchReport.Node::residentMiB).max().orElseThrow(),
        report.nodes().stream()
            .map(node -> node.name() + " " + Math.round(node.work().cpuMicros()))
            .toList());
  }
}
