package dev.dedalus.admin.transfer;

import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Set;
import java.util.SortedMap;

/** Snapshots of the nodes of a protocol, all taken at the same point in time. */
public interface SnapshotSource {
  /** Returns the logical node and shards of each copied physical node, by physical name. */
  SortedMap<String, ShardHost> nodes();

  /**
   * Returns the logical nodes that have no snapshot, and must start as if they had lost their
   * disks.
   */
  default Set<NodeValue> omitted() {
    return Set.of();
  }

  /** Returns whether other processes can read a node's files without the coordinator. */
  default boolean offersLinks(String node) {
    return false;
  }

  /**
   * Lets the owner of a certificate read a node's present and later files directly.
   *
   * @throws IOException if that is impossible
   */
  default DataLink link(String node, String fingerprint) throws IOException {
    throw new IOException(node + " cannot be read directly");
  }

  /** Returns the size of a node's snapshot in bytes. Call this before {@link #write}. */
  long size(String node) throws IOException;

  /** Writes a node's snapshot to a stream. Call this at most once for each node. */
  void write(String node, OutputStream to) throws IOException;
}
