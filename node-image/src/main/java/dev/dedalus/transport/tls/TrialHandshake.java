package dev.dedalus.transport.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * A handshake of a process with itself, in memory. It proves that the credentials work in both
 * roles. It also loads the TLS classes, so that the first real handshake does not use up the time
 * for which a starting node waits for its witnesses.
 */
final class TrialHandshake {
  private static final int BUFFER_BYTES = 128 * 1024;
  private static final int ROUNDS_MAX = 100;

  private TrialHandshake() {}

  /**
   * Runs the handshake.
   *
   * @throws SSLException if either side rejects the other
   */
  static void run(Credentials credentials) throws SSLException {
    SSLEngine client = credentials.engine(true);
    SSLEngine server = credentials.engine(false);
    ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
    ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
    ByteBuffer plaintext = ByteBuffer.allocate(BUFFER_BYTES);
    client.beginHandshake();
    server.beginHandshake();
    for (int round = 0; round < ROUNDS_MAX; round++) {
      boolean clientDone = step(client, toClient, toServer, plaintext);
      boolean serverDone = step(server, toServer, toClient, plaintext);
      if (clientDone && serverDone) {
        return;
      }
    }
    throw new SSLException("the handshake does not complete");
  }

  /** Performs an engine's next action, and returns whether it has completed the handshake. */
  private static boolean step(SSLEngine engine, ByteBuffer in, ByteBuffer out, ByteBuffer plaintext)
      throws SSLException {
    HandshakeStatus status = engine.getHandshakeStatus();
    switch (status) {
      case NEED_TASK -> engine.getDelegatedTask().run();
      case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
      case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
        engine.unwrap(in.flip(), plaintext);
        in.compact();
      }
      case FINISHED, NOT_HANDSHAKING -> {}
    }
    return status == HandshakeStatus.NOT_HANDSHAKING;
  }
}
