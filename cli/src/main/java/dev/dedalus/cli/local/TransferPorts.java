package dev.dedalus.cli.local;

import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.QueryPort;
import dev.dedalus.admin.transfer.TransferSecret;
import dev.dedalus.process.PortAnnouncement;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Connects to the state transfer ports and control ports of a local cluster, with the cluster's
 * secret.
 */
public final class TransferPorts {
  private TransferPorts() {}

  /**
   * Returns the endpoint of each node, by name.
   *
   * @param plan the plan file in the cluster's run directory
   */
  public static Map<String, Endpoint> of(Path plan, Map<String, Integer> ports) throws IOException {
    Map<String, InetSocketAddress> addresses = new TreeMap<>();
    ports.forEach((node, port) ->
        addresses.put(node, new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
    Path secret = RunDirectory.at(plan.resolveSibling(".")).transferSecret();
    return TransferSecret.read(secret).presentTo(Endpoint.at(addresses));
  }

  /** Returns the {@link QueryPort} of each of some nodes. */
  public static Map<String, Endpoint> ofQueries(Path plan, Collection<String> nodes) {
    Map<String, Endpoint> endpoints = new TreeMap<>();
    for (String node : nodes) {
      endpoints.put(
          node,
          millisMax -> {
            Path file = QueryPort.file(plan, node);
            String port = Files.exists(file) ? Files.readString(file) : "";
            if (port.isEmpty()) {
              throw new IOException("it does not serve queries");
            }
            return Objects.requireNonNull(of(plan, Map.of(node, Integer.valueOf(port))).get(node))
                .connect(millisMax);
          });
    }
    return endpoints;
  }

  /** Returns the control ports of the processes whose names match. */
  static Map<String, Endpoint> ofControl(
      Path plan, Map<String, PortAnnouncement> processes, Predicate<String> names)
      throws IOException {
    Map<String, Integer> ports = new TreeMap<>();
    processes.forEach((name, process) -> {
      if (names.test(name)) {
        ports.put(name, process.controlPort().orElseThrow());
      }
    });
    return of(plan, ports);
  }
}
