package dev.dedalus.storage;

import dev.dedalus.wal.Disk;
import dev.dedalus.wal.WalFileNames;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The segments and snapshots of a WAL that the node has given up, renamed to {@code
 * lost-LOSSID-NAME}. A directory keeps the files of one loss only.
 */
final class SetAsideFiles {
  private static final Pattern NAME = Pattern.compile("lost-[a-z0-9]+-(log|snapshot)-[0-9]+");

  private SetAsideFiles() {}

  /** Moves the WAL out of the way. Repeating the call after a crash completes the work. */
  static void setAside(Disk disk, String lossId, Consumer<String> log) throws IOException {
    String prefix = "lost-" + lossId + "-";
    List<String> names = disk.names();
    if (names.stream().anyMatch(WalFileNames::isData)) {
      delete(disk, all(disk).stream().filter(name -> !name.startsWith(prefix)).toList(), log);
      log.accept("renaming the files of the old WAL to " + disk + "/" + prefix + "*");
    }
    for (String name : names) {
      if (WalFileNames.isData(name)) {
        disk.rename(name, prefix + name);
      } else if (WalFileNames.isScratch(name)) {
        disk.delete(name);
      }
    }
    disk.force();
  }

  /** Deletes all such files, and returns whether there were any. */
  static boolean delete(Disk disk, Consumer<String> log) throws IOException {
    List<String> names = all(disk);
    delete(disk, names, log);
    return !names.isEmpty();
  }

  static List<String> all(Disk disk) throws IOException {
    return disk.names().stream().filter(NAME.asMatchPredicate()).toList();
  }

  private static void delete(Disk disk, List<String> names, Consumer<String> log)
      throws IOException {
    for (String name : names) {
      log.accept("deleting " + disk + "/" + name + " from an earlier loss, to free disk space");
      disk.delete(name);
    }
  }
}
