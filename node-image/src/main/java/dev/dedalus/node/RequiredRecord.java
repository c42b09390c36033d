package dev.dedalus.node;

import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.wal.WalFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The file that shows that the {@link StorageRecords} are present. Kubernetes mounts a deleted
 * ConfigMap as an empty directory, in which a lost disk would look like a first start.
 */
record RequiredRecord(Path records, String name) {
  static Optional<RequiredRecord> of(Map<String, String> environment) {
    String records = environment.get(StorageRecords.VARIABLE);
    String name = environment.get(StorageRecords.REQUIRED_VARIABLE);
    return records == null || name == null
        ? Optional.empty()
        : Optional.of(new RequiredRecord(Path.of(records), name));
  }

  /** Whether a node must wait, because it has neither a WAL in its directory nor the records. */
  boolean isAwaited(Path directory) throws IOException {
    return Files.isDirectory(records) && !Files.exists(records.resolve(name)) && !hasWal(directory);
  }

  private static boolean hasWal(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return false;
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.anyMatch(file -> WalFileNames.isData(String.valueOf(file.getFileName())));
    }
  }
}
