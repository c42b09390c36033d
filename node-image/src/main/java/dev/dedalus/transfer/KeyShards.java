package dev.dedalus.transfer;

import dev.dedalus.placement.Shard;
import dev.dedalus.wal.SnapshotFile;
import java.io.IOException;
import java.util.Arrays;

/**
 * The new shard of each row's key in one source file. A split reads the file once for each child,
 * so the result is cached, at one byte for each of the first rows of the file.
 */
final class KeyShards {
  private static final int FIRST_ROWS = 1024;

  /** The limit of the cache. The shard of a later row is computed in each pass. */
  private static final int BYTES_MAX = 2 * 1024 * 1024;

  private final int count;

  /** The shard's index plus one, or zero if it has not been computed. */
  private byte[] cached = new byte[FIRST_ROWS];

  /** Creates the cache for a plan with this many shards. */
  KeyShards(int count) {
    this.count = count;
  }

  /** Returns the index of the shard that owns the value in a column of the converted row. */
  int of(SnapshotFile rows, RowConversion conversion, int column) throws IOException {
    if (rows.rowIndex() >= BYTES_MAX) {
      return compute(rows, conversion, column);
    }
    int row = (int) rows.rowIndex();
    if (row >= cached.length) {
      cached = Arrays.copyOf(cached, Math.min(row + row / 2, BYTES_MAX));
    }
    if (cached[row] == 0) {
      cached[row] = (byte) (compute(rows, conversion, column) + 1);
    }
    return cached[row] - 1;
  }

  private int compute(SnapshotFile rows, RowConversion conversion, int column) throws IOException {
    return Shard.ofKey(conversion.column(rows.row(), column), count).index();
  }
}
