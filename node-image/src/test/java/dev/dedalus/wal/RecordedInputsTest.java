package dev.dedalus.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.encoding.Json;
import dev.dedalus.plan.ExternalInputs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A WAL records the external inputs of its node, and refuses others. */
class RecordedInputsTest {
  private static final SegmentHeader OWNER =
      new SegmentHeader(
          "store-0-0",
          "abc",
          new LinkedHashMap<>(),
          List.of(new SegmentHeader.DurableRelation("one", List.of("int"))));

  @TempDir private Path folder = Path.of("");
  private long starts;

  @Test
  void aWalWithoutARecordOpensAndGetsOne() throws IOException {
    start(ExternalInputs.NONE);
    start(jar("a"));

    UnreadableWalException refused =
        assertThrows(UnreadableWalException.class, () -> start(jar("b")));
    assertEquals(UnreadableWalException.Reason.UNUSABLE, refused.reason());
    assertTrue(
        String.valueOf(refused.getMessage())
            .matches("the jar of function `half` has the hash b, but the WAL in .* the jar a\\..*"),
        refused.getMessage());
    start(jar("a"));
  }

  @Test
  void aReplacementHoldsForTheListedJarsInBothDirections() throws IOException {
    start(jar("a"));
    start(jar("b", "a"));
    assertThrows(UnreadableWalException.class, () -> start(jar("c", "a")));
    start(jar("a"));
    start(jar("c", "a"));
  }

  @Test
  void aToolWithoutInputsPassesTheRecordOnToItsCopy() throws IOException {
    start(jar("a"));
    try (WriteAheadLog log = open(ExternalInputs.NONE);
        SnapshotFile copy = log.snapshot().join()) {
      assertEquals(jar("a"), copy.owner().inputs());
    }
    assertThrows(UnreadableWalException.class, () -> start(jar("b")));
  }

  /** Starts an incarnation, which must find one row of each earlier one. */
  private void start(ExternalInputs inputs) throws IOException {
    try (WriteAheadLog log = open(inputs)) {
      ChangeBuffer changes = new ChangeBuffer();
      log.write(changes, starts + 1);
      long[] rows = {0};
      log.restore((_, _, _) -> rows[0]++);
      assertEquals(starts, rows[0]);
      changes.begin(0, true).writeLongLE(++starts);
      changes.end();
      log.write(changes, starts);
    }
  }

  private WriteAheadLog open(ExternalInputs inputs) throws IOException {
    DiskFullHandler fail =
        because -> {
          throw because;
        };
    return new WriteAheadLog(
        DirectoryDisk.share(folder),
        OWNER.withInputs(inputs),
        new WalSettings(64 * 1024, fail, Runnable::run, _ -> {}));
  }

  private static ExternalInputs jar(String... hashes) {
    var json = Json.MAPPER.createObjectNode();
    json.putObject("functions").set("half", Json.MAPPER.valueToTree(hashes));
    return ExternalInputs.read(json);
  }
}
