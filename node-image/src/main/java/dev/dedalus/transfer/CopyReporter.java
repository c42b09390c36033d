package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.CopyReport;
import dev.dedalus.admin.transfer.TransferConnection;
import dev.dedalus.admin.transfer.TransferProtocol;
import dev.dedalus.value.Value;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.SegmentHeader;
import dev.dedalus.wal.SnapshotFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The node's side of a {@link CopyReport}.
 *
 * @param relations the relations whose maxima the coordinator has requested
 */
record CopyReporter(TransferConnection connection, List<String> relations) {
  /** The number of rows between the keep-alive lines that are sent during the scan. */
  private static final int KEEP_ALIVE_ROWS = 1 << 16;

  /** The same, in bytes of rows. */
  private static final long KEEP_ALIVE_BYTES = 16 << 20;

  /** Returns the reporter for a request, or empty if the request asks for no report. */
  static Optional<CopyReporter> of(String request, TransferConnection connection) {
    String verb = TransferProtocol.COPY_AND_REPORT + " ";
    String line = request + " ";
    return line.startsWith(verb)
        ? Optional.of(
            new CopyReporter(connection, List.of(line.substring(verb.length()).split(" ", -1))))
        : Optional.empty();
  }

  void sendReadiness(Optional<String> waitsFor) throws IOException {
    connection.writeLine(
        waitsFor
            .map(why -> TransferProtocol.UNREADY + TransferConnection.oneLine(why))
            .orElse(TransferProtocol.READY));
  }

  /** Scans the copy, unless it has none of the relations. */
  void sendMaxima(Disk.DiskFile copy) throws IOException {
    try (SnapshotFile rows = SnapshotFile.open(copy)) {
      SegmentHeader header = rows.owner();
      List<Boolean> wanted = header.relations().stream().map(this::isWanted).toList();
      if (!wanted.contains(true)) {
        return;
      }
      for (Map.Entry<Integer, Long> maximum : scan(rows, wanted).entrySet()) {
        int number = maximum.getKey();
        String relation = header.relations().get(header.relationOf(number)).name();
        connection.writeLine(
            TransferProtocol.MAX
                + header.shardOf(number)
                + " "
                + relation
                + " "
                + maximum.getValue());
      }
    }
  }

  private boolean isWanted(SegmentHeader.DurableRelation relation) {
    return relations.contains(relation.name()) && relation.columns().indexOf("int") == 0;
  }

  /** Returns the maxima by the relations' numbers in the WAL. */
  private SortedMap<Integer, Long> scan(SnapshotFile rows, List<Boolean> wanted)
      throws IOException {
    SortedMap<Integer, Long> maxima = new TreeMap<>();
    long bytes = 0;
    while (rows.next()) {
      bytes += rows.bytes().left();
      if (wanted.get(rows.number()) && rows.row().get(0) instanceof Value.IntValue(long value)) {
        maxima.merge(rows.owner().number(rows.shard(), rows.number()), value, Math::max);
      }
      if (bytes >= KEEP_ALIVE_BYTES || (rows.rowIndex() + 1) % KEEP_ALIVE_ROWS == 0) {
        connection.writeLine(TransferProtocol.WAIT);
        bytes = 0;
      }
    }
    return maxima;
  }
}
