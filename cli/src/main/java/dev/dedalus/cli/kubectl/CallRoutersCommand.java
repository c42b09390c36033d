package dev.dedalus.cli.kubectl;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cli.bulk.Destination;
import dev.dedalus.cli.call.CredentialOptions;
import dev.dedalus.cli.call.RequestCommand;
import dev.dedalus.cli.running.TemporaryDirectory;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.StopSignal;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.client.Binding;
import dev.dedalus.client.ClientSecurity;
import dev.dedalus.crds.status.ProtocolStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kubectl dedalus call}. */
@Command(
    name = "call",
    description = {
      "Sends a request and prints the reply, or sends one for each row of a file.",
      "The command reads the protocol's binding, and forwards a port to a router. It needs get on that"
          + " Secret and on the Service, list on pods, and get and create on pods/portforward."
    },
    footer = {
      "",
      "Examples:",
      "  kubectl dedalus call tickets hold seat=A1 customer=ada",
      "  kubectl dedalus call users register --from users.csv --order-key email",
      "",
      RequestCommand.FIELDS,
      "",
      RequestCommand.EXIT_STATUSES
    })
final class CallRoutersCommand extends RequestCommand {
  private final Terminal terminal;
  private final ClusterOptions cluster;
  private final StopSignal signal;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the DedalusProtocol.")
  private String name = "";

  @Mixin private CredentialOptions credentials = new CredentialOptions();

  CallRoutersCommand(Terminal terminal, ClusterOptions cluster, StopSignal signal) {
    this.terminal = terminal;
    this.cluster = cluster;
    this.signal = signal;
  }

  @Override
  public Integer call() throws CommandException {
    checkOptions();
    try (Cluster connected = cluster.connect();
        TemporaryDirectory binding = TemporaryDirectory.create();
        LocalTunnel tunnel = new LocalTunnel()) {
      binding.deleteOnExit();
      Destination.Lookup router = () -> forward(connected, tunnel);
      ClientSecurity security = security(connected, binding.path());
      return run(
          new Destination(
              connected.namespace() + "/" + name, router, security, credentials.caller()),
          terminal,
          signal);
    } catch (IOException failed) {
      throw CommandException.failed(name + ": " + Causes.describe(failed));
    }
  }

  private InetSocketAddress forward(Cluster connected, LocalTunnel tunnel) throws CommandException {
    try {
      return tunnel.to(connected.router(name));
    } catch (IOException failed) {
      throw CommandException.failed(name + ": " + Causes.describe(failed));
    }
  }

  /** Copies the binding into a directory that only the user can enter. */
  private ClientSecurity security(Cluster connected, Path directory)
      throws CommandException, IOException {
    ProtocolStatus.Binding binding = connected.protocol(name).getStatus().binding();
    if (binding == null) {
      throw CommandException.failed(
          name + " has no binding yet: see " + connected.command("dedalus status " + name));
    }
    Map<String, byte[]> files = connected.secret(binding.name());
    for (String file : List.of(Binding.URI_FILE, Binding.TOKEN_FILE, Binding.CA_FILE)) {
      if (files.containsKey(file)) {
        Files.write(directory.resolve(file), files.get(file));
      }
    }
    return credentials.security(directory);
  }
}
