package dev.dedalus.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Supplies a client's current token. The client asks when it connects, every five seconds, and when
 * the router rejects a request as unauthenticated. It asks on the connection's thread, so a source
 * must return quickly.
 */
@FunctionalInterface
public interface TokenSource {
  /**
   * Returns the current token.
   *
   * @throws IOException if there is none; an open connection then keeps its previous token
   */
  String token() throws IOException;

  /** Returns a source that reads a file each time, such as a projected ServiceAccount token. */
  static TokenSource ofFile(Path file) {
    return () -> {
      try (InputStream in = Files.newInputStream(file)) {
        byte[] bytes = in.readNBytes(2 * Authenticate.TOKEN_BYTES_MAX);
        return new String(bytes, StandardCharsets.US_ASCII).strip();
      } catch (FileSystemException e) {
        throw new IOException("the token file " + file + " is missing or not readable", e);
      }
    };
  }
}
