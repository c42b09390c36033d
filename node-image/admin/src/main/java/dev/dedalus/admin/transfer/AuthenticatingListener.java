package dev.dedalus.admin.transfer;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Accepts only connections whose first line is the secret. The node never sees another connection,
 * so a stranger cannot abort a transfer by connecting. Connections are checked one at a time.
 *
 * @param patience how long a connection may take to send its first line
 */
record AuthenticatingListener(Listener inner, TransferSecret secret, Duration patience)
    implements Listener {
  static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final String REFUSAL =
      TransferProtocol.FAILED
          + "the state transfer secret is missing or wrong; use the same version of dedalus, and"
          + " the same user, as for dedalus run\n";

  @Override
  public ByteStream accept() throws IOException {
    while (true) {
      ByteStream stream = inner.accept();
      if (authenticate(stream)) {
        return stream;
      }
      stream.close();
    }
  }

  private boolean authenticate(ByteStream stream) {
    try {
      if (secret.matches(firstLine(stream))) {
        return true;
      }
      stream.out().write(REFUSAL.getBytes(StandardCharsets.UTF_8));
      return false;
    } catch (IOException silentOrGone) {
      return false;
    }
  }

  /** Reads up to a line feed, but no more bytes than the right line has. */
  private byte[] firstLine(ByteStream stream) throws IOException {
    long deadlineNanos = System.nanoTime() + patience.toNanos();
    int bytesMax = secret.line().length;
    InputStream in = stream.in();
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    int next = 0;
    while (next != '\n' && next >= 0 && line.size() < bytesMax) {
      long millisLeft = Duration.ofNanos(deadlineNanos - System.nanoTime()).toMillis();
      if (millisLeft <= 0) {
        throw new SocketTimeoutException("the first line did not arrive in time");
      }
      stream.setReadTimeout((int) millisLeft);
      next = in.read();
      line.write(next);
    }
    return line.toByteArray();
  }

  @Override
  public boolean isClosed() {
    return inner.isClosed();
  }

  @Override
  public int port() {
    return inner.port();
  }

  @Override
  public void close() throws IOException {
    inner.close();
  }
}
