package dev.dedalus.cli.running;

import dev.dedalus.cli.local.LocalOptions;
import dev.dedalus.router.access.ClientPortFiles;
import java.net.InetAddress;
import java.util.List;

/**
 * Which clients can use the routers of a local protocol. It stays the same across migrations.
 *
 * @param address the address of the client ports
 * @param origins the origins whose web pages may send requests
 * @param files the files for TLS and access rules, which the routers reload
 */
public record RouterAccess(InetAddress address, List<String> origins, ClientPortFiles files) {
  public RouterAccess {
    origins = List.copyOf(origins);
  }

  /**
   * Returns the name that clients on this host expect in the certificate of routers at an address.
   */
  public static String serverName(InetAddress routers) {
    return routers.isAnyLocalAddress() || routers.equals(InetAddress.getLoopbackAddress())
        ? "localhost"
        : routers.getHostAddress();
  }

  LocalOptions applyTo(LocalOptions options) {
    return options.listeningOn(address).allowing(origins).withRouterOptions(files.toOptions());
  }
}
