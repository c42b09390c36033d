package dev.dedalus.cli;

import dev.dedalus.cli.bench.Bench;
import dev.dedalus.cli.bench.BenchJson;
import dev.dedalus.cli.bench.BenchOptions;
import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.BenchTarget;
import dev.dedalus.cli.bench.Comparison;
import dev.dedalus.cli.bench.KeyDistribution;
import dev.dedalus.cli.bench.RequestMix;
import dev.dedalus.cli.input.StoredPlan;
import dev.dedalus.cli.local.CpuQuotas;
import dev.dedalus.cli.running.BenchedProtocol;
import dev.dedalus.cli.running.CpuQuotaSetup;
import dev.dedalus.cli.running.LoadRun;
import dev.dedalus.cli.running.LocalProtocol;
import dev.dedalus.cli.running.RouterAccess;
import dev.dedalus.cli.running.ThreadedProtocol;
import dev.dedalus.cli.table.BenchTable;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.StopSignal;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.client.ClientSecurity;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.search.Planner;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.router.access.ClientPortFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dedalus bench}. */
@Command(
    name = "bench",
    description = {
      "Measures the throughput, latency and CPU cost of a protocol under load.",
      "The command starts the protocol on this host. By default, the load is a closed loop:"
          + " each reply triggers the next request. With --rate, the load is an open loop."
    },
    footer = {
      "",
      "Examples:",
      "  dedalus bench --base crds/samples/voting-small.yaml",
      "  dedalus bench --compare --outstanding 300 crds/samples/voting-small.yaml",
      "  dedalus bench --rate 2000 crds/samples/voting-small.yaml",
      "  dedalus bench --compare --machine 0.05 crds/samples/voting-small.yaml",
      "  dedalus bench --requests 1000000 crds/samples/voting-small.yaml",
      "",
      "The command checks every reply against its request, and does not restart a process"
          + " that dies. The manifest's workload determines the kinds and sizes of the requests."
          + " Strings are drawn from 10,000 values, so that a store stops growing. WALs are"
          + " temporary files.",
      "",
      "Closed loop: Compare only runs with the same --outstanding, because the cost of a"
          + " request depends on how many requests share a step. With `sharded by`, the baseline"
          + " gets the same keys as the plan, and a request that is rejected as busy is sent again"
          + " with the same key after 500 ms, so that a hot shard cannot shed its load.",
      "",
      "Open loop: Requests are evenly spaced, and latency is measured from the scheduled"
          + " time. A request beyond --outstanding is not sent and counts as refused. A request"
          + " times out after ten seconds.",
      "",
      "Connections: The number can be 1 to 1,000, and is rounded up so that all routers get"
          + " equally many. In an unsharded plan, a router sends all `to any` requests of a client"
          + " to one instance, so use several connections for each instance. It sends the requests"
          + " of a replicated log to the leader, once that has answered.",
      "",
      "Warm-up: It ends when no process has spent more than 0.1 s of the last 2 s compiling."
          + " A plan with many processes warms up more slowly. With --threads, one JVM compiles the"
          + " shared code once, and the limit is 0.6 s. The CPU time then covers each node's own"
          + " threads, but memory and garbage collection cover all nodes. --bind and the options for"
          + " TLS and access rules cannot be combined with --threads.",
      "",
      "Comparison: --compare starts both sides, and loads them in turn. It prints the ratio"
          + " of the busiest nodes' median CPU time per request, and the predicted throughput ratio."
          + " An interrupted round does not count.",
      "",
      "CPU quotas: On a host with few cores, only --machine shows a plan's speed-up as"
          + " throughput. It needs cgroups v1 or v2. The quotas can add up to four fifths of the"
          + " cores; the rest is for the load generator and the JIT compilers. Latency includes the"
          + " time for which processes are throttled, so many requests must be in flight to saturate"
          + " the busiest process.",
      "",
      "With both --machine and --compare, the plan's --outstanding is multiplied by the"
          + " largest partition count of any part, up to 4,000 for each router. Both sides are"
          + " loaded at once if their quotas fit together. Choose such a quota, because only then do"
          + " cold CPU caches and other load on the host affect both sides equally.",
      "",
      "Exits with status 1 if a request was lost, answered too often or answered "
          + "incorrectly, with status 3 if a node died, and with status 130 if the benchmark was "
          + "interrupted."
    })
final class BenchCommand implements Callable<Integer> {
  private static final int ROUNDS_MAX = 100;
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

  private final Terminal terminal;
  private final StopSignal signal;
  private int status = ExitStatus.DONE;
  private ClientSecurity client = ClientSecurity.NONE;
  private Optional<CpuQuotas> machines = Optional.empty();

  @Mixin private SourceArguments source = new SourceArguments();
  @ArgGroup private PlanOptions choice = new PlanOptions();

  @Option(
      names = "--compare",
      description = "Measure both the unoptimized program and the plan, and print their ratio.")
  private boolean compare;

  @Option(
      names = "--outstanding",
      paramLabel = "N",
      description =
          "Number of requests in flight (default: "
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
          "Minimum warm-up in seconds (default: ${DEFAULT-VALUE}). The warm-up then "
              + "continues until JIT compilation settles, for up to "
              + SETTLING_SECONDS_MAX
              + " more seconds, or "
              + 2 * SETTLING_SECONDS_MAX
              + " if --compare loads both sides at once.")
  private int warmup = 3;

  @Option(
      names = "--requests",
      paramLabel = "N",
      description =
          "Send exactly N requests without warm-up, instead of measuring for a fixed time.")
  private Optional<Long> requests = Optional.empty();

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description =
          "Number of measurements of each side with --compare (default: ${DEFAULT-VALUE}).")
  private int rounds = 2;

  @Option(
      names = "--machine",
      paramLabel = "CORES",
      description =
          "Give each node and router this CPU quota after the warm-up, such as 0.05 cores, "
              + "to simulate separate hosts. Requires root on Linux.")
  private Optional<Double> machine = Optional.empty();

  @Option(
      names = "--keys",
      paramLabel = "N",
      description =
          "Number of distinct keys, for a program with `sharded by` (default: "
              + KeyDistribution.KEYS_DEFAULT
              + ").")
  private Optional<Integer> keys = Optional.empty();

  @Option(
      names = "--zipf",
      paramLabel = "EXPONENT",
      description =
          "Draw the keys from a Zipfian distribution, such as 0.99, instead of uniformly.")
  private Optional<Double> zipf = Optional.empty();

  @Option(
      names = "--threads",
      description = "Run nodes and routers as threads of this command, which shortens the warm-up.")
  private boolean threads;

  @Mixin private BindOption bind = new BindOption();
  @Mixin private ClientPortOptions security = new ClientPortOptions();
  @Mixin private CredentialOptions credentials = new CredentialOptions();

  @Option(
      names = "--ephemeral",
      description = "Run without write-ahead logs (WALs), as with durability.mode Ephemeral.")
  private boolean ephemeral;

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "Output format: text (default) or json.")
  private OutputFormat output = OutputFormat.text;

  BenchCommand(Terminal terminal, StopSignal signal) {
    this.terminal = terminal;
    this.signal = signal;
  }

  @Override
  public Integer call() throws CommandException {
    Ranges.check("--outstanding", outstanding, 1, LoadRun.OUTSTANDING_MAX);
    Ranges.check("--connections", connections, 1, BenchOptions.CONNECTIONS_MAX);
    if (connections.orElse(1) > outstanding()) {
      throw CommandException.usage(
          "every connection needs a request in flight; set --outstanding to at least "
              + connections.orElse(1));
    }
    Ranges.check("--rate", rate, 1, RATE_MAX);
    Ranges.check("--seconds", Optional.of(seconds), 1, Duration.ofDays(1).toSeconds());
    Ranges.check("--warmup", Optional.of(warmup), 0, Duration.ofDays(1).toSeconds());
    Ranges.check("--requests", requests, 1, REQUESTS_MAX);
    Ranges.check("--rounds", Optional.of(rounds), 2, ROUNDS_MAX);
    Ranges.check("--keys", keys, 1, KeyDistribution.KEYS_MAX);
    if (zipf.filter(given -> !(given >= 0 && given <= KeyDistribution.EXPONENT_MAX)).isPresent()) {
      throw CommandException.usage("--zipf must be from 0 to " + KeyDistribution.EXPONENT_MAX);
    }
    if (compare && choice.base()) {
      throw CommandException.usage(
          "--compare already measures the unoptimized program; omit --base");
    }
    if (threads && bind.isGiven()) {
      throw CommandException.usage(
          "--threads always listens on the loopback interface; omit --bind");
    }
    ClientPortFiles files = security.files();
    credentials.checkAgainst(files);
    if (threads && !files.equals(ClientPortFiles.NONE)) {
      throw CommandException.usage("--tls-cert and --access need processes; omit --threads");
    }
    client = credentials.security(bind.address());
    if (machine.isPresent() && requests.isPresent()) {
      throw CommandException.usage("--machine needs a warm-up; omit --requests");
    }
    Optional<ProgramLoader.Prepared> found =
        new ProgramLoader(terminal, source, output)
            .prepare(choice, inputs -> ephemeral ? inputs.ephemeral() : inputs);
    if (found.isEmpty()) {
      return ExitStatus.WRONG_INPUT;
    }
    if ((keys.isPresent() || zipf.isPresent())
        && !found.get().inputs().program().sharding().isDeclared()) {
      throw CommandException.usage(
          "--keys and --zipf need a program whose requests are `sharded by` a key; leave them out");
    }
    signal.attend();
    try {
      run(found.get());
    } catch (CommandException e) {
      if (!signal.clearInterrupt()) {
        throw e;
      }
    } finally {
      machines.ifPresent(CpuQuotas::close);
    }
    return signal.isTold() ? StopSignal.STOPPED : status;
  }

  private void run(ProgramLoader.Prepared prepared) throws CommandException {
    if (machine.isPresent()) {
      machines = Optional.of(CpuQuotaSetup.prepare(machine.get(), prepared.plan()));
    }
    if (compare) {
      compare(prepared);
    } else {
      try (BenchedProtocol protocol = start(prepared.plan())) {
        print(drive(prepared, List.of(protocol)).getFirst());
      }
    }
  }

  private void print(BenchReport report) {
    switch (output) {
      case text -> terminal.print(BenchTable.of(report));
      case json -> terminal.print(BenchJson.write(report));
    }
  }

  private void compare(ProgramLoader.Prepared prepared) throws CommandException {
    StoredPlan.requireEstimate(prepared.plan(), "compare with the unoptimized program");
    Plan base = Planner.base(prepared.plan(), prepared.inputs().profile());
    double factor = predicted(prepared.plan()) / predicted(base);
    boolean together =
        machine
            .filter(cores -> CpuQuotaSetup.fit(cores, List.of(base, prepared.plan())))
            .isPresent();
    List<BenchReport> ofBase = new ArrayList<>();
    List<BenchReport> ofPlan = new ArrayList<>();
    try (BenchedProtocol first = start(base);
        BenchedProtocol second = start(prepared.plan())) {
      for (int round = 1; round <= rounds && !signal.isTold(); round++) {
        String which = "round " + round + " of " + rounds + ": ";
        List<BenchReport> both = new ArrayList<>();
        if (together) {
          terminal.progress(which + "base and plan");
          both.addAll(drive(prepared, List.of(first, second)));
        } else {
          terminal.progress(which + "base");
          both.addAll(drive(prepared, List.of(first)));
          if (!signal.isTold()) {
            terminal.progress(which + "plan");
            both.addAll(drive(prepared, List.of(second)));
          }
        }
        // An interrupted round has measured almost nothing, and would distort the medians.
        if (!signal.isTold()) {
          ofBase.add(both.getFirst());
          ofPlan.add(both.getLast());
        }
      }
    }
    if (ofBase.size() < rounds) {
      terminal.errors().printf("interrupted after %d of %d rounds%n", ofBase.size(), rounds);
    }
    if (ofBase.isEmpty()) {
      return;
    }
    Comparison comparison = Comparison.of(ofBase, ofPlan).predicted(factor);
    switch (output) {
      case text -> terminal.print(BenchTable.of(comparison));
      case json -> terminal.print(BenchJson.write(comparison));
    }
  }

  private static double predicted(Plan plan) {
    return plan.predicted().throughputPerSecond();
  }

  private BenchedProtocol start(Plan plan) throws CommandException {
    return threads
        ? ThreadedProtocol.start(plan)
        : LocalProtocol.start(
            plan, new RouterAccess(bind.address(), List.of(), security.files()), terminal, signal);
  }

  /** Drives what runs, all at the same time. */
  private List<BenchReport> drive(ProgramLoader.Prepared prepared, List<BenchedProtocol> protocols)
      throws CommandException {
    RequestMix mix =
        LoadRun.mix(
            prepared.inputs(),
            new KeyDistribution(keys.orElse(KeyDistribution.KEYS_DEFAULT), zipf.orElse(0.0)));
    List<Bench.Load> loads = new ArrayList<>();
    for (BenchedProtocol protocol : protocols) {
      BenchTarget target =
          machines
              .map(small -> protocol.target().on(small, protocol.tenants()))
              .orElseGet(protocol::target);
      BenchOptions options = options(prepared.inputs().name(), protocol.plan(), protocols.size());
      loads.add(new Bench.Load(target.as(client), options, mix));
    }
    List<BenchReport> reports = LoadRun.drive(loads, terminal);
    if (!signal.clearInterrupt()) {
      reports.forEach(report -> status = Math.max(status, LoadRun.status(report, terminal)));
    }
    for (BenchedProtocol protocol : protocols) {
      if (!protocol.failed().isEmpty()) {
        terminal.errors().println("exited during the run: " + String.join(", ", protocol.failed()));
        status = ExitStatus.FAILED;
      }
    }
    return reports;
  }

  private int outstanding() {
    int usual = machine.isPresent() ? OUTSTANDING_SMALL : OUTSTANDING;
    return outstanding.orElse(rate.isPresent() ? OUTSTANDING_OPEN : usual);
  }

  /**
   * How a protocol is driven.
   *
   * @param protocols how many there are, whose processes compile at the same time
   */
  private BenchOptions options(String name, Plan plan, int protocols) {
    int each = outstanding();
    boolean isFilled = compare && machines.isPresent() && rate.isEmpty();
    int most = Math.min(LoadRun.OUTSTANDING_MAX, Math.max(each, OUTSTANDING_OPEN * plan.routers()));
    int times = isFilled ? CpuQuotaSetup.partitionsMost(plan) : 1;
    int all = Math.min(most, each * times);
    int sessions = connections.orElse(BenchOptions.connectionsFor(plan.workload(), all));
    BenchOptions timed =
        BenchOptions.of(name, plan.steps().isEmpty() ? "base" : "plan", all, sessions)
            .lasting(Duration.ofSeconds(warmup), Duration.ofSeconds(seconds))
            .settling(Duration.ofSeconds((long) protocols * SETTLING_SECONDS_MAX));
    BenchOptions paced = rate.map(timed::offering).orElse(timed);
    return requests.map(paced::sending).orElse(paced);
  }
}
