package dev.dedalus.cli;

import dev.dedalus.cli.bench.BenchOptions;
import dev.dedalus.cli.bench.ReplyCheck;
import dev.dedalus.cli.bench.RequestMix;
import dev.dedalus.cli.running.CpuQuotaSetup;
import dev.dedalus.cli.running.LoadRun;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.FieldValues;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Workload;
import dev.dedalus.plan.WorkloadData;
import dev.dedalus.semantics.Request;
import dev.dedalus.workload.RequestShape;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import picocli.CommandLine.Option;

/** The options of {@code dedalus bench} that shape its load. */
final class LoadOptions {
  private static final long REQUESTS_MAX = 1_000_000_000_000L;

  private static final int RATE_MAX = 1_000_000;

  private static final int OUTSTANDING = 300;

  /**
   * A request waits at each small machine on its way until that one has its turn: it takes more to
   * keep the busiest at work.
   */
  private static final int OUTSTANDING_SMALL = 1_200;

  /** Fewer than a router lets wait for one part. */
  private static final int OUTSTANDING_OPEN = 4_000;

  private static final int SETTLING_SECONDS_MAX = 120;
  private static final int LEVELING_SECONDS_MAX = 36;

  @Option(
      names = "--outstanding",
      paramLabel = "N",
      description =
          "Number of requests in flight (default: workload.concurrency, or "
              + OUTSTANDING
              + ", or "
              + OUTSTANDING_SMALL
              + " with --machine). With --rate, this is an upper limit (default: "
              + OUTSTANDING_OPEN
              + ").")
  private Optional<Integer> outstanding = Optional.empty();

  @Option(
      names = "--connections",
      paramLabel = "N",
      description =
          "Number of client connections, each with its own session (default:"
              + " workload.clients, or "
              + BenchOptions.CONNECTIONS
              + "). A plan that is partitioned by client needs several for each partition.")
  private Optional<Integer> connections = Optional.empty();

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "Schedule N requests per second, whether or not replies arrive (open loop).")
  private Optional<Integer> rate = Optional.empty();

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "Duration of the measurement in seconds (default: ${DEFAULT-VALUE}).")
  private int seconds = 10;

  @Option(
      names = "--warmup",
      paramLabel = "N",
      description =
          "Minimum warm-up in seconds (default: ${DEFAULT-VALUE}). The warm-up then"
              + " continues until the throughput is level.")
  private int warmup = 3;

  @Option(
      names = "--warmup-max",
      paramLabel = "N",
      description =
          "Maximum warm-up in seconds (default: "
              + LEVELING_SECONDS_MAX
              + " more than --warmup, or "
              + SETTLING_SECONDS_MAX
              + " more for each side with --machine).")
  private Optional<Integer> warmupMax = Optional.empty();

  @Option(
      names = "--requests",
      paramLabel = "N",
      description =
          "Send exactly N requests without warm-up, instead of measuring for a fixed time.")
  private Optional<Long> requests = Optional.empty();

  @Option(
      names = "--keys",
      paramLabel = "N",
      description =
          "Number of distinct keys, for a program with `sharded by` (default: workload.fields, or "
              + FieldValues.Recurring.KEYS
              + ").")
  private Optional<Integer> keys = Optional.empty();

  @Option(
      names = "--zipf",
      paramLabel = "EXPONENT",
      description =
          "Draw the keys from a Zipfian distribution, such as 0.99, instead of uniformly.")
  private Optional<Double> zipf = Optional.empty();

  @Option(
      names = "--transport",
      paramLabel = "NAME",
      description =
          "Send the load as Http (single calls), Batches or Binary (default: workload.transport)."
              + " The plan stays the same.")
  private Optional<String> transport = Optional.empty();

  /**
   * Rejects values that are out of range.
   *
   * @param hasQuotas whether the processes get CPU quotas
   */
  void check(boolean hasQuotas) throws CommandException {
    Ranges.check("--outstanding", outstanding, 1, LoadRun.OUTSTANDING_MAX);
    Ranges.check("--connections", connections, 1, BenchOptions.CONNECTIONS_MAX);
    if (connections.orElse(1) > outstanding(hasQuotas)) {
      throw CommandException.usage(
          "every connection needs a request in flight; set --outstanding to at least "
              + connections.orElse(1));
    }
    Ranges.check("--rate", rate, 1, RATE_MAX);
    Ranges.check("--seconds", Optional.of(seconds), 1, Duration.ofDays(1).toSeconds());
    Ranges.check("--warmup", Optional.of(warmup), 0, Duration.ofDays(1).toSeconds());
    Ranges.check("--warmup-max", warmupMax, 0, Duration.ofDays(1).toSeconds());
    Ranges.check("--requests", requests, 1, REQUESTS_MAX);
    Ranges.check("--keys", keys, 1, FieldValues.Recurring.COUNT_MAX);
    if (zipf.filter(given -> !(given >= 0 && given <= FieldValues.Recurring.ZIPF_MAX))
        .isPresent()) {
      throw CommandException.usage("--zipf must be from 0 to " + FieldValues.Recurring.ZIPF_MAX);
    }
    if (transport.isPresent() && ClientTransport.of(transport.get()).isEmpty()) {
      throw CommandException.usage("--transport must be Http, Batches or Binary");
    }
    if (hasQuotas && requests.isPresent()) {
      throw CommandException.usage("--machine needs a warm-up; omit --requests");
    }
  }

  /** Rejects the options for keys if the program has none. */
  void checkKeys(Inputs inputs) throws CommandException {
    if ((keys.isPresent() || zipf.isPresent()) && !inputs.program().sharding().isDeclared()) {
      throw CommandException.usage(
          "--keys and --zipf need a program whose requests are `sharded by` a key; leave them out");
    }
  }

  RequestMix mix(Inputs inputs) throws CommandException {
    RequestMix mix = LoadRun.mix(inputs.program(), withKeys(inputs));
    return transport.flatMap(ClientTransport::of).map(mix::over).orElse(mix);
  }

  /** Returns the workload with the options for keys. A setup keeps its requests for each key. */
  private Workload withKeys(Inputs inputs) {
    Workload workload = inputs.workload();
    if (keys.isEmpty() && zipf.isEmpty()) {
      return workload;
    }
    WorkloadData data = workload.data();
    Map<String, Double> growth = new HashMap<>();
    for (Request request : inputs.program().requests()) {
      RequestShape shape = RequestShape.of(inputs.program(), request.relation(), 0);
      if (shape.shardKey().isEmpty()) {
        continue; // a read from all shards
      }
      String key = shape.shardKey().get();
      FieldValues.Recurring stated =
          workload.data().of(shape.name(), key).orElse(null)
                  instanceof FieldValues.Recurring recurring
              ? recurring
              : new FieldValues.Recurring(FieldValues.Recurring.KEYS, 0);
      int count = keys.orElse(stated.count());
      data =
          data.with(
              WorkloadData.key(shape.name(), key),
              new FieldValues.Recurring(count, zipf.orElse(stated.zipf())));
      growth.put(shape.name(), (double) count / stated.count());
    }
    List<WorkloadData.Setup> setup =
        data.setup().stream()
            .map(step ->
                new WorkloadData.Setup(
                    step.request(),
                    (int) Math.round(step.count() * growth.getOrDefault(step.request(), 1.0)),
                    step.payloadBytes()))
            .toList();
    return workload.with(new WorkloadData(data.fields(), setup));
  }

  /** Whether the run has a setup and a warm-up. */
  boolean isTimed() {
    return requests.isEmpty();
  }

  /**
   * Returns the settings for a protocol that the command has started.
   *
   * @param protocols how many there are, whose processes compile at the same time
   * @param isCompared whether the plan is one side of a comparison
   */
  BenchOptions ofPlan(
      String name, Plan plan, int protocols, boolean hasQuotas, boolean isCompared) {
    int each = outstanding(hasQuotas, plan.workload());
    int most = Math.min(LoadRun.OUTSTANDING_MAX, Math.max(each, OUTSTANDING_OPEN * plan.routers()));
    boolean saturates = rate.isEmpty() && plan.workload().concurrency().isEmpty();
    int times = isCompared && hasQuotas && saturates ? CpuQuotaSetup.partitionsMost(plan) : 1;
    BenchOptions options =
        options(
            name,
            plan.steps().isEmpty() ? "base" : "plan",
            plan.workload(),
            Math.min(most, each * times));
    // A process under a quota could not catch up on compiling.
    return hasQuotas
        ? options.settling(furtherWarmup(protocols * SETTLING_SECONDS_MAX))
        : leveling(options);
  }

  /** Returns the settings for a protocol whose metrics are out of reach. */
  BenchOptions ofRemote(Inputs inputs) {
    return options(
        inputs.name(), "running", inputs.workload(), outstanding(false, inputs.workload()));
  }

  /** The throughput of an open loop is level from its start. */
  private BenchOptions leveling(BenchOptions options) {
    Duration further = furtherWarmup(LEVELING_SECONDS_MAX);
    return rate.isPresent() ? options.settling(further) : options.leveling(further);
  }

  private Duration furtherWarmup(int usualSeconds) {
    return Duration.ofSeconds(
        warmupMax.map(most -> Math.max(0, most - warmup)).orElse(usualSeconds));
  }

  private BenchOptions options(String name, String label, Workload workload, int inFlight) {
    int sessions = connections.orElse(BenchOptions.connectionsFor(workload, inFlight));
    BenchOptions timed =
        BenchOptions.of(name, label, inFlight, sessions)
            .lasting(
                Duration.ofSeconds(Math.min(warmup, warmupMax.orElse(warmup))),
                Duration.ofSeconds(seconds))
            .checking(ReplyCheck.DECLARED)
            // Unique values must differ from those of earlier rounds and runs.
            .withSeed(new SplittableRandom().nextLong());
    BenchOptions paced = rate.map(timed::offering).orElse(timed);
    return requests.map(paced::sending).orElse(paced);
  }

  private int outstanding(boolean hasQuotas, Workload workload) {
    return outstanding.isEmpty() && rate.isEmpty() && workload.concurrency().isPresent()
        ? Math.clamp(
            workload.concurrency().getAsInt(), connections.orElse(1), LoadRun.OUTSTANDING_MAX)
        : outstanding(hasQuotas);
  }

  private int outstanding(boolean hasQuotas) {
    int usual = hasQuotas ? OUTSTANDING_SMALL : OUTSTANDING;
    return outstanding.orElse(rate.isPresent() ? OUTSTANDING_OPEN : usual);
  }
}
