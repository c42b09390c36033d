package dev.dedalus.cli.kubectl;

import dev.dedalus.admin.watch.ProtocolMonitor;
import dev.dedalus.admin.watch.StatusSnapshot;
import dev.dedalus.admin.watch.StatusSnapshotJson;
import dev.dedalus.cli.table.StatusTable;
import dev.dedalus.cli.table.WatchTable;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Screen;
import dev.dedalus.cli.terminal.StopSignal;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.process.ExitStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kubectl dedalus status}. */
@Command(
    name = "status",
    description = "Shows a protocol's readiness, its active plan, and what it is waiting for.",
    footer = {
      "",
      "Examples:",
      "  kubectl dedalus status voting-small",
      "  kubectl dedalus status voting-small --watch",
      "  kubectl dedalus status -n payments ledger --output json",
      "",
      "The output also has the conditions, the shards, and the replies that a restart can"
          + " affect. --watch prints the table of 'dedalus status', for which it reads port 9400 of"
          + " each pod through the API server.",
      "",
      "Exits with status 1 if the protocol is not ready. With --watch, exits with status 0 "
          + "after Ctrl-C."
    })
final class StatusCommand implements Callable<Integer> {
  private static final Duration FIRST = Duration.ofSeconds(1);
  private static final Duration EVERY = Duration.ofSeconds(5);

  private final Terminal terminal;
  private final ClusterOptions cluster;
  private final StopSignal signal;

  @Parameters(paramLabel = "NAME", description = "Name of the DedalusProtocol.")
  private String name = "";

  @Option(
      names = "--watch",
      description =
          "Also show live metrics of the pods. Refresh every five seconds until you press Ctrl-C.")
  private boolean watch;

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "Output format: text (default) or json.")
  private OutputFormat output = OutputFormat.text;

  StatusCommand(Terminal terminal, ClusterOptions cluster, StopSignal signal) {
    this.terminal = terminal;
    this.cluster = cluster;
    this.signal = signal;
  }

  @Override
  public Integer call() throws CommandException {
    try (Cluster connected = cluster.connect()) {
      if (watch) {
        return watch(connected);
      }
      ProtocolResource protocol = connected.protocol(name);
      switch (output) {
        case text -> terminal.print(StatusTable.of(protocol));
        case json -> terminal.print(Serialization.asJson(protocol.getStatus()));
      }
      return isReady(protocol) ? ExitStatus.DONE : ExitStatus.WRONG_INPUT;
    }
  }

  private int watch(Cluster connected) throws CommandException {
    signal.attend();
    Screen screen = Screen.of(terminal);
    ProtocolMonitor pods = new ProtocolMonitor(name, InstantSource.system());
    try (WatchedPods where = new WatchedPods(connected)) {
      var _ = pods.poll(where.of(connected.protocol(name)));
      for (Duration pause = FIRST; !signal.isTold(); pause = EVERY) {
        signal.await(pause);
        ProtocolResource protocol = connected.protocol(name);
        StatusSnapshot snapshot = pods.poll(where.of(protocol));
        screen.show(
            switch (output) {
              case text -> WatchTable.of(protocol, snapshot);
              case json -> StatusSnapshotJson.of(snapshot) + "\n";
            });
      }
      return ExitStatus.DONE;
    }
  }

  private static boolean isReady(ProtocolResource protocol) {
    return protocol.getStatus().observedGeneration() == protocol.getMetadata().getGeneration()
        && protocol.getStatus().trueCondition(ConditionType.Ready).isPresent();
  }
}
