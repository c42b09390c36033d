package dev.dedalus.admin.transfer;

import dev.dedalus.value.Sha256;
import java.io.Closeable;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves files over direct connections, for one transfer. The port is open only from the first
 * {@link #grant} to the end of the transfer. A receiver needs both a granted certificate and a
 * ticket, and can only read. Thread-safe.
 */
public final class FileServer implements Closeable {
  /** The number of links that one transfer may grant. */
  public static final int GRANTS_MAX = 4_096;

  /** The number of connections that may be open beyond one for each link. */
  public static final int STRANGERS_MAX = 16;

  private static final int TICKET_BYTES = 16;
  private static final int TICKET_MILLIS_MAX = 10_000;

  /** A connection stays open between the deltas of a migration. */
  private static final int IDLE_MILLIS_MAX = 30 * 60_000;

  private final DataNetwork network;
  private final SecureRandom random = new SecureRandom();
  private final Set<String> fingerprints = ConcurrentHashMap.newKeySet();

  /** The unspent tickets, by their hashes, so that the time of a lookup reveals nothing. */
  private final Map<String, OfferedFile> tickets = new ConcurrentHashMap<>();

  private final Set<ByteStream> connections = new LinkedHashSet<>();
  private Optional<Listener> listener = Optional.empty();
  private int grants;
  private boolean isClosed;

  /** Creates a server that does not listen yet. */
  public FileServer(DataNetwork network) {
    this.network = network;
  }

  /**
   * Allows one connection from the owner of a certificate.
   *
   * @throws IOException if the port is in use, or this process's address is unknown
   */
  public synchronized DataLink grant(String fingerprint, OfferedFile file) throws IOException {
    if (isClosed || grants == GRANTS_MAX) {
      throw new IOException(
          isClosed ? "the transfer has ended" : "a transfer has at most " + GRANTS_MAX + " links");
    }
    String host = network.host();
    if (listener.isEmpty()) {
      Listener bound = network.listen(fingerprints::contains);
      listener = Optional.of(bound);
      network.execute(() -> accept(bound));
    }
    byte[] secret = new byte[TICKET_BYTES];
    random.nextBytes(secret);
    String ticket = HexFormat.of().formatHex(secret);
    grants++;
    fingerprints.add(fingerprint);
    tickets.put(hash(TransferProtocol.TICKET + ticket), file);
    return new DataLink(host, listener.get().port(), network.fingerprint(), ticket);
  }

  private static String hash(String line) {
    return HexFormat.of().formatHex(Sha256.of(line));
  }

  private void accept(Listener from) {
    try {
      while (true) {
        ByteStream stream = from.accept();
        if (admit(stream)) {
          network.execute(() -> serve(stream));
        } else {
          stream.close();
        }
      }
    } catch (IOException closed) {
      // The transfer has ended. After any other failure, receivers fall back to the relay.
    }
  }

  private synchronized boolean admit(ByteStream stream) {
    return !isClosed && connections.size() < grants + STRANGERS_MAX && connections.add(stream);
  }

  private synchronized void forget(ByteStream stream) {
    connections.remove(stream);
  }

  private void serve(ByteStream stream) {
    try (stream) {
      TransferConnection connection = new TransferConnection(stream, TICKET_MILLIS_MAX);
      OfferedFile file = tickets.remove(hash(connection.readLine()));
      if (file == null) {
        connection.writeLine(TransferProtocol.FAILED + "the ticket is unknown or has been used");
        return;
      }
      connection.writeLine(TransferProtocol.GRANTED);
      connection.setReadTimeout(IDLE_MILLIS_MAX);
      while (connection.answerRead(connection.readLine(), file)) {
        // The receiver asks for each window.
      }
    } catch (IOException gone) {
      // The receiver reports the failure to the coordinator.
    } finally {
      forget(stream);
    }
  }

  /** Closes the port and all connections. */
  @Override
  public synchronized void close() throws IOException {
    isClosed = true;
    if (listener.isPresent()) {
      listener.get().close();
    }
    for (ByteStream stream : connections) {
      stream.close();
    }
  }
}
