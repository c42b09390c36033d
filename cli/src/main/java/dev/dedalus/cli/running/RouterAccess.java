package dev.dedalus.cli.running;

import dev.dedalus.cli.local.LocalOptions;
import java.net.InetAddress;
import java.util.List;

/**
 * Which clients can use the routers of a local protocol. It stays the same across migrations.
 *
 * @param address the address of the client ports
 * @param origins the origins whose web pages may send requests
 */
public record RouterAccess(InetAddress address, List<String> origins) {
  public RouterAccess {
    origins = List.copyOf(origins);
  }

  LocalOptions applyTo(LocalOptions options) {
    return options.listeningOn(address).allowing(origins);
  }
}
