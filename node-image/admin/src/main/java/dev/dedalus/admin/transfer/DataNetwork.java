package dev.dedalus.admin.transfer;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * The network over which a process exchanges files with other pods, without the API server. Both
 * ends of a connection prove that they own the certificate with an expected fingerprint.
 */
public interface DataNetwork extends Executor {
  /** Returns the SHA-256 of this process's certificate, in hexadecimal digits. */
  String fingerprint();

  /**
   * Returns the name or address by which other pods reach this process.
   *
   * @throws IOException if it is not known
   */
  String host() throws IOException;

  /**
   * Listens on the data port. The first read of an accepted connection fails unless the peer's
   * fingerprint is trusted at that time.
   */
  Listener listen(Predicate<String> isTrusted) throws IOException;

  /**
   * Connects to the process of a link.
   *
   * @throws IOException if it is unreachable within the timeout, or has another certificate
   */
  ByteStream connect(DataLink link, int millisMax) throws IOException;

  /** Runs a task on a thread of its own. */
  @Override
  void execute(Runnable task);
}
