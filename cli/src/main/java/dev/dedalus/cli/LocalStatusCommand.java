package dev.dedalus.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.admin.watch.ProtocolMonitor;
import dev.dedalus.admin.watch.StatusSnapshot;
import dev.dedalus.admin.watch.StatusSnapshotJson;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.running.WatchedProtocol;
import dev.dedalus.cli.table.LiveStatusTable;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Screen;
import dev.dedalus.cli.terminal.StopSignal;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.process.ExitStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dedalus status}. */
@Command(
    name = "status",
    description = {
      "Shows the health, throughput, latency and load of local protocols.",
      "The command prints one line for each protocol or, with NAME, for each part of that "
          + "protocol."
    },
    footer = {
      "",
      "Examples:",
      "  dedalus status",
      "  dedalus status voting-small --watch",
      "",
      "The command samples every process twice within a second. The column `load` has one bar"
          + " for each process: a full bar is one core, and a dot marks a process that does not"
          + " respond. `skew` is the messages that the busiest partition receives, divided by the"
          + " mean. The routers measure the latency. The output also shows a live migration, the"
          + " processes that are not ready, and the shards of each partition.",
      "",
      "A shard is hot if it gets at least 50 requests per second, and more than twice the"
          + " mean rate of the other shards. It is stalled if it had requests in flight at both"
          + " samples and answered none in between. A severely overloaded shard can appear stalled"
          + " for a moment.",
      "",
      "For a service with channels or timers, the output shows the pending and parked messages"
          + " and the dead letters, if there are any. It also names a channel that is stalled for"
          + " lack of memory, which does not change the exit status.",
      "",
      "Exits with status 3 if a process is not ready. With --watch, exits with status 0 "
          + "after Ctrl-C."
    })
final class LocalStatusCommand implements Callable<Integer> {
  /** Rates are what grows between two looks. */
  private static final Duration FIRST = Duration.ofSeconds(1);

  private static final Duration EVERY = Duration.ofSeconds(2);

  private final Terminal terminal;
  private final StopSignal signal;
  private final RunningProtocols running;
  private final SortedMap<String, One> known = new TreeMap<>();

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Name of the local protocol, as printed by 'dedalus run'.")
  private Optional<String> name = Optional.empty();

  @Option(names = "--watch", description = "Refresh every two seconds until you press Ctrl-C.")
  private boolean watch;

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description = "Output format: text (default) or json.")
  private OutputFormat output = OutputFormat.text;

  LocalStatusCommand(Terminal terminal, StopSignal signal, RunningProtocols running) {
    this.terminal = terminal;
    this.signal = signal;
    this.running = running;
  }

  private record One(WatchedProtocol where, ProtocolMonitor watch) {}

  @Override
  public Integer call() throws CommandException {
    if (name.isPresent()) {
      var _ = running.requireNodes(name.get(), terminal);
    }
    signal.attend();
    var _ = look();
    signal.await(FIRST);
    Screen screen = Screen.of(terminal);
    List<StatusSnapshot> pictures = look();
    while (watch && !signal.isTold()) {
      screen.show(text(pictures));
      signal.await(EVERY);
      pictures = look();
    }
    if (watch || signal.isTold()) {
      return ExitStatus.DONE;
    }
    terminal.print(text(pictures));
    return pictures.stream().allMatch(StatusSnapshot::isReady)
        ? ExitStatus.DONE
        : ExitStatus.FAILED;
  }

  private List<StatusSnapshot> look() throws CommandException {
    List<String> names =
        name.map(List::of).orElseGet(running::names).stream()
            .filter(one -> running.find(one).flatMap(found -> found.reach().devPage()).isEmpty())
            .toList();
    if (name.isPresent() && running.find(name.get()).isEmpty()) {
      throw CommandException.failed(name.get() + " has stopped");
    }
    known.keySet().retainAll(names);
    List<StatusSnapshot> pictures = new ArrayList<>();
    for (String each : names) {
      One one =
          known.computeIfAbsent(
              each,
              first ->
                  new One(
                      new WatchedProtocol(running, each),
                      new ProtocolMonitor(each, InstantSource.system())));
      pictures.add(one.watch().poll(one.where().get()));
    }
    return pictures;
  }

  private String text(List<StatusSnapshot> pictures) {
    if (output == OutputFormat.json) {
      return json(pictures);
    }
    if (pictures.isEmpty()) {
      return "no protocol is running on this host; start one with: "
          + terminal.command()
          + " run MANIFEST\n";
    }
    return name.isPresent()
        ? LiveStatusTable.of(pictures.getFirst())
        : LiveStatusTable.of(pictures);
  }

  private String json(List<StatusSnapshot> pictures) {
    if (name.isPresent()) {
      return StatusSnapshotJson.of(pictures.getFirst()) + "\n";
    }
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    pictures.forEach(snapshot -> all.add(StatusSnapshotJson.of(snapshot)));
    return all + "\n";
  }
}
