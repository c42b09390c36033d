package dev.dedalus.admin.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node's listener returns only the connections that present its secret. */
@Timeout(60)
class TransferSecretIT {
  private static final int MILLIS_MAX = 30_000;

  private final TransferSecret secret = TransferSecret.random();

  @Test
  void connectionsWithoutTheSecretNeverReachTheNode() throws IOException {
    try (Listener listener = Listener.onLoopback(0, Optional.of(secret));
        TransferConnection released = connect(plain(listener));
        TransferConnection wrong = connect(presenting(TransferSecret.random(), listener));
        TransferConnection endless = connect(plain(listener));
        TransferConnection right = connect(presenting(secret, listener))) {
      released.writeLine(TransferProtocol.COPY);
      endless.out().write(new byte[secret.line().length]);
      right.writeLine("the owner's request");

      assertEquals("the owner's request", firstAcceptedLine(listener));
      String refusal = "failed: the state transfer secret is missing or wrong";
      assertTrue(released.readLine().startsWith(refusal));
      assertTrue(wrong.readLine().startsWith(refusal));
      assertTrue(endless.readLine().startsWith(refusal));
      assertThrows(EOFException.class, released::readLine);
    }
  }

  @Test
  void aSilentConnectionIsClosedAfterTheTimeLimit() throws IOException {
    try (Listener listener =
            new AuthenticatingListener(SocketListener.bind(0), secret, Duration.ofMillis(500));
        TransferConnection silent = connect(plain(listener));
        TransferConnection right = connect(presenting(secret, listener))) {
      right.writeLine(TransferProtocol.COPY);
      assertEquals(TransferProtocol.COPY, firstAcceptedLine(listener));
      assertThrows(EOFException.class, silent::readLine);
    }
  }

  @Test
  void onlyAnUnsetVariableMeansNoSecret(@TempDir Path directory) throws IOException {
    assertEquals(Optional.empty(), TransferSecret.of(Map.of()));
    Path file = directory.resolve("secret");
    Map<String, String> environment = Map.of(TransferSecret.VARIABLE, file.toString());
    assertThrows(IOException.class, () -> TransferSecret.of(environment));
    Files.writeString(file, "abcdef");
    IOException truncated = assertThrows(IOException.class, () -> TransferSecret.of(environment));
    assertFalse(String.valueOf(truncated.getMessage()).contains("abcdef"));
    secret.write(file);
    assertTrue(TransferSecret.of(environment).orElseThrow().matches(secret.line()));
  }

  private static String firstAcceptedLine(Listener listener) throws IOException {
    try (TransferConnection accepted = new TransferConnection(listener.accept(), MILLIS_MAX)) {
      return accepted.readLine();
    }
  }

  private static Endpoint plain(Listener listener) {
    return Endpoint.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), listener.port()));
  }

  private static Endpoint presenting(TransferSecret secret, Listener listener) {
    return secret.presentTo(Map.of("node", plain(listener))).values().iterator().next();
  }

  private static TransferConnection connect(Endpoint endpoint) throws IOException {
    return new TransferConnection(endpoint.connect(MILLIS_MAX), MILLIS_MAX);
  }
}
