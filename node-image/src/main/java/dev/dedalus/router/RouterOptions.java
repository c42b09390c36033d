package dev.dedalus.router;

import dev.dedalus.cutover.ControlServer;
import dev.dedalus.router.access.ClientPortFiles;
import dev.dedalus.router.http.CorsPolicy;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.transport.HomeRouter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The command-line options of a router.
 *
 * @param origins the origins whose web pages may send requests
 * @param files the files that the options name; pods use environment variables instead
 * @param answersMax how long in-flight requests may take during a graceful shutdown
 * @param listensLater whether the client port stays unbound until a migration has committed
 */
record RouterOptions(
    Path plan,
    int router,
    Path addresses,
    int port,
    int clientPort,
    int healthPort,
    int controlPort,
    RouterLimits limits,
    CorsPolicy origins,
    ClientPortFiles files,
    Duration answersMax,
    boolean listensLater) {
  private static final int DRAIN_SECONDS = 10;
  private static final String NAME = "router-";
  private static final List<String> NAMES =
      List.of(
          "--plan",
          "--node",
          "--addresses",
          "--port",
          "--client-port",
          "--health-port",
          "--control-port",
          "--window",
          "--allowed-origins",
          "--tls-cert",
          "--tls-key",
          "--client-ca",
          "--access",
          "--listen",
          "--drain-seconds");

  /** The usage message. */
  static final String USAGE =
      "usage: dedalus-router --plan FILE --node router-N --addresses FILE [--port P]"
          + " [--client-port P] [--health-port P] [--control-port P] [--window REQUESTS]"
          + " [--allowed-origins ORIGIN,..] [--drain-seconds S] [--listen now|later]"
          + " [--tls-cert FILE --tls-key FILE [--client-ca FILE]] [--access FILE]";

  /**
   * Parses the command line.
   *
   * @throws IllegalArgumentException if an option is invalid; the message says which
   */
  static RouterOptions parse(String... arguments) {
    Map<String, String> given = new TreeMap<>();
    for (int i = 0; i < arguments.length; i += 2) {
      String name = arguments[i];
      if (!NAMES.contains(name)) {
        throw new IllegalArgumentException("unknown option " + name);
      }
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(name + " needs a value");
      }
      given.put(name, arguments[i + 1]);
    }
    for (String required : Arrays.asList("--plan", "--node", "--addresses")) {
      if (!given.containsKey(required)) {
        throw new IllegalArgumentException(required + " is missing");
      }
    }
    String name = given.getOrDefault("--node", "");
    if (!name.matches(NAME + "[0-9]{1,3}")
        || Integer.parseInt(name.substring(NAME.length())) >= HomeRouter.ROUTERS_MAX) {
      throw new IllegalArgumentException(
          name
              + " is not a router's name; expected router-0 to router-"
              + (HomeRouter.ROUTERS_MAX - 1));
    }
    RouterLimits limits = RouterLimits.standard();
    return new RouterOptions(
        Path.of(given.getOrDefault("--plan", "")),
        Integer.parseInt(name.substring(NAME.length())),
        Path.of(given.getOrDefault("--addresses", "")),
        number(given, "--port", 0, 0, 65_535),
        number(given, "--client-port", 0, 0, 65_535),
        number(given, "--health-port", 0, 0, 65_535),
        number(given, "--control-port", ControlServer.defaultPort(), 0, 65_535),
        limits.withWindow(number(given, "--window", limits.window(), 1, 1_000_000)),
        given.containsKey("--allowed-origins")
            ? CorsPolicy.parse(given.getOrDefault("--allowed-origins", ""))
            : CorsPolicy.NONE,
        ClientPortFiles.ofOptions(
            path(given, "--tls-cert"),
            path(given, "--tls-key"),
            path(given, "--client-ca"),
            path(given, "--access")),
        Duration.ofSeconds(number(given, "--drain-seconds", DRAIN_SECONDS, 0, 300)),
        listensLater(given.getOrDefault("--listen", "now")));
  }

  private static boolean listensLater(String when) {
    if (!when.equals("now") && !when.equals("later")) {
      throw new IllegalArgumentException("--listen must be now or later, not " + when);
    }
    return when.equals("later");
  }

  private static Optional<Path> path(Map<String, String> given, String name) {
    return Optional.ofNullable(given.get(name)).map(Path::of);
  }

  private static int number(
      Map<String, String> given, String name, int otherwise, int low, int high) {
    String text = given.get(name);
    if (text == null) {
      return otherwise;
    }
    try {
      int number = Integer.parseInt(text);
      if (number >= low && number <= high) {
        return number;
      }
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(name + " is not a number: " + text, e);
    }
    throw new IllegalArgumentException(name + " must be from " + low + " to " + high);
  }
}
