package dev.dedalus.admin.transfer;

import dev.dedalus.admin.failure.Causes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;

/** A listening TCP socket. */
record SocketListener(ServerSocket socket, Wrapper wrapper) implements Listener {
  /** Makes a stream of an accepted socket, without blocking. */
  interface Wrapper {
    ByteStream wrap(Socket accepted) throws IOException;
  }

  static SocketListener bind(int port) throws IOException {
    return bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), SocketStream::of);
  }

  static SocketListener bind(InetSocketAddress address, Wrapper wrapper) throws IOException {
    ServerSocket socket = new ServerSocket();
    try {
      socket.setReuseAddress(true);
      if (PortReservation.isExpected()) {
        socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
      }
      socket.bind(address);
    } catch (IOException inUse) {
      socket.close();
      throw new IOException(
          "cannot listen on port " + address.getPort() + ": " + Causes.describe(inUse), inUse);
    }
    return new SocketListener(socket, wrapper);
  }

  @Override
  public ByteStream accept() throws IOException {
    return wrapper.wrap(socket.accept());
  }

  @Override
  public boolean isClosed() {
    return socket.isClosed();
  }

  @Override
  public int port() {
    return socket.getLocalPort();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
