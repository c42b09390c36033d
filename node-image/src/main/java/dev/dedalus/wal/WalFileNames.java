package dev.dedalus.wal;

import java.io.IOException;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The names of the files of a WAL. Numbered files are consecutive. */
public final class WalFileNames {
  /** The prefix of segments. The first segment is {@code log-000000000001}. */
  static final String LOG = "log-";

  /** The prefix of snapshots. Snapshot n includes all segments before segment n. */
  static final String SNAPSHOT = "snapshot-";

  /** The prefix of incomplete and temporary files. */
  static final String NEW = "new-";

  /** The preallocated file that becomes the next segment. */
  static final String SPARE = "spare";

  /** The {@link PreparedFile}. */
  static final String PREPARED = "prepared";

  private WalFileNames() {}

  /** Returns whether a file is a segment or a snapshot. */
  public static boolean isData(String name) {
    return name.matches("(" + LOG + "|" + SNAPSHOT + ")[0-9]{12,18}");
  }

  /** Returns whether a file belongs to a WAL but contains none of its rows. */
  public static boolean isScratch(String name) {
    return name.equals(SPARE) || name.equals(PREPARED) || isIncomplete(name);
  }

  static boolean isIncomplete(String name) {
    return name.matches(NEW + "[a-z]+(-[0-9]+)?");
  }

  static String log(long number) {
    return name(LOG, number);
  }

  static String snapshot(long number) {
    return name(SNAPSHOT, number);
  }

  static String overflow(long number) {
    return NEW + "overflow-" + number;
  }

  /** Returns the name of a further preallocated file, which a restart deletes. */
  static String reserve(int number) {
    return NEW + SPARE + "-" + number;
  }

  private static String name(String kind, long number) {
    return String.format(Locale.ROOT, "%s%012d", kind, number);
  }

  /** Returns the numbers of all files with a prefix. */
  static NavigableSet<Long> numbers(Disk disk, String kind) throws IOException {
    NavigableSet<Long> numbers = new TreeSet<>();
    for (String name : disk.names()) {
      if (name.matches(kind + "[0-9]{12,18}")) {
        numbers.add(Long.parseLong(name.substring(kind.length())));
      }
    }
    return numbers;
  }
}
