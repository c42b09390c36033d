package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.wal.SnapshotFile;
import java.io.IOException;
import java.util.Set;
import java.util.SortedMap;

/** The durable state of a protocol's nodes, read from a backup file or from their WALs. */
public interface StoredState {
  /** Returns the logical node and shards of each stored physical node, by physical name. */
  SortedMap<String, ShardHost> nodes();

  /**
   * Returns the logical nodes that have no rows here, and must start as if they had lost their
   * disks.
   */
  default Set<NodeValue> omitted() {
    return Set.of();
  }

  /**
   * Passes the rows of a node to a reader.
   *
   * @throws IOException if the rows are missing or corrupt; the message names the node
   */
  void read(String node, Reader reader) throws IOException;

  /** Consumes the rows of a node. */
  @FunctionalInterface
  interface Reader {
    /** Reads some or all of the rows. */
    void read(SnapshotFile rows) throws IOException;
  }
}
