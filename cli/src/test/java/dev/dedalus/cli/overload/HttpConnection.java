package dev.dedalus.cli.overload;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * One client's HTTP connection, which is opened again after a failure. Unlike the JDK's client, it
 * lets a test decide when a request is complete and when its response is read.
 */
final class HttpConnection implements AutoCloseable {
  /** The time beyond a request's timeout after which the client gives up. */
  private static final Duration GRACE = Duration.ofSeconds(10);

  private final InetSocketAddress address;
  private volatile Socket socket = new Socket();
  private InputStream in = InputStream.nullInputStream();

  HttpConnection(InetSocketAddress address) {
    this.address = address;
  }

  static Response get(InetSocketAddress address, String path) {
    return exchange(address, "GET " + path, GRACE);
  }

  static Response post(InetSocketAddress address, String path) {
    return exchange(address, "POST " + path, Duration.ofMinutes(1).plus(GRACE));
  }

  private static Response exchange(InetSocketAddress address, String start, Duration limit) {
    try (HttpConnection connection = new HttpConnection(address)) {
      connection.open().write((start + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(UTF_8));
      connection.socket.setSoTimeout((int) limit.toMillis());
      return connection.read();
    } catch (IOException broken) {
      return new Response(0, broken.toString());
    }
  }

  Response ask(Request request) {
    return ask(request, () -> {});
  }

  /** Sends a request, and runs an action before its last byte. */
  Response ask(Request request, Runnable beforeLastByte) {
    CompletableFuture<Void> watchdog = closeAfter(request.timeout().plus(GRACE));
    try {
      write(request, beforeLastByte);
      return read();
    } catch (IOException broken) {
      close();
      return new Response(0, broken.toString());
    } finally {
      watchdog.cancel(false);
    }
  }

  /** Pipelines requests, reads nothing, and closes the connection at a deadline. */
  void sendWithoutReading(List<Request> requests, Deadline deadline) throws IOException {
    socket.setReceiveBufferSize(4096);
    var _ = open();
    CompletableFuture<Void> closed = closeAfter(deadline.remaining());
    for (Request request : requests) {
      if (!deadline.hasPassed()) {
        write(request, () -> {});
      }
    }
    closed.join();
  }

  /** A socket has no timeout for writes. */
  private CompletableFuture<Void> closeAfter(Duration delay) {
    return CompletableFuture.runAsync(
        this::close, CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS));
  }

  private OutputStream open() throws IOException {
    if (socket.isClosed()) {
      socket = new Socket();
    }
    if (!socket.isConnected()) {
      // Otherwise, a closed connection could occupy the port of a process that restarts.
      socket.setReuseAddress(true);
      socket.setTcpNoDelay(true);
      socket.connect(address, (int) GRACE.toMillis());
      in = new BufferedInputStream(socket.getInputStream());
    }
    return socket.getOutputStream();
  }

  private void write(Request request, Runnable beforeLastByte) throws IOException {
    byte[] body = Request.JSON.writeValueAsBytes(request.fields());
    String head =
        "POST /v1/requests/"
            + request.name()
            + "?timeout="
            + request.timeout().toMillis()
            + "ms HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
            + request.key().map(key -> "Idempotency-Key: " + key + "\r\n").orElse("")
            + "Content-Length: "
            + body.length
            + "\r\n\r\n";
    OutputStream out = open();
    try {
      out.write(head.getBytes(UTF_8));
      out.write(body, 0, body.length - 1);
      beforeLastByte.run();
      out.write(body, body.length - 1, 1);
    } catch (IOException refused) {
      // The router may have responded before it closed the connection.
    }
  }

  private Response read() throws IOException {
    int status = Integer.parseInt(line().split(" ", 3)[1]);
    int length = 0;
    boolean last = false;
    for (String header = line(); !header.isEmpty(); header = line()) {
      last |= header.equals("connection: close");
      if (header.startsWith("content-length:")) {
        length = Integer.parseInt(header.substring(header.indexOf(':') + 1).strip());
      }
    }
    byte[] body = in.readNBytes(length);
    if (body.length < length) {
      throw new EOFException("the response is incomplete");
    }
    if (last) {
      close();
    }
    return new Response(status, new String(body, UTF_8));
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the connection was closed");
      }
      line.append((char) next);
    }
    return line.toString().strip().toLowerCase(Locale.ROOT);
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
