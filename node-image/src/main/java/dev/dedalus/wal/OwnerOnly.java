package dev.dedalus.wal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Creates files and directories that only their owner can access. They have these permissions from
 * the start, so no other user can open them in between. Existing paths never change, because their
 * permissions are deliberate: a pod writes to its volume through the volume's group. On a file
 * system without POSIX permissions, new paths get that file system's defaults.
 */
public final class OwnerOnly {
  private OwnerOnly() {}

  /** Creates an empty file, which must not exist yet. */
  public static Path createFile(Path file) throws IOException {
    return Files.createFile(file, attributes(file, "rw-------"));
  }

  /** Creates a directory unless it exists. Missing parents get the default permissions. */
  static void createDirectory(Path directory) throws IOException {
    Path parent = directory.getParent();
    if (parent != null && !Files.isDirectory(parent)) {
      Files.createDirectories(parent);
    }
    Files.createDirectories(directory, attributes(directory, "rwx------"));
  }

  private static FileAttribute<?>[] attributes(Path path, String permissions) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }
}
