package dev.dedalus.cli;

import dev.dedalus.cli.bench.BenchJson;
import dev.dedalus.cli.bench.BenchOptions;
import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.BenchTarget;
import dev.dedalus.cli.running.BackupSource;
import dev.dedalus.cli.running.DataDirectory;
import dev.dedalus.cli.running.LoadRun;
import dev.dedalus.cli.running.LocalCredentials;
import dev.dedalus.cli.running.LocalProtocol;
import dev.dedalus.cli.running.MigratableProtocol;
import dev.dedalus.cli.running.OldProcesses;
import dev.dedalus.cli.running.RouterAccess;
import dev.dedalus.cli.running.RuleChangeOption;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.running.StoredData;
import dev.dedalus.cli.table.BenchTable;
import dev.dedalus.cli.table.PlanTable;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.DurationConverter;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.StopSignal;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.router.access.ClientPortFiles;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dedalus run}. */
@Command(
    name = "run",
    description = {
      "Runs a protocol on this host, with one process for each node and router.",
      "A process that dies is restarted, at most five times within a minute. Press Ctrl-C "
          + "to stop the protocol. Its durable state stays in a data directory, from which the next"
          + " run of the same file resumes."
    },
    footer = {
      "",
      "Examples:",
      "  dedalus run crds/samples/voting-small.yaml",
      "  dedalus run --base --port 8080 crds/samples/quorum-write.yaml",
      "  dedalus run --reset crds/samples/twopc.yaml",
      "  dedalus run --data ledger crds/samples/twopc.yaml",
      "  dedalus run --data copy --restore twopc.backup crds/samples/twopc.yaml",
      "  dedalus run --ui crds/samples/voting-small.yaml",
      "  dedalus run --for 20s --load 300 crds/samples/voting-small.yaml",
      "",
      "The command prints the plan, and then the URLs for requests. Clients need the token in"
          + " the protocol's binding, a directory that only you can read, and TLS beyond loopback; see"
          + " docs/operate/authentication.md. The address and the credentials stay in force after"
          + " 'dedalus apply'. In a script, stop the command with"
          + " 'kill PID', because a script's background processes ignore Ctrl-C and 'kill -INT'.",
      "",
      "Restarts: If a process dies, the command prints its last output, and restarts it on"
          + " the same ports after 100 ms, a delay that then doubles. The node recovers its durable"
          + " state, but loses its requests in flight. After too many restarts, the other processes"
          + " keep running. Each process logs to NAME.log in a temporary directory named"
          + " `dedalus-run-*`, which is deleted on exit. Look there for the cause of a failed step.",
      "",
      "Data: The WALs survive a power failure. The default directory depends on the file's path, so"
          + " use --data for a file that may move. durability.mode Ephemeral gets no directory, but"
          + " has no effect with --data or with stored data. Only you can access the directories"
          + " and the plan file that the command"
          + " creates, but an existing directory keeps its permissions. If the goals or the program"
          + " have changed, the command migrates the data. If that would lose rows, it names the"
          + " relations, and --discard allows the loss. Data of an earlier version migrates to the"
          + " current library, with the same number of shards. If that is impossible, its stored"
          + " plan runs, and a warning says what to do.",
      "",
      "Load: With --load, the first quarter of the time, at most 3 s, is warm-up. The option"
          + " implies --temporary unless you give --data. It cannot be combined with --tls-cert or --access.",
      "",
      "Dashboard: --ui shows the message rates of parts and channels, the load of each shard,"
          + " the predictions for the baseline and the plan, and the last hour's throughput,"
          + " latency, restarts and migrations. It loads nothing from other hosts. The history is"
          + " lost on exit.",
      "",
      "Exits with status 1 if the input is invalid or a request was lost or answered "
          + "incorrectly, and with status 3 if a node could not be kept running."
    })
final class RunCommand implements Callable<Integer> {
  private static final Duration FOR_EVER = Duration.ofDays(36_500);

  private final Terminal terminal;
  private final StopSignal signal;
  private final RunningProtocols running;

  @Mixin private SourceArguments source = new SourceArguments();
  @ArgGroup private PlanOptions choice = new PlanOptions();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "Client port of the first router. Further routers use the following ports "
              + "(default: free ports).")
  private Optional<Integer> port = Optional.empty();

  @Mixin private BindOption bind = new BindOption();
  @Mixin private TokenOptions tokens = new TokenOptions();
  @Mixin private ClientPortOptions security = new ClientPortOptions();

  @Option(
      names = "--plaintext",
      description = "Generate no certificate, so tokens and data cross the network unencrypted.")
  private boolean plaintext;

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "Stop after this time, such as 20s or 5m.")
  private Optional<Duration> time = Optional.empty();

  @Option(
      names = "--load",
      paramLabel = "N",
      description = "Keep N requests in flight and print a benchmark report. Requires --for.")
  private Optional<Integer> load = Optional.empty();

  @ArgGroup private DataOptions data = new DataOptions();

  @Option(
      names = "--restore",
      paramLabel = "FILE",
      description =
          "Restore this backup before starting: a file, or s3://BUCKET/PATH. A URL that ends with / "
              + "selects the latest backup there. Requires --data with a new directory.")
  private Optional<String> restore = Optional.empty();

  @Option(
      names = "--discard",
      paramLabel = "RELATION",
      description =
          "Allow a migration of the data to drop the rows of this durable relation, such as "
              + "store.open, if the new program no longer stores them. Can be repeated, and adds "
              + "to spec.plan.discard."
              + " With SERVICE.TABLE.COLUMN, allow a new deadline to be due at once.")
  private List<String> others = List.of();

  @Mixin private RuleChangeOption ruleChange = new RuleChangeOption();
  @Mixin private PageOption page = new PageOption();

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "Output format: text (default) or json.")
  private OutputFormat output = OutputFormat.text;

  RunCommand(Terminal terminal, StopSignal signal, RunningProtocols running) {
    this.terminal = terminal;
    this.signal = signal;
    this.running = running;
  }

  @Override
  public Integer call() throws CommandException {
    if (load.isPresent() && time.isEmpty()) {
      throw CommandException.usage("--load needs --for, such as --for 20s");
    }
    if (restore.isPresent() && data.named().isEmpty()) {
      throw CommandException.usage(
          "--restore needs --data with a new directory for the restored data");
    }
    if (load.isPresent()) {
      data.useForLoad();
    }
    Ranges.check("--load", load, 1, LoadRun.OUTSTANDING_MAX);
    Ranges.check("--port", port, 1, Ranges.PORT_MAX);
    page.check();
    InetAddress address = bind.address();
    ClientPortFiles files = security.files();
    if (load.isPresent() && !files.equals(ClientPortFiles.NONE)) {
      throw CommandException.usage(
          "--load has only the generated credentials; use dedalus bench with --tls-cert or --access");
    }
    if (plaintext && files.tls().isPresent()) {
      throw CommandException.usage("give either --plaintext or --tls-cert");
    }
    Optional<String> token = tokens.token(files);
    Optional<ProgramLoader.Prepared> prepared =
        restore.isPresent() ? loadAndRestore(restore.get()) : load();
    if (prepared.isEmpty()) {
      return ExitStatus.WRONG_INPUT;
    }
    boolean isClosed = token.isPresent() || files.access().isPresent();
    boolean needsTls =
        !address.isLoopbackAddress()
            || prepared
                .get()
                .manifest()
                .filter(one -> one.spec().access().tls() != null)
                .isPresent();
    Optional<InetAddress> encrypted =
        Optional.of(address)
            .filter(_ -> isClosed && needsTls && !plaintext && files.tls().isEmpty());
    // Claims the name first, so that a second command leaves the data of the first one alone.
    try (RunningProtocols.Claim claim = running.claim(prepared.get().inputs().name());
        LocalCredentials credentials = LocalCredentials.create(running, files, token, encrypted)) {
      return run(prepared.get(), address, credentials, prepareData(prepared.get()), claim);
    }
  }

  private Optional<ProgramLoader.Prepared> load() throws CommandException {
    Optional<DataDirectory> resumed = data.resumed(source.file());
    return resumed.isEmpty()
        ? new ProgramLoader(terminal, source, output).prepare(choice)
        : load(StoredData.of(resumed.get()));
  }

  private Optional<ProgramLoader.Prepared> load(StoredData stored) throws CommandException {
    Optional<ProgramLoader.Prepared> prepared =
        new ProgramLoader(terminal, source, output).resume(choice, stored);
    if (prepared.isPresent() && !prepared.get().plan().program().durable()) {
      throw data.explain(
          CommandException.usage(
              source.file()
                  + " is a plan without WALs; a data directory needs one with durability.mode Log"));
    }
    if (prepared.isPresent()) {
      ruleChange.require(stored, prepared.get().inputs(), prepared.get().plan());
    }
    return prepared;
  }

  private Optional<ProgramLoader.Prepared> loadAndRestore(String location) throws CommandException {
    try (BackupSource backup = BackupSource.of(location, terminal)) {
      OldProcesses.requireStopped(backup, running, terminal);
      Optional<ProgramLoader.Prepared> prepared = load(StoredData.of(backup));
      if (prepared.isPresent()) {
        data.named()
            .orElseThrow()
            .restore(
                backup, prepared.get().plan(), prepared.get().discarding(others).all(), terminal);
      }
      return prepared;
    }
  }

  private Optional<DataDirectory> prepareData(ProgramLoader.Prepared prepared)
      throws CommandException {
    data.resetIfRequested(source.file());
    Optional<DataDirectory> folder = data.directory(source.file(), prepared.plan());
    if (folder.isPresent()) {
      try {
        folder.get().prepare(prepared.plan(), prepared.discarding(others), terminal);
      } catch (CommandException failure) {
        throw data.explain(failure);
      }
    }
    return folder;
  }

  private int run(
      ProgramLoader.Prepared prepared,
      InetAddress address,
      LocalCredentials credentials,
      Optional<DataDirectory> folder,
      RunningProtocols.Claim claim)
      throws CommandException {
    String name = prepared.inputs().name();
    RouterAccess access = new RouterAccess(address, prepared.origins(), credentials.files());
    signal.attend();
    if (output == OutputFormat.text) {
      terminal.print(PlanTable.of(name, prepared.plan()) + "\n");
    }
    prepared.manifest().stream()
        .flatMap(manifest ->
            IgnoredSecurityFields.warnings(manifest.spec(), address, credentials).stream())
        .forEach(terminal.errors()::println);
    OptionalInt first = port.map(OptionalInt::of).orElse(OptionalInt.empty());
    try (PageOption.ServedPage served = page.open(name, prepared.plan(), running);
        MigratableProtocol protocol =
            new MigratableProtocol(
                prepared.plan(), first, access, prepared.budget(), folder, terminal, signal)) {
      LocalProtocol started = protocol.current();
      URI url = credentials.url(started.clientHost(), started.clientPorts().getFirst());
      Path binding = claim.bind(credentials.binding(url));
      claim.publish(protocol.reach());
      StartupBanner banner =
          new StartupBanner(
              prepared.inputs(),
              started,
              folder,
              credentials,
              binding,
              served.url(),
              terminal.command());
      int status =
          load.isPresent()
              ? drive(prepared, started.target().as(credentials.client()), served.url())
              : wait(banner, protocol, claim);
      signal.clearInterrupt();
      List<String> failed = protocol.current().failed();
      if (!failed.isEmpty()) {
        terminal.errors().println("exited during the run: " + String.join(", ", failed));
        return ExitStatus.FAILED;
      }
      return status;
    } catch (CommandException e) {
      if (signal.clearInterrupt()) {
        return ExitStatus.DONE;
      }
      throw e;
    }
  }

  private int wait(StartupBanner text, MigratableProtocol protocol, RunningProtocols.Claim claim)
      throws CommandException {
    switch (output) {
      case text -> terminal.print(text.text(time));
      case json -> terminal.print(text.json());
    }
    protocol.await(time.orElse(FOR_EVER), claim);
    return ExitStatus.DONE;
  }

  private int drive(ProgramLoader.Prepared prepared, BenchTarget target, Optional<String> url)
      throws CommandException {
    url.ifPresent(at -> terminal.errors().println("Dashboard: " + at));
    Duration whole = time.orElse(FOR_EVER);
    Duration warmup = LoadRun.warmup(whole);
    String plan = prepared.plan().steps().isEmpty() ? "base" : "plan";
    int connections = BenchOptions.connectionsFor(prepared.inputs().workload(), load.orElse(1));
    BenchOptions options =
        BenchOptions.of(prepared.inputs().name(), plan, load.orElse(1), connections)
            .lasting(warmup, whole.minus(warmup));
    BenchReport report = LoadRun.drive(target, prepared.inputs(), options, terminal);
    switch (output) {
      case text -> terminal.print(BenchTable.of(report));
      case json -> terminal.print(BenchJson.write(report));
    }
    return signal.isTold() ? ExitStatus.DONE : LoadRun.status(report, terminal);
  }
}
