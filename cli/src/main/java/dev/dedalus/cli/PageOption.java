package dev.dedalus.cli;

import dev.dedalus.admin.watch.LiveStatus;
import dev.dedalus.admin.watch.PlanOutline;
import dev.dedalus.admin.watch.ProtocolMonitor;
import dev.dedalus.admin.watch.StatusPageServer;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.running.WatchedProtocol;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.plan.Plan;
import dev.dedalus.planner.search.Planner;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Stack;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The option of {@code run} for a page that shows how the protocol does. */
final class PageOption {
  private static final String NAME = "--ui";

  @Option(
      names = NAME,
      arity = "0..1",
      paramLabel = "PORT",
      parameterConsumer = Port.class,
      description = "Serve a dashboard on the loopback interface, on this port or on a free port.")
  private Optional<Integer> port = Optional.empty();

  /** Takes the next word only if it is a number: it may be the manifest. */
  static final class Port implements IParameterConsumer {
    @Override
    public void consumeParameters(Stack<String> words, ArgSpec option, CommandSpec command) {
      boolean given = !words.isEmpty() && words.peek().matches("[0-9]{1,9}");
      option.setValue(Optional.of(given ? Integer.valueOf(words.pop()) : 0));
    }
  }

  void check() throws CommandException {
    Ranges.check(NAME, port.filter(given -> given != 0), 1, Ranges.PORT_MAX);
  }

  /**
   * Serves the page, if it is wanted. The protocol need not run yet.
   *
   * @throws CommandException if the port is in use
   */
  ServedPage open(String protocol, Plan plan, RunningProtocols running) throws CommandException {
    if (port.isEmpty()) {
      return new ServedPage(Optional.empty(), Optional.empty());
    }
    WatchedProtocol where = new WatchedProtocol(running, protocol);
    Optional<PlanOutline> written = Planner.baseline(plan).map(PlanOutline::of);
    LiveStatus status =
        new LiveStatus(
            new ProtocolMonitor(protocol, InstantSource.system()),
            () ->
                where
                    .get()
                    .map(now -> now.besides(now.plan().asWritten() ? Optional.empty() : written)));
    try {
      StatusPageServer server = StatusPageServer.start(port.get(), status::json);
      return new ServedPage(Optional.of(status), Optional.of(server));
    } catch (IOException e) {
      status.close();
      throw CommandException.failed(
          NAME + ": port " + port.get() + " is in use; choose another port, or omit the number");
    }
  }

  /** A page that is served until this is closed, or none. */
  record ServedPage(Optional<LiveStatus> picture, Optional<StatusPageServer> server)
      implements AutoCloseable {
    /** Where browsers find it. */
    Optional<String> url() {
      return server.map(StatusPageServer::url);
    }

    @Override
    public void close() {
      server.ifPresent(StatusPageServer::close);
      picture.ifPresent(LiveStatus::close);
    }
  }
}
