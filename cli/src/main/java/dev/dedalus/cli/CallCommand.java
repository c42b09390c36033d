package dev.dedalus.cli;

import dev.dedalus.cli.bulk.Destination;
import dev.dedalus.cli.call.CredentialOptions;
import dev.dedalus.cli.call.RequestCommand;
import dev.dedalus.cli.running.RunningProtocol;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.StopSignal;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.client.Binding;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dedalus call}. */
@Command(
    name = "call",
    description = "Sends a request and prints the reply, or sends one for each row of a file.",
    footer = {
      "",
      "Examples:",
      "  dedalus call voting-small command hello",
      "  dedalus call quorum-write put item=a version=1 content=0x00ff",
      "  dedalus call quorum-write get --json '{\"item\": \"a\"}' --timeout 2s",
      "  dedalus call users register --from users.csv --order-key email",
      "",
      RequestCommand.FIELDS,
      "",
      "The same user must have started a local protocol. The JSON output is the router's HTTP"
          + " response, with bytes in base64.",
      "",
      RequestCommand.EXIT_STATUSES
    })
final class CallCommand extends RequestCommand {
  private final Terminal terminal;
  private final StopSignal signal;
  private final RunningProtocols running;

  @Parameters(
      index = "0",
      paramLabel = "NAME",
      description =
          "Name of the local protocol, as printed by 'dedalus run', the path of a binding directory, with a"
              + " slash, or the URL of a router's client port.")
  private String name = "";

  @Mixin private CredentialOptions credentials = new CredentialOptions();

  CallCommand(Terminal terminal, StopSignal signal, RunningProtocols running) {
    this.signal = signal;
    this.terminal = terminal;
    this.running = running;
  }

  @Override
  public Integer call() throws CommandException {
    checkOptions();
    return run(destination(), terminal, signal);
  }

  private Destination destination() throws CommandException {
    if (name.contains("://")) {
      RouterUrl url = RouterUrl.parse(name);
      return new Destination(
          name,
          url::address,
          credentials.security(url.host(), url.isSecure()),
          credentials.caller());
    }
    if (name.contains("/")) {
      Binding binding = CredentialOptions.binding(Path.of(name));
      return new Destination(
          name, binding::address, credentials.security(Path.of(name)), credentials.caller());
    }
    Destination.Lookup router =
        () -> {
          RunningProtocol.Reach reach = running.require(name, terminal).reach();
          return new InetSocketAddress(reach.clientHost(), reach.clientPorts().getFirst());
        };
    InetAddress address = router.find().getAddress();
    Path directory = running.binding(name);
    return new Destination(
        name,
        router,
        Files.exists(directory) ? credentials.security(directory) : credentials.security(address),
        credentials.caller());
  }
}
