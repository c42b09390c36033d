package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.StorageRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequiredRecordTest {
  @TempDir private Path records = Path.of("");
  @TempDir private Path volume = Path.of("");

  @Test
  void aNodeWithoutAWalWaitsForTheRecord() throws IOException {
    RequiredRecord record = new RequiredRecord(records, "claims");
    assertTrue(record.isAwaited(volume.resolve("not-created-yet")));
    Files.createDirectory(volume.resolve("lost+found"));
    assertTrue(record.isAwaited(volume));
    Files.createFile(records.resolve("claims"));
    assertFalse(record.isAwaited(volume));
  }

  @Test
  void aNodeWithAWalNeedsNoRecord() throws IOException {
    Files.createFile(volume.resolve("log-000000000001"));
    assertFalse(new RequiredRecord(records, "claims").isAwaited(volume));
  }

  @Test
  void nothingIsRequiredWithoutTheMountOrTheVariable() throws IOException {
    assertFalse(new RequiredRecord(records.resolve("absent"), "claims").isAwaited(volume));
    assertEquals(
        Optional.empty(), RequiredRecord.of(Map.of(StorageRecords.VARIABLE, records.toString())));
  }
}
