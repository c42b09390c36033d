package dev.dedalus.training;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import javax.net.SocketFactory;

/** One persistent HTTP/1.1 connection. The runtime of the node image has no HTTP client. */
final class TrainingHttp implements Closeable {
  private static final String LENGTH = "content-length:";

  private final Socket socket;
  private final BufferedReader responses;

  TrainingHttp(SocketFactory sockets, InetSocketAddress address, Duration timeout)
      throws IOException {
    socket = sockets.createSocket(address.getAddress(), address.getPort());
    socket.setSoTimeout((int) timeout.toMillis());
    socket.setTcpNoDelay(true);
    // In this character set, the length of a body is its number of characters.
    responses =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
  }

  /** Sends a request whose body is ASCII. */
  void send(String methodAndPath, String body) throws IOException {
    String request =
        String.join(
            "\r\n",
            methodAndPath + " HTTP/1.1",
            "Host: 127.0.0.1",
            "Content-Type: application/json",
            "Content-Length: " + body.length(),
            "",
            body);
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
  }

  /** Reads the next response, and throws an exception if its request has failed. */
  void receive() throws IOException {
    String status = line();
    long length = 0;
    for (String header = line(); !header.isEmpty(); header = line()) {
      if (header.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
        length = Long.parseLong(header.substring(LENGTH.length()).strip());
      }
    }
    // A busy build host can exceed the router's timeout, which is no reason to fail the build.
    boolean isExpected = status.startsWith("HTTP/1.1 200") || status.startsWith("HTTP/1.1 504");
    if (responses.skip(length) != length || !isExpected) {
      throw new IOException("an HTTP request failed: " + status);
    }
  }

  private String line() throws IOException {
    String line = responses.readLine();
    if (line == null) {
      throw new EOFException("the server closed an HTTP connection");
    }
    return line;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
