package dev.dedalus.wal;

import dev.dedalus.process.MemoryBudget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * Merges a snapshot and the later segments into a new snapshot, without involving the node. This is
 * an external merge sort, so its memory does not depend on the size or the number of the segments.
 * An instance runs one compaction at a time, and reuses its memory.
 */
final class Compaction {
  private static final String MERGED = WalFileNames.NEW + "snapshot";

  /**
   * A file of sorted changes.
   *
   * @param rowBytesMax the size of its largest change, which a reader must hold in memory
   */
  private record Run(String name, int rowBytesMax) {
    long readerBytes() {
      return (long) SortedRowReader.WINDOW_BYTES + rowBytesMax;
    }
  }

  private final Disk disk;
  private final int memoryBytes;
  private final List<Run> created = new ArrayList<>();
  private final LatestChanges latest = new LatestChanges();

  /** Creates a compaction that uses a small share of the heap. */
  Compaction(Disk disk) {
    this(disk, MemoryBudget.PROCESS.sortBytes());
  }

  /**
   * Creates a compaction.
   *
   * @param memoryBytes the memory for sorting, and later for the readers of a merge
   */
  Compaction(Disk disk, int memoryBytes) {
    this.disk = disk;
    this.memoryBytes = memoryBytes;
  }

  /**
   * Writes a snapshot.
   *
   * @param before the number of the older snapshot
   * @param first the first segment that the older snapshot does not include
   * @param next the first segment that the new snapshot does not include, and the new snapshot's
   *     number
   * @param firstBlock the new snapshot's header block
   * @return the new snapshot's size in bytes
   */
  long run(Optional<Long> before, long first, long next, HeaderBlock firstBlock)
      throws IOException {
    try {
      long bytes =
          merge(
              before,
              rowsOf(before),
              BlockAddress.startOf(first),
              BlockAddress.startOf(next),
              firstBlock,
              false);
      disk.rename(MERGED, WalFileNames.snapshot(next));
      disk.force();
      return bytes;
    } finally {
      disk.delete(MERGED);
    }
  }

  /** Returns a filter with the rows of a snapshot, or an empty filter. */
  OlderRows rowsOf(Optional<Long> snapshot) throws IOException {
    if (snapshot.isEmpty()) {
      return OlderRows.sizedFor(0, memoryBytes);
    }
    String name = WalFileNames.snapshot(snapshot.get());
    OlderRows rows = OlderRows.sizedFor(disk.size(name), memoryBytes);
    RowSorter.noteRows(disk, name, rows);
    return rows;
  }

  /**
   * Writes the last change of each row in a range of blocks. The file is not fsynced.
   *
   * @param copied the rows that the receiver may have; deletions of other rows are omitted. The
   *     written rows are added.
   * @param to the name of the output file
   */
  void changes(
      OlderRows copied, BlockAddress first, BlockAddress next, HeaderBlock firstBlock, String to)
      throws IOException {
    try {
      var _ = merge(Optional.empty(), copied, first, next, firstBlock, true);
      disk.rename(MERGED, to);
    } finally {
      disk.delete(MERGED);
    }
  }

  private long merge(
      Optional<Long> before,
      OlderRows older,
      BlockAddress first,
      BlockAddress next,
      HeaderBlock firstBlock,
      boolean withGone)
      throws IOException {
    try {
      List<Run> runs = sort(older, first, next);
      while (runs.size() > 2 && runs.stream().mapToLong(Run::readerBytes).sum() > memoryBytes) {
        runs = mergeNeighbours(runs);
      }
      List<String> files = new ArrayList<>();
      before.map(WalFileNames::snapshot).ifPresent(files::add);
      runs.forEach(run -> files.add(run.name()));
      return mergeFiles(files, MERGED, firstBlock, withGone);
    } finally {
      List<Run> runs = List.copyOf(created);
      created.clear();
      for (Run run : runs) {
        disk.delete(run.name());
      }
    }
  }

  private List<Run> sort(OlderRows older, BlockAddress first, BlockAddress next)
      throws IOException {
    latest.start(memoryBytes, older);
    try {
      RowSorter sorter =
          new RowSorter(
              latest,
              rowBytesMax -> new BlockWriter(disk, newRun(rowBytesMax).name(), HeaderBlock.EMPTY));
      sorter.add(disk, first, next);
      sorter.flush();
    } finally {
      latest.end();
    }
    return List.copyOf(created);
  }

  private Run newRun(int rowBytesMax) {
    created.add(new Run(WalFileNames.NEW + "run-" + created.size(), rowBytesMax));
    return created.getLast();
  }

  /** Merges groups of consecutive runs whose readers fit in memory, and at least two at a time. */
  private List<Run> mergeNeighbours(List<Run> runs) throws IOException {
    List<Run> merged = new ArrayList<>();
    for (int from = 0, to = 0; from < runs.size(); from = to) {
      long bytes = 0;
      while (to < runs.size()
          && (to < from + 2 || bytes + runs.get(to).readerBytes() <= memoryBytes)) {
        bytes += runs.get(to++).readerBytes();
      }
      merged.add(to == from + 1 ? runs.get(from) : mergeRuns(runs.subList(from, to)));
    }
    return merged;
  }

  private Run mergeRuns(List<Run> runs) throws IOException {
    Run merged = newRun(runs.stream().mapToInt(Run::rowBytesMax).max().orElse(0));
    mergeFiles(runs.stream().map(Run::name).toList(), merged.name(), HeaderBlock.EMPTY, true);
    for (Run run : runs) {
      disk.delete(run.name());
    }
    return merged;
  }

  /** Merges sorted files, which are given from the oldest to the newest. */
  private long mergeFiles(List<String> files, String to, HeaderBlock firstBlock, boolean withGone)
      throws IOException {
    List<SortedRowReader> sources = new ArrayList<>();
    try {
      for (String file : files.reversed()) {
        sources.add(new SortedRowReader(disk, file, sources.size()));
      }
      return mergeRows(sources, to, firstBlock, withGone);
    } finally {
      for (SortedRowReader source : sources) {
        source.close();
      }
    }
  }

  private long mergeRows(
      List<SortedRowReader> sources, String to, HeaderBlock firstBlock, boolean withGone)
      throws IOException {
    PriorityQueue<SortedRowReader> next = new PriorityQueue<>();
    for (SortedRowReader source : sources) {
      advance(source, next);
    }
    try (BlockWriter out = new BlockWriter(disk, to, firstBlock)) {
      while (!next.isEmpty()) {
        SortedRowReader newest = next.remove();
        while (!next.isEmpty() && next.element().row().compareTo(newest.row()) == 0) {
          advance(next.remove(), next);
        }
        if (withGone || newest.row().comes()) {
          out.add(newest.row().relation(), newest.row().comes(), newest.row().row());
        }
        advance(newest, next);
      }
      // Only a snapshot has no deletions, and only a snapshot outlives the process.
      return withGone ? out.finishScratch() : out.finish();
    }
  }

  private static void advance(SortedRowReader source, PriorityQueue<SortedRowReader> next)
      throws IOException {
    if (source.next()) {
      next.add(source);
    }
  }
}
