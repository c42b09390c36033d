package dev.dedalus.replicas;

import dev.dedalus.value.Value.NodeValue;

/**
 * A summary of one table in one shard of a replica.
 *
 * @param rows the number of compared rows
 * @param hash the sum of the 64-bit hashes of those rows
 * @param ignored the number of rows that belong to another shard, or that the replica may forget
 */
public record TableDigest(NodeValue replica, long rows, long hash, long ignored) {
  TableDigest with(long rowHash) {
    return new TableDigest(replica, rows + 1, hash + rowHash, ignored);
  }

  TableDigest withIgnoredRow() {
    return new TableDigest(replica, rows, hash, ignored + 1);
  }
}
