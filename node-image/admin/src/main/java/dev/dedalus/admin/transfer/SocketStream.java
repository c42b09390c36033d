package dev.dedalus.admin.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;

/**
 * A TCP connection.
 *
 * @param transport the socket to close: the same one, or the one beneath TLS
 */
record SocketStream(Socket socket, Socket transport) implements ByteStream {
  /** Wraps a socket, and turns off Nagle's algorithm because the protocol's lines are short. */
  static SocketStream of(Socket socket) throws IOException {
    socket.setTcpNoDelay(true);
    return new SocketStream(socket, socket);
  }

  @Override
  public InputStream in() throws IOException {
    return socket.getInputStream();
  }

  @Override
  public OutputStream out() throws IOException {
    return socket.getOutputStream();
  }

  @Override
  public void setReadTimeout(int millisMax) throws IOException {
    socket.setSoTimeout(millisMax);
  }

  @Override
  public void close() throws IOException {
    transport.close();
  }
}
