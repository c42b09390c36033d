package dev.dedalus.node;

import dev.dedalus.cutover.ControlServer;
import dev.dedalus.process.PortAnnouncement;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The command-line options of a node.
 *
 * @param data the WAL directory, if the node has a WAL
 * @param restore the id of the backup from which the node starts
 * @param port the peer port, or 0 for any free port
 * @param healthPort the health and metrics port, or 0 for any free port
 * @param copyPort the loopback state transfer port of a node with a WAL, or 0 for any free port
 * @param controlPort the loopback control port, or 0 for any free port
 * @param parent the id of a process whose exit stops the node
 */
record NodeOptions(
    Path plan,
    String node,
    Path addresses,
    Optional<Path> data,
    Optional<String> restore,
    int port,
    int healthPort,
    int copyPort,
    int controlPort,
    OptionalLong parent) {
  private static final List<String> NAMES =
      List.of(
          "--plan",
          "--node",
          "--addresses",
          "--data",
          "--restore",
          "--port",
          "--health-port",
          "--copy-port",
          "--control-port",
          "--parent-pid");

  /** The system property for the default state transfer port. Images set it to a known port. */
  private static final String COPY_PORT = "dedalus.copy.port";

  /** The usage message. */
  static final String USAGE =
      "usage: dedalus-node --plan FILE --node NAME --addresses FILE [--data FOLDER]"
          + " [--restore BACKUP]"
          + " [--port P] [--health-port P] [--copy-port P] [--control-port P]"
          + " [--parent-pid P]";

  /**
   * Parses the command line.
   *
   * @throws IllegalArgumentException if an option is invalid; the message says which
   */
  static NodeOptions parse(String... arguments) {
    Map<String, String> given = new TreeMap<>();
    for (int i = 0; i < arguments.length; i += 2) {
      if (!NAMES.contains(arguments[i])) {
        throw new IllegalArgumentException("unknown option " + arguments[i]);
      }
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(arguments[i] + " needs a value");
      }
      given.put(arguments[i], arguments[i + 1]);
    }
    return new NodeOptions(
        Path.of(required(given, "--plan")),
        required(given, "--node"),
        Path.of(required(given, "--addresses")),
        Optional.ofNullable(given.get("--data")).map(Path::of),
        Optional.ofNullable(given.get("--restore")),
        (int) number(given, "--port", 0, 65_535).orElse(0),
        (int) number(given, "--health-port", 0, 65_535).orElse(0),
        (int) number(given, "--copy-port", 0, 65_535).orElse(Integer.getInteger(COPY_PORT, 0)),
        (int) number(given, "--control-port", 0, 65_535).orElse(ControlServer.defaultPort()),
        number(given, "--parent-pid", 1, Long.MAX_VALUE));
  }

  /** Returns these options with the ports that the node has already announced. */
  NodeOptions withPorts(PortAnnouncement announced) {
    return new NodeOptions(
        plan,
        node,
        addresses,
        data,
        restore,
        announced.port(),
        announced.healthPort(),
        announced.copyPort().orElse(copyPort),
        controlPort,
        parent);
  }

  /** Returns these options with the control port that the process has bound. */
  NodeOptions withControlPort(int bound) {
    return new NodeOptions(
        plan, node, addresses, data, restore, port, healthPort, copyPort, bound, parent);
  }

  private static String required(Map<String, String> given, String name) {
    String value = given.get(name);
    if (value == null) {
      throw new IllegalArgumentException(name + " is missing");
    }
    return value;
  }

  private static OptionalLong number(Map<String, String> given, String name, long low, long high) {
    String text = given.get(name);
    if (text == null) {
      return OptionalLong.empty();
    }
    try {
      long number = Long.parseLong(text);
      if (number >= low && number <= high) {
        return OptionalLong.of(number);
      }
    } catch (NumberFormatException notANumber) {
      throw new IllegalArgumentException(name + " is not a number: " + text, notANumber);
    }
    throw new IllegalArgumentException(name + " must be from " + low + " to " + high);
  }
}
