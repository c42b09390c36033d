package dev.dedalus.cli;

import dev.dedalus.cli.terminal.CommandException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option {@code --bind} of the commands that start routers. */
final class BindOption {
  @Option(
      names = "--bind",
      paramLabel = "ADDRESS",
      description =
          "IP address on which the routers accept clients (default: 127.0.0.1). Use 0.0.0.0 for "
              + "all interfaces. All other ports stay on the loopback interface.")
  private Optional<String> given = Optional.empty();

  boolean isGiven() {
    return given.isPresent();
  }

  /**
   * Returns the address of the client ports.
   *
   * @throws CommandException if the option is not an IP address of this host
   */
  InetAddress address() throws CommandException {
    if (given.isEmpty() || given.get().equals("localhost")) {
      return InetAddress.getLoopbackAddress();
    }
    try (Socket probe = new Socket()) {
      InetAddress address = InetAddress.ofLiteral(given.get());
      probe.bind(new InetSocketAddress(address, 0));
      return address;
    } catch (IllegalArgumentException | IOException e) {
      throw CommandException.usage(
          "--bind "
              + given.get()
              + " is not an IP address of this host; give one, or 0.0.0.0 for all interfaces");
    }
  }
}
