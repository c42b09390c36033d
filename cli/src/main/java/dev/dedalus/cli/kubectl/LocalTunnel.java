package dev.dedalus.cli.kubectl;

import dev.dedalus.admin.transfer.ByteStream;
import dev.dedalus.admin.transfer.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/**
 * Gives a client that needs a socket one connection to a pod at a time. The loopback port accepts a
 * single connection, and is closed afterwards.
 */
final class LocalTunnel implements AutoCloseable {
  private static final int CONNECT_MILLIS_MAX = 10_000;

  private @Nullable ServerSocket listener;
  private @Nullable ByteStream remote;

  /** Ends the previous connection, connects to an endpoint, and returns the local end. */
  InetSocketAddress to(Endpoint endpoint) throws IOException {
    close();
    ByteStream stream = endpoint.connect(CONNECT_MILLIS_MAX);
    remote = stream;
    ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    listener = port;
    InetSocketAddress address = (InetSocketAddress) port.getLocalSocketAddress();
    Thread.ofPlatform().daemon().start(() -> relay(port, stream));
    return address;
  }

  private static void relay(ServerSocket port, ByteStream stream) {
    try (stream;
        Socket client = acceptOne(port)) {
      client.setTcpNoDelay(true);
      InputStream requests = client.getInputStream();
      Thread.ofPlatform().daemon().start(() -> send(requests, stream));
      stream.in().transferTo(client.getOutputStream());
    } catch (IOException _) {
      // The client sees that its connection has ended, and reports that or connects again.
    }
  }

  private static Socket acceptOne(ServerSocket port) throws IOException {
    try (port) {
      return port.accept();
    }
  }

  private static void send(InputStream requests, ByteStream stream) {
    try (stream) {
      requests.transferTo(stream.out());
    } catch (IOException _) {
      // Closing the stream ends the other direction too.
    }
  }

  @Override
  public void close() throws IOException {
    if (listener != null) {
      listener.close();
    }
    if (remote != null) {
      remote.close();
    }
  }
}
