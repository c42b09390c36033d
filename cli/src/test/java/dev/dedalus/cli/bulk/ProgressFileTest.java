package dev.dedalus.cli.bulk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgressFileTest {
  @TempDir private Path directory = Path.of("");

  private static Progress after(long done) {
    return new Progress(
        1,
        new Progress.Identity("users", "1f", "ab/email", -1, 2),
        null,
        done,
        "sf.",
        3,
        new TreeMap<>(Map.of("added", 4L)),
        5);
  }

  private static Progress read(Path path) throws IOException {
    try (ProgressFile file = ProgressFile.open(path)) {
      return file.read().orElseThrow();
    }
  }

  @Test
  void aTornWriteLeavesThePreviousProgress() throws IOException {
    Path path = directory.resolve("progress");
    for (long done = 1; done <= 3; done++) {
      try (ProgressFile file = ProgressFile.open(path)) {
        assertEquals(done > 1, file.read().isPresent());
        file.write(after(done));
      }
      assertEquals(after(done), read(path));
    }
    byte[] bytes = Files.readAllBytes(path);
    bytes[40]++;
    assertEquals(after(2), read(Files.write(path, bytes)));
    bytes[ProgressFile.SLOT_BYTES + 40]++;
    assertThrows(IOException.class, () -> read(Files.write(path, bytes)));
  }

  @Test
  void aFileOfVersion1IsRead() throws IOException {
    assertEquals(
        after(9),
        read(
            Files.copy(
                Golden.FOLDER.resolve("bulk/version-1.progress"), directory.resolve("copy"))));
  }

  @Test
  void aFileOfVersion2NamesItsDeployment() throws IOException {
    Progress progress =
        read(
            Files.copy(
                Golden.FOLDER.resolve("bulk/version-2.progress"), directory.resolve("copy")));
    assertTrue(progress.isForOtherThan(Optional.of("other")));
    assertFalse(progress.isForOtherThan(Optional.of("first")));
    assertFalse(progress.isForOtherThan(Optional.empty()));
    assertFalse(after(9).isForOtherThan(Optional.of("other")));
  }
}
