package dev.dedalus.admin.backup;

import dev.dedalus.admin.transfer.DataLink;
import dev.dedalus.admin.transfer.DataNetwork;
import dev.dedalus.admin.transfer.FileServer;
import dev.dedalus.admin.transfer.OfferedFile;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.SnapshotSource;
import dev.dedalus.value.Value.NodeValue;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Set;
import java.util.SortedMap;

/** A backup whose snapshots the nodes fetch directly from this process. */
public final class ServedBackup implements SnapshotSource, Closeable {
  private final BackupArchive backup;
  private final FileServer server;

  /** Offers a backup, which the caller must close after this object. */
  public ServedBackup(BackupArchive backup, DataNetwork network) {
    this.backup = backup;
    this.server = new FileServer(network);
  }

  @Override
  public SortedMap<String, ShardHost> nodes() {
    return backup.nodes();
  }

  @Override
  public Set<NodeValue> omitted() {
    return backup.omitted();
  }

  @Override
  public long size(String node) throws IOException {
    return backup.size(node);
  }

  @Override
  public void write(String node, OutputStream to) throws IOException {
    backup.write(node, to);
  }

  @Override
  public boolean offersLinks(String node) {
    return true;
  }

  @Override
  public DataLink link(String node, String fingerprint) throws IOException {
    return server.grant(fingerprint, new Entry(backup.size(node), backup.read(node)));
  }

  /** A compressed snapshot, which can be read only in order. The archive closes its stream. */
  private static final class Entry implements OfferedFile {
    private final long size;
    private final InputStream in;
    private long position;

    Entry(long size, InputStream in) {
      this.size = size;
      this.in = in;
    }

    @Override
    public long size() {
      return size;
    }

    @Override
    public void copy(long offset, int length, OutputStream to) throws IOException {
      if (offset != position) {
        throw new IOException("expected a request for byte " + position + ", not " + offset);
      }
      byte[] chunk = new byte[Math.min(length, 64 * 1024)];
      for (long end = offset + length; position < end; ) {
        int read = in.readNBytes(chunk, 0, (int) Math.min(chunk.length, end - position));
        if (read == 0) {
          throw new EOFException("the snapshot is shorter than its stated size");
        }
        to.write(chunk, 0, read);
        position += read;
      }
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
