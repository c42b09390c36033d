package dev.dedalus.cli;

import dev.dedalus.cli.bench.Bench;
import dev.dedalus.cli.bench.BenchJson;
import dev.dedalus.cli.bench.BenchOptions;
import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.BenchTarget;
import dev.dedalus.cli.bench.Comparison;
import dev.dedalus.cli.bench.RequestMix;
import dev.dedalus.cli.call.CredentialOptions;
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
import dev.dedalus.inputs.Inputs;
import dev.dedalus.plan.Plan;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.router.access.ClientPortFiles;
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
      "  dedalus bench --transport Http --url http://localhost:8080 crds/samples/store.yaml",
      "",
      "The command checks that each request gets one of its declared replies, and does"
          + " not restart a process that dies. The manifest's workload determines the kinds,"
          + " sizes and values of the requests, as it does for the planner. Its setup precedes"
          + " the warm-up, except with --url and --requests. WALs are temporary files.",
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
          + " of a replicated log to the leader, once that has answered. With single HTTP calls,"
          + " each request in flight has its own connection.",
      "",
      "Warm-up: It ends when the throughput of the last 8 s is at most 3 percent above"
          + " that of the 8 s before, or when the JIT compilers have settled. With --machine"
          + " or --rate, only the compilers count. With --threads, one JVM compiles the shared"
          + " code once. The CPU time then covers each node's own threads, but memory and"
          + " garbage collection cover all nodes. --bind and the options for TLS and access"
          + " rules cannot be combined with --threads.",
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
      "With both --machine and --compare, and without"
          + " workload.concurrency, the plan's --outstanding is multiplied by the"
          + " largest partition count of any part, up to 4,000 for each router. Both sides are"
          + " loaded at once if their quotas fit together. Choose such a quota, because only then do"
          + " cold CPU caches and other load on the host affect both sides equally.",
      "",
      "Exits with status 1 if a request got no reply or an undeclared one, with status"
          + " 3 if a node died, and with status 130 if the benchmark was interrupted."
    })
final class BenchCommand implements Callable<Integer> {
  private static final int ROUNDS_MAX = 100;

  private final Terminal terminal;
  private final StopSignal signal;
  private int status = ExitStatus.DONE;
  private ClientSecurity client = ClientSecurity.NONE;
  private Optional<CpuQuotas> machines = Optional.empty();

  @Mixin private SourceArguments source = new SourceArguments();
  @ArgGroup private PlanOptions choice = new PlanOptions();

  @Mixin private LoadOptions load = new LoadOptions();

  @Option(
      names = "--compare",
      description = "Measure both the unoptimized program and the plan, and print their ratio.")
  private boolean compare;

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
      names = "--threads",
      description = "Run nodes and routers as threads of this command, which shortens the warm-up.")
  private boolean threads;

  @Option(
      names = "--url",
      paramLabel = "URL",
      description =
          "Load the running protocol behind this router's URL, instead of starting one."
              + " The requests are real, and change its data. For a local run, add --token-file with"
              + " the token of its binding.")
  private Optional<String> url = Optional.empty();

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
    load.check(machine.isPresent());
    Ranges.check("--rounds", Optional.of(rounds), 2, ROUNDS_MAX);
    if (compare && choice.base()) {
      throw CommandException.usage(
          "--compare already measures the unoptimized program; omit --base");
    }
    if (threads && bind.isGiven()) {
      throw CommandException.usage(
          "--threads always listens on the loopback interface; omit --bind");
    }
    if (url.isPresent()) {
      return loadRemote(RouterUrl.parse(url.get()));
    }
    ClientPortFiles files = security.files();
    credentials.checkAgainst(files);
    if (threads && !files.equals(ClientPortFiles.NONE)) {
      throw CommandException.usage("--tls-cert and --access need processes; omit --threads");
    }
    client = credentials.security(bind.address());
    Optional<ProgramLoader.Prepared> found =
        new ProgramLoader(terminal, source, output)
            .prepare(choice, inputs -> ephemeral ? inputs.ephemeral() : inputs);
    if (found.isEmpty()) {
      return ExitStatus.WRONG_INPUT;
    }
    load.checkKeys(found.get().inputs());
    if (found.get().plan().workload().calls().tls() && files.tls().isEmpty()) {
      terminal
          .errors()
          .println(
              "note: the plan is for clients with TLS; to measure them, give --tls-cert, --tls-key and --cacert");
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

  private int loadRemote(RouterUrl router) throws CommandException {
    if (compare
        || threads
        || ephemeral
        || machine.isPresent()
        || bind.isGiven()
        || choice.base()
        || choice.steps().isPresent()
        || !security.files().equals(ClientPortFiles.NONE)) {
      throw CommandException.usage(
          "--url starts no protocol; omit the options for plans, processes and the routers' ports");
    }
    Optional<Inputs> inputs = new ProgramLoader(terminal, source, output).read();
    if (inputs.isEmpty()) {
      return ExitStatus.WRONG_INPUT;
    }
    load.checkKeys(inputs.get());
    BenchTarget target =
        new BenchTarget(List.of(router.address()), List.of())
            .as(credentials.security(router.host(), router.isSecure()));
    BenchOptions options = load.ofRemote(inputs.get());
    signal.attend();
    BenchReport report =
        LoadRun.drive(List.of(new Bench.Load(target, options, load.mix(inputs.get()))), terminal)
            .getFirst();
    boolean isStopped = signal.clearInterrupt();
    print(report);
    return isStopped ? StopSignal.STOPPED : LoadRun.status(report, terminal);
  }

  private void run(ProgramLoader.Prepared prepared) throws CommandException {
    if (machine.isPresent()) {
      machines = Optional.of(CpuQuotaSetup.prepare(machine.get(), prepared.plan()));
    }
    if (compare) {
      compare(prepared);
    } else {
      try (BenchedProtocol protocol = start(prepared.plan())) {
        prepare(prepared, List.of(protocol));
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
      prepare(prepared, List.of(first, second));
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

  /** Under small quotas, the waits for the network and the disk limit no throughput. */
  private double predicted(Plan plan) {
    return machine.isPresent()
        ? 1 / plan.predicted().busiestMicros()
        : plan.predicted().throughputPerSecond();
  }

  private BenchedProtocol start(Plan plan) throws CommandException {
    return threads
        ? ThreadedProtocol.start(plan)
        : LocalProtocol.start(
            plan, new RouterAccess(bind.address(), List.of(), security.files()), terminal, signal);
  }

  private void prepare(ProgramLoader.Prepared prepared, List<BenchedProtocol> protocols)
      throws CommandException {
    for (BenchedProtocol protocol : protocols) {
      if (load.isTimed()) {
        LoadRun.prepare(protocol.target().as(client), load.mix(prepared.inputs()), terminal);
      }
    }
  }

  /** Drives what runs, all at the same time. */
  private List<BenchReport> drive(ProgramLoader.Prepared prepared, List<BenchedProtocol> protocols)
      throws CommandException {
    RequestMix mix = load.mix(prepared.inputs());
    List<Bench.Load> loads = new ArrayList<>();
    for (BenchedProtocol protocol : protocols) {
      BenchTarget target =
          machines
              .map(small -> protocol.target().on(small, protocol.tenants()))
              .orElseGet(protocol::target);
      BenchOptions options =
          load.ofPlan(
              prepared.inputs().name(),
              protocol.plan(),
              protocols.size(),
              machine.isPresent(),
              compare);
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
}
