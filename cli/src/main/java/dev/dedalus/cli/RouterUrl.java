package dev.dedalus.cli;

import dev.dedalus.cli.terminal.CommandException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The URL of a router's client port. */
record RouterUrl(String host, int port, boolean isSecure) {
  private static final Pattern URL =
      Pattern.compile("(https?)://([\\w.-]+|\\[[\\p{XDigit}:.]+])(?::([0-9]{1,5}))?/?");

  /**
   * Parses a URL.
   *
   * @throws CommandException if it has another scheme, a path or an invalid port
   */
  static RouterUrl parse(String text) throws CommandException {
    Matcher url = URL.matcher(text);
    if (!url.matches()) {
      throw CommandException.usage(
          "expected a URL without a path, such as https://users.example.org:8080");
    }
    boolean isSecure = url.group(1).equals("https");
    int port = url.group(3) != null ? Integer.parseInt(url.group(3)) : isSecure ? 443 : 80;
    Ranges.check("the port", Optional.of(port), 1, Ranges.PORT_MAX);
    return new RouterUrl(url.group(2), port, isSecure);
  }

  /** Resolves the host. */
  InetSocketAddress address() {
    return new InetSocketAddress(host, port);
  }
}
