package dev.dedalus.cli.process;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** A TCP relay in front of a router, which fails as a network or a router can. */
final class FaultyRelay implements AutoCloseable {
  enum Mode {
    HEALTHY,
    /** Closes each connection that carries data, as while a router restarts. */
    DOWN,
    /** Holds all data back until the mode changes, as a paused router does. */
    PAUSED,
    /** Delivers the requests, but holds their responses back. */
    MUTE,
    /** Delivers the responses in single bytes, so that a connection is never silent. */
    TRICKLING
  }

  /** The bytes that clients have sent. */
  final AtomicLong received = new AtomicLong();

  final AtomicLong accepted = new AtomicLong();

  private final ServerSocket server = new ServerSocket(0, 2048, InetAddress.getLoopbackAddress());
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final InetSocketAddress router;
  private Mode mode = Mode.HEALTHY;

  FaultyRelay(InetSocketAddress router) throws IOException {
    this.router = router;
    Thread.ofPlatform().daemon().start(this::accept);
  }

  String url() {
    return "http://127.0.0.1:" + server.getLocalPort();
  }

  synchronized void set(Mode next) {
    mode = next;
    notifyAll();
  }

  /** Breaks all connections. Data that was held back is lost. */
  void cut() {
    sockets.forEach(this::close);
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket client = server.accept();
        sockets.add(client);
        accepted.incrementAndGet();
        Thread.ofPlatform().daemon().start(() -> relay(client));
      } catch (IOException _) {
        // The relay is closed.
      }
    }
  }

  private void relay(Socket client) {
    Socket upstream = new Socket();
    sockets.add(upstream);
    try {
      upstream.connect(router);
    } catch (IOException _) {
      close(upstream);
    }
    Thread.ofPlatform().daemon().start(() -> copy(upstream, client, true));
    copy(client, upstream, false);
  }

  private void copy(Socket from, Socket to, boolean isResponse) {
    try {
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      byte[] buffer = new byte[16 * 1024];
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        received.addAndGet(isResponse ? 0 : length);
        for (int at = 0; at < length; ) {
          int count = awaitPassage(isResponse, length - at);
          to.getOutputStream().write(buffer, at, count);
          at += count;
          if (at < length) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
          }
        }
      }
    } catch (IOException | InterruptedException _) {
      // One side has gone, so the other one is closed too.
    } finally {
      close(from);
      close(to);
    }
  }

  /** Returns how many of some bytes may pass now. */
  private synchronized int awaitPassage(boolean isResponse, int length)
      throws IOException, InterruptedException {
    while (mode == Mode.PAUSED || (mode == Mode.MUTE && isResponse)) {
      wait();
    }
    if (mode == Mode.DOWN) {
      throw new IOException("the relay is down");
    }
    return mode == Mode.TRICKLING && isResponse ? 1 : length;
  }

  private void close(Socket socket) {
    sockets.remove(socket);
    try {
      socket.close();
    } catch (IOException _) {
      // The socket is closed nevertheless.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    cut();
    set(Mode.DOWN);
  }
}
