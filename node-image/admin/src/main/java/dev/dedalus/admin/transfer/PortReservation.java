package dev.dedalus.admin.transfer;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;

/**
 * Keeps the port of a child process from other users while that process is down. They would
 * otherwise receive the secrets and the messages that are sent to it.
 *
 * <p>Linux lets sockets share a port with {@code SO_REUSEPORT} only if one user owns them all. The
 * parent's socket does not listen, so it receives no connection. Other systems differ in both.
 */
public final class PortReservation implements Closeable {
  /** The system property that makes a process share its ports with the parent's reservations. */
  public static final String PROPERTY = "dedalus.ports.reserved";

  /** Whether this system supports reservations. */
  public static final boolean IS_SUPPORTED = System.getProperty("os.name").equals("Linux");

  private final SocketChannel socket;

  /** Reserves an address on which a process with the {@link #PROPERTY} listens. */
  public PortReservation(InetSocketAddress address) throws IOException {
    socket = SocketChannel.open();
    try {
      socket.setOption(StandardSocketOptions.SO_REUSEPORT, true).bind(address);
    } catch (IOException taken) {
      socket.close();
      throw new IOException("cannot reserve port " + address.getPort(), taken);
    }
  }

  /** Whether the listeners of this process must set {@code SO_REUSEPORT}. */
  public static boolean isExpected() {
    return Boolean.getBoolean(PROPERTY);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
