package dev.dedalus.cli.process;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.load.Load;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Locale;

/**
 * Sends many HTTP puts, each with its own idempotency key. It uses plain sockets, because the JDK's
 * client would take longer than the answers are stored.
 */
final class KeyedPuts {
  private static final int CONNECTIONS = 200;
  private static final int KEYS = 10_000;
  private static final String LENGTH = "content-length: ";

  /** A router may close a connection after this many requests. */
  private static final int PUTS_PER_CONNECTION = 1_000;

  private KeyedPuts() {}

  /** Fails unless every put is stored. */
  static void send(InetSocketAddress router, int count) {
    Load.complete(
        CONNECTIONS,
        CONNECTIONS,
        (_, first) -> {
          for (int from = first; from < count; from += CONNECTIONS * PUTS_PER_CONNECTION) {
            send(router, from, Math.min(count, from + CONNECTIONS * PUTS_PER_CONNECTION));
          }
        });
  }

  private static void send(InetSocketAddress router, int first, int end) throws IOException {
    try (Socket socket = new Socket(router.getAddress(), router.getPort());
        BufferedReader in =
            new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))) {
      for (int number = first; number < end; number += CONNECTIONS) {
        socket.getOutputStream().write(request(number).getBytes(US_ASCII));
        String status = in.readLine();
        String body = readBody(in);
        assertTrue(status.contains(" 200 "), "put " + number + ": " + body);
      }
    }
  }

  private static String request(int number) {
    String body = "{\"key\": \"twenty-bytes-00" + (KEYS + number % KEYS) + "\", \"value\": \"x\"}";
    return String.join(
        "\r\n",
        "POST /v1/requests/put HTTP/1.1",
        "Host: 127.0.0.1",
        "Content-Type: application/json",
        "Idempotency-Key: key-" + number,
        LENGTH + body.length(),
        "",
        body);
  }

  private static String readBody(BufferedReader in) throws IOException {
    int length = 0;
    for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
      if (line.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
        length = Integer.parseInt(line.substring(LENGTH.length()));
      }
    }
    StringBuilder body = new StringBuilder();
    while (body.length() < length) {
      body.append((char) in.read());
    }
    return body.toString();
  }
}
