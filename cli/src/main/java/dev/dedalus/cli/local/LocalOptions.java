package dev.dedalus.cli.local;

import dev.dedalus.evaluate.RequestBudget;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * What a local cluster runs.
 *
 * @param planJson the plan, as all processes read it
 * @param processes nodes first, then routers
 * @param data the directory of the nodes' WALs; if empty, they are deleted after the run
 * @param clientPorts ports that must be free because routers were told to use them
 * @param startMax how long the start may take
 * @param restartsMax how often within a minute a process that ends is started again
 * @param takeover the source of the nodes' state in a live migration
 * @param clientAddress where routers listen for clients; all other ports are on loopback
 */
public record LocalOptions(
    String planJson,
    List<ProcessSpec> processes,
    Optional<Path> data,
    List<Integer> clientPorts,
    Duration startMax,
    int restartsMax,
    Optional<MigrationSource> takeover,
    InetAddress clientAddress,
    RequestBudget budget) {
  /** How often within a minute a process that ends is started again, where that is wanted. */
  public static final int RESTARTS_MAX = 5;

  private static final String ROUTER = "dev.dedalus.router.RouterMain";
  private static final String DRAIN_SECONDS = "3";
  private static final int START_SECONDS = 60;
  private static final int START_SECONDS_EACH = 5;

  public LocalOptions {
    processes = List.copyOf(processes);
    clientPorts = List.copyOf(clientPorts);
  }

  /** Creates the options of a cluster on loopback that is not the target of a migration. */
  public LocalOptions(
      String planJson,
      List<ProcessSpec> processes,
      Optional<Path> data,
      List<Integer> clientPorts,
      Duration startMax,
      int restartsMax) {
    this(
        planJson,
        processes,
        data,
        clientPorts,
        startMax,
        restartsMax,
        Optional.empty(),
        InetAddress.getLoopbackAddress(),
        RequestBudget.STANDARD);
  }

  /**
   * Returns the options for a plan's nodes and routers on loopback, without restarts. The start may
   * take a minute, plus 5 seconds for each process.
   *
   * @param nodes names of the physical nodes
   * @param routers how many routers
   * @param clientPorts the client ports of the first routers; the others use free ports
   */
  public static LocalOptions of(
      String planJson, List<String> nodes, int routers, List<Integer> clientPorts) {
    List<ProcessSpec> processes = new ArrayList<>();
    for (String node : nodes) {
      processes.add(new ProcessSpec(node, ProcessSpec.NODE, List.of()));
    }
    List<Integer> ports = new ArrayList<>();
    for (int i = 0; i < routers; i++) {
      List<String> arguments = new ArrayList<>(List.of("--drain-seconds", DRAIN_SECONDS));
      if (i < clientPorts.size()) {
        int port = clientPorts.get(i);
        ports.add(port);
        arguments.addAll(List.of("--client-port", Integer.toString(port)));
      }
      processes.add(new ProcessSpec("router-" + i, ROUTER, arguments));
    }
    Duration startMax = Duration.ofSeconds(START_SECONDS + START_SECONDS_EACH * processes.size());
    return new LocalOptions(planJson, processes, Optional.empty(), ports, startMax, 0);
  }

  /**
   * Returns consecutive client ports for the routers.
   *
   * @param first empty to let the routers choose free ports
   */
  public static List<Integer> ports(OptionalInt first, int routers) {
    return first.isPresent()
        ? IntStream.range(first.getAsInt(), first.getAsInt() + routers).boxed().toList()
        : List.of();
  }

  /** Returns a copy whose routers accept requests from web pages of these origins. */
  public LocalOptions allowing(List<String> origins) {
    return origins.isEmpty()
        ? this
        : withRouterOptions(List.of("--allowed-origins", String.join(",", origins)));
  }

  /** Returns a copy whose routers have further command-line options. */
  public LocalOptions withRouterOptions(List<String> options) {
    List<ProcessSpec> changed = new ArrayList<>();
    for (ProcessSpec process : processes) {
      List<String> arguments = new ArrayList<>(process.arguments());
      if (process.mainClass().equals(ROUTER)) {
        arguments.addAll(options);
      }
      changed.add(new ProcessSpec(process.name(), process.mainClass(), arguments));
    }
    Copy copy = new Copy();
    copy.processes = changed;
    return copy.build();
  }

  /** Returns a copy whose routers listen for clients on another address. */
  public LocalOptions listeningOn(InetAddress address) {
    Copy copy = new Copy();
    copy.clientAddress = address;
    return copy.build();
  }

  /** Returns a copy whose nodes recover from the WALs in a directory, and write them there. */
  public LocalOptions keepingIn(Path folder) {
    Copy copy = new Copy();
    copy.data = Optional.of(folder);
    return copy.build();
  }

  /** Returns a copy whose nodes receive their state from a running cluster. */
  public LocalOptions takingOver(MigrationSource from) {
    List<ProcessSpec> waiting = new ArrayList<>();
    for (ProcessSpec process : processes) {
      List<String> arguments = new ArrayList<>(process.arguments());
      if (from.nodes().contains(process.name())) {
        arguments.addAll(List.of("--restore", from.id()));
      }
      waiting.add(new ProcessSpec(process.name(), process.mainClass(), arguments));
    }
    Copy copy = new Copy();
    copy.processes = waiting;
    copy.takeover = Optional.of(from);
    return copy.build();
  }

  /** The names of the routers. */
  List<String> routers() {
    return processes.stream()
        .filter(process -> process.mainClass().equals(ROUTER))
        .map(ProcessSpec::name)
        .toList();
  }

  /** Returns a copy whose nodes give each request this budget. */
  public LocalOptions withBudget(RequestBudget other) {
    Copy copy = new Copy();
    copy.budget = other;
    return copy.build();
  }

  /** Returns a copy that restarts processes that exit. */
  public LocalOptions restarting() {
    Copy copy = new Copy();
    copy.restartsMax = RESTARTS_MAX;
    return copy.build();
  }

  /** The components that a copy can change. The others come from this record. */
  private final class Copy {
    List<ProcessSpec> processes = processes();
    Optional<Path> data = data();
    int restartsMax = restartsMax();
    Optional<MigrationSource> takeover = takeover();
    InetAddress clientAddress = clientAddress();
    RequestBudget budget = budget();

    LocalOptions build() {
      return new LocalOptions(
          planJson,
          processes,
          data,
          clientPorts,
          startMax,
          restartsMax,
          takeover,
          clientAddress,
          budget);
    }
  }
}
