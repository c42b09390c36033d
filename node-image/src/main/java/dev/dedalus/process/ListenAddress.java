package dev.dedalus.process;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * The interfaces on which a process listens, which system properties select. Without the
 * properties, every port is on the loopback interface. That suits nodes and routers that run as
 * threads of a command. {@code NodeMain} and {@code RouterMain} default to all interfaces instead,
 * because pods rely on that.
 */
public enum ListenAddress {
  /** The address of the peer port and the health port. */
  INTERNAL("dedalus.bind.address"),
  /** The address of a router's client port. */
  CLIENTS("dedalus.client.bind.address");

  private static final String ALL_INTERFACES = "*";

  private final String property;

  ListenAddress(String property) {
    this.property = property;
  }

  /**
   * Makes all interfaces the default of this process. Call it before any port is opened.
   *
   * @throws IllegalArgumentException if a property is not an IP address
   */
  public static void defaultToAllInterfaces() {
    for (ListenAddress address : values()) {
      System.getProperties().putIfAbsent(address.property, ALL_INTERFACES);
      var _ = address.withPort(0);
    }
  }

  /** Returns the JVM option that makes another process listen on an address. */
  public String jvmOption(InetAddress address) {
    return "-D" + property + "=" + address.getHostAddress();
  }

  /** Sets the address for this process. */
  public void set(InetAddress address) {
    System.setProperty(property, address.getHostAddress());
  }

  /** Returns the socket address to bind. */
  public InetSocketAddress withPort(int port) {
    String given = System.getProperty(property);
    if (given == null) {
      return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
    if (given.equals(ALL_INTERFACES)) {
      return new InetSocketAddress(port);
    }
    try {
      return new InetSocketAddress(InetAddress.ofLiteral(given), port);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "-D" + property + " must be an IP address or *, not \"" + given + "\"", e);
    }
  }
}
