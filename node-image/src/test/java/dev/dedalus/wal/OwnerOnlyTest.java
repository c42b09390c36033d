package dev.dedalus.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnerOnlyTest {
  @TempDir private Path temporary = Path.of("");

  @Test
  void aNewWalDirectoryIsClosedToOtherUsers() throws IOException {
    Path wal = temporary.resolve("shared/wal");
    DirectoryDisk.take(wal).close();
    assertEquals("rwx------", permissions(wal));
    assertEquals(
        permissions(Files.createDirectory(temporary.resolve("ordinary"))),
        permissions(temporary.resolve("shared")));
  }

  @Test
  void aVolumeRetainsThePermissionsOfItsGroup() throws IOException {
    Path volume = Files.createDirectory(temporary.resolve("volume"));
    Files.setPosixFilePermissions(volume, PosixFilePermissions.fromString("rwxrwxr-x"));
    DirectoryDisk.take(Files.createSymbolicLink(temporary.resolve("link"), volume)).close();
    DirectoryDisk.create(volume);
    assertEquals("rwxrwxr-x", permissions(volume));
  }

  @Test
  void aFileSystemNeedsNoPosixPermissions() throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(temporary.resolve("plain.zip"), Map.of("create", "true"))) {
      assertFalse(zip.supportedFileAttributeViews().contains("posix"));
      OwnerOnly.createDirectory(zip.getPath("/data/wal"));
      assertTrue(Files.isRegularFile(OwnerOnly.createFile(zip.getPath("/data/wal/file"))));
    }
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }
}
