package dev.dedalus.cli;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.watch.StatusPageServer;
import dev.dedalus.cli.dev.DevPage;
import dev.dedalus.cli.dev.DevSession;
import dev.dedalus.cli.input.TextFile;
import dev.dedalus.cli.running.LocalCredentials;
import dev.dedalus.cli.running.RunningProtocol;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.StopSignal;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.router.access.ClientPortFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dedalus dev}. */
@Command(
    name = "dev",
    description = {
      "Serves a program from one process, and reloads it whenever you save it.",
      "A service keeps its data across saves, and any other protocol restarts empty."
          + " Nothing is durable or replicated. Each save also runs the tests."
    },
    footer = {
      "",
      "Example:",
      "  dedalus dev crds/samples/users.yaml",
      "",
      "The command prints the URLs of the client API and of a page that shows the requests"
          + " and the tables. Both listen on loopback, and need a secret that only you can read."
          + " See docs/write/development.md."
    })
final class DevCommand implements Callable<Integer> {
  private static final Duration POLL_PERIOD = Duration.ofMillis(50);

  private final Terminal terminal;
  private final StopSignal signal;
  private final RunningProtocols running;

  @Parameters(paramLabel = "FILE", description = "A manifest, or a program (*.ded).")
  private Path file = Path.of("");

  @Option(
      names = "-p",
      paramLabel = "NAME=VALUE",
      description = "Set a parameter of a .ded program. A manifest sets its own parameters.")
  private Map<String, String> parameters = new TreeMap<>();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "Port of the client API (default: a free port).")
  private Optional<Integer> port = Optional.empty();

  @Option(
      names = "--ui",
      paramLabel = "PORT",
      description = "Port of the page (default: a free port).")
  private Optional<Integer> pagePort = Optional.empty();

  @Mixin private TokenOptions tokens = new TokenOptions();

  DevCommand(Terminal terminal, StopSignal signal, RunningProtocols running) {
    this.terminal = terminal;
    this.signal = signal;
    this.running = running;
  }

  @Override
  public Integer call() throws CommandException {
    requireFree("--port", port);
    requireFree("--ui", pagePort);
    var _ = TextFile.read(file);
    signal.attend();
    try (LocalCredentials credentials =
            LocalCredentials.create(
                running,
                ClientPortFiles.NONE,
                tokens.token(ClientPortFiles.NONE),
                Optional.empty());
        DevSession session =
            new DevSession(
                file,
                parameters,
                SourceArguments.words(parameters) + SourceArguments.quoted(file.toString()),
                port.orElse(0),
                credentials,
                terminal)) {
      session.reload(false);
      watch(session, () -> session.name().isPresent());
      if (!signal.clearInterrupt()) {
        serve(session, session.name().orElseThrow());
      }
      return ExitStatus.DONE;
    }
  }

  /** Routers share their ports, so only a probe shows that another one listens. */
  private static void requireFree(String option, Optional<Integer> port) throws CommandException {
    Ranges.check(option, port, 1, Ranges.PORT_MAX);
    try {
      new ServerSocket(port.orElse(0), 1, InetAddress.getLoopbackAddress()).close();
    } catch (IOException inUse) {
      throw CommandException.failed(
          "port " + port.orElse(0) + " is in use; choose another, or omit " + option);
    }
  }

  private void serve(DevSession session, String name) throws CommandException {
    try (RunningProtocols.Claim claim = running.claim(name);
        StatusPageServer page = DevPage.serve(session, pagePort.orElse(0))) {
      URI url = session.credentials().url(InetAddress.getLoopbackAddress(), session.port());
      Path binding = claim.bind(session.credentials().binding(url));
      claim.publish(
          RunningProtocol.Reach.withoutNodes(List.of(session.port()), Optional.of(page.url())));
      terminal.print(
"""
%s is running in this process. Its data is not durable, and is lost on exit.
Page: %s
Client API: %s (described at /openapi.json)
Binding for clients: %s
Press Ctrl-C to stop it. Each save reloads it.
"""
              .formatted(name, page.url(), url, binding));
      watch(session, () -> false);
    } catch (IOException unbound) {
      throw CommandException.failed("cannot serve the page: " + Causes.describe(unbound));
    }
  }

  private void watch(DevSession session, BooleanSupplier isDone) {
    while (!signal.clearInterrupt() && !isDone.getAsBoolean()) {
      session.poll();
      signal.await(POLL_PERIOD);
    }
  }
}
