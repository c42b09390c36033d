package dev.dedalus.admin.transfer;

import dev.dedalus.value.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Selects the few rows of a node's copies from which {@link ReplicaPositions} follow. A node scans
 * its own files and reports the rows, because the files may bypass the coordinator. For a backup,
 * the coordinator runs the same scan.
 */
public final class RowWatch {
  /** The number of tables that a coordinator may watch. */
  private static final int TABLES_MAX = 1_024;

  private static final Pattern LINE =
      Pattern.compile(TransferProtocol.WATCH + "(\\S+) ([0-9a-f]{16})");

  /** The largest first column of a selected row, by table. */
  private final SortedMap<String, Long> limits = new TreeMap<>();

  /** Selects the rows of a table whose first column is at most a limit. */
  void add(String table, long limit) {
    limits.merge(table, limit, Math::max);
  }

  /**
   * Whether the coordinator finds out from the rows if a server that lost its disk may be copied.
   */
  public boolean judgesEmptyServers() {
    return limits.containsKey(ReplicaPositions.RAFT_TAIL);
  }

  private boolean isEmpty() {
    return limits.isEmpty();
  }

  /** Returns the requests for a node. */
  List<String> lines() {
    return limits.entrySet().stream()
        .map(table ->
            TransferProtocol.WATCH
                + table.getKey()
                + " "
                + HexFormat.of().toHexDigits(table.getValue()))
        .toList();
  }

  /** Takes one of the {@link #lines}, and returns false if it is another line. */
  public boolean read(String line) {
    Matcher table = LINE.matcher(line);
    if (!table.matches() || limits.size() == TABLES_MAX) {
      return false;
    }
    add(table.group(1), HexFormat.fromHexDigitsToLong(table.group(2)));
    return true;
  }

  /** Returns a stream that finds the selected rows of one file, and forwards all its bytes. */
  SnapshotScanner scanner(String node, Consumer<WatchedRow> found, OutputStream next) {
    return new SnapshotScanner(
        node,
        (shard, table, isPresent, row) -> {
          Long limit = limits.get(table);
          long value =
              row.remaining() < Long.BYTES ? 0 : row.order(ByteOrder.LITTLE_ENDIAN).getLong(0);
          if (limit != null && value <= limit) {
            byte[] bytes = new byte[row.remaining()];
            row.get(bytes);
            long hash = ByteBuffer.wrap(Sha256.of(bytes)).getLong();
            found.accept(new WatchedRow(shard, table, isPresent, value, hash));
          }
        },
        next);
  }

  /**
   * Sends the selected rows of a node's file, and a keep-alive line for each window without any.
   */
  public void report(OfferedFile file, TransferConnection to) throws IOException {
    if (isEmpty()) {
      return;
    }
    List<String> lines = new ArrayList<>();
    SnapshotScanner scanner =
        scanner("this node", row -> lines.add(row.line()), OutputStream.nullOutputStream());
    long size = file.size();
    for (long at = 0; at < size; at += TransferConnection.WINDOW_BYTES) {
      file.copy(at, TransferConnection.windowLength(size, at), scanner);
      to.writeLine(lines.isEmpty() ? TransferProtocol.WAIT : String.join("\n", lines));
      lines.clear();
    }
    scanner.requireEnd();
  }
}
