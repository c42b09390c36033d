package dev.dedalus.cli.bulk;

import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.client.ClientSecurity;
import java.net.InetSocketAddress;

/**
 * The protocol to which a command sends requests.
 *
 * @param name its local name or its URL
 * @param caller a hash of the client's certificate and of its token's subject
 */
public record Destination(String name, Lookup router, ClientSecurity security, String caller) {
  /** Finds the current address of a router. */
  public interface Lookup {
    InetSocketAddress find() throws CommandException;
  }
}
