package dev.dedalus.admin.transfer;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/** The node's side of an {@link Endpoint}, which accepts the connections of coordinators. */
public interface Listener extends Closeable {
  /**
   * Blocks until a coordinator connects.
   *
   * @throws IOException if the listener is closed, also by another thread during the call
   */
  ByteStream accept() throws IOException;

  /** Returns whether {@link #close} has been called. */
  boolean isClosed();

  /** Returns the bound port. */
  int port();

  /**
   * Listens on a TCP port of the loopback interface.
   *
   * @param port the port, or 0 for any free port
   * @param secret the secret that coordinators must present, if any
   * @throws IOException if the port is in use
   */
  static Listener onLoopback(int port, Optional<TransferSecret> secret) throws IOException {
    Listener socket = SocketListener.bind(port);
    return secret.isEmpty()
        ? socket
        : new AuthenticatingListener(socket, secret.get(), AuthenticatingListener.PATIENCE);
  }
}
