package dev.dedalus.transfer;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.DataLink;
import dev.dedalus.admin.transfer.DataNetwork;
import dev.dedalus.admin.transfer.TransferConnection;
import dev.dedalus.admin.transfer.TransferProtocol;
import dev.dedalus.wal.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A target node's side of the files that one coordinator sends or points to. Direct connections
 * stay open for later files, so a delta costs no handshake.
 */
final class FileReceiver implements Closeable {
  /** The number of bytes between two reports of a fetch's progress. */
  private static final long REPORT_BYTES = 4L * TransferConnection.WINDOW_BYTES;

  private final TransferConnection coordinator;
  private final Optional<DataNetwork> network;

  /** One entry for each source node, because a failure closes all connections. */
  private final Map<DataLink, TransferConnection> sources = new LinkedHashMap<>();

  /** Creates the receiver of a connection, which it does not close. */
  FileReceiver(TransferConnection coordinator, Optional<DataNetwork> network) {
    this.coordinator = coordinator;
    this.network = network;
  }

  TransferConnection coordinator() {
    return coordinator;
  }

  /** Stores the next file under a new name, and returns its size in bytes. */
  long receive(Disk disk, String name) throws IOException {
    String line = coordinator.readLine();
    int link = line.indexOf(' ', TransferProtocol.FETCH.length());
    if (line.startsWith(TransferProtocol.FETCH) && link > 0) {
      long size = TransferConnection.number(line.substring(0, link), TransferProtocol.FETCH);
      try (ReceivedFile file = new ReceivedFile(disk.open(name))) {
        if (fetch(DataLink.parse(line.substring(link + 1)), size, file)) {
          return size;
        }
      }
      line = coordinator.readLine();
      disk.delete(name);
    }
    if (!line.startsWith(TransferProtocol.BYTES)) {
      throw new IOException("expected the size of a snapshot, but received \"" + line + "\"");
    }
    long size = TransferConnection.number(line, TransferProtocol.BYTES);
    try (ReceivedFile file = new ReceivedFile(disk.open(name))) {
      receiveRelayed(size, file);
    }
    return size;
  }

  private void receiveRelayed(long size, ReceivedFile file) throws IOException {
    byte[] window = TransferConnection.windowFor(size);
    for (long at = 0; at < size; at += window.length) {
      file.write(window, 0, coordinator.readWindow(size, at, window));
    }
  }

  /** Returns false if the direct connection has failed, and tells the coordinator why. */
  private boolean fetch(DataLink link, long size, ReceivedFile file) throws IOException {
    byte[] window = TransferConnection.windowFor(size);
    for (long at = 0; at < size; at += window.length) {
      if (at > 0 && at % REPORT_BYTES == 0) {
        coordinator.writeLine(TransferProtocol.FETCHED + at);
      }
      int length;
      try {
        length = connection(link).readWindow(size, at, window);
      } catch (IOException failed) {
        close();
        coordinator.writeLine(
            TransferProtocol.UNREACHABLE
                + TransferConnection.oneLine(link + ": " + Causes.describe(failed)));
        return false;
      }
      file.write(window, 0, length);
    }
    coordinator.writeLine(TransferProtocol.FETCHED + size);
    return true;
  }

  private TransferConnection connection(DataLink link) throws IOException {
    TransferConnection source = sources.get(link);
    if (source == null) {
      source = link.open(network.orElseThrow(() -> new IOException("the node has no certificate")));
      sources.put(link, source);
    }
    return source;
  }

  /** Closes the direct connections. */
  @Override
  public void close() throws IOException {
    for (TransferConnection source : sources.values()) {
      source.close();
    }
    sources.clear();
  }
}
