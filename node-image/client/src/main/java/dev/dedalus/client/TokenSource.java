package dev.dedalus.client;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Supplies a client's current token. The client asks when it connects, every five seconds, and when
 * the router rejects a request as unauthenticated. A source may block, because it runs on a thread
 * of its own.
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
    return new TokenFile(file);
  }
}
