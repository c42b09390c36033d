package dev.dedalus.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.wal.SimulatedDisk.PowerFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A step that changes more than a buffer may hold is still written atomically. */
class OverflowSegmentTest {
  private static final int SEGMENT_BYTES = 8 * 1024;
  private static final int ROWS = 300;
  private static final int PADDING_BYTES = 100;
  private static final SegmentHeader OWNER =
      new SegmentHeader(
          "store-0-0",
          "abc",
          new LinkedHashMap<>(),
          List.of(new SegmentHeader.DurableRelation("item", List.of("int", "bytes"))));

  private static final BitSet BEFORE = range(0, ROWS);
  private static final BitSet AFTER = range(ROWS, ROWS + 2);

  private SimulatedDisk disk = new SimulatedDisk(512, 0);
  private final ChangeBuffer changes = new ChangeBuffer();
  private int segmentBytes = SEGMENT_BYTES;
  private boolean compacts = true;
  private DiskFullHandler whenFull =
      because -> {
        throw because;
      };

  @Test
  void theBufferStaysSmallAndTheStateIsRecovered() throws IOException {
    WriteAheadLog log = filled();
    replaceAllRows();
    assertTrue(changes.block().writerIndex() < 2 * SEGMENT_BYTES);
    assertFalse(changes.isEmpty());
    log.write(changes, 2);

    assertTrue(changes.isEmpty());
    assertEquals(List.of(), temporaryFiles());
    assertTrue(log.durableBytes() < SEGMENT_BYTES / 2, log.durableBytes() + " bytes");
    disk.restart();
    assertEquals(AFTER, recovered());
    assertEquals(2, open().lifeMillis());
  }

  @ParameterizedTest
  @CsvSource({"512, 1", "4096, 1", "512, 8", "4096, 8"})
  void aPowerFailureLeavesAllChangesOrNone(int sectorBytes, int buffersPerSegment)
      throws IOException {
    segmentBytes = buffersPerSegment * SEGMENT_BYTES;
    boolean written = false;
    for (int call = 1; !written; call++) {
      for (int seed = 0; seed < 3; seed++) {
        disk = new SimulatedDisk(sectorBytes, 3L * call + seed);
        WriteAheadLog log = filled();
        disk.failAt(call);
        try {
          replaceAllRows();
          log.write(changes, 2);
          written = true;
        } catch (PowerFailure expected) {
          assertTrue(disk.hasFailed());
        }
        disk.restart();
        BitSet rows = recovered();
        assertTrue(rows.equals(AFTER) || (!written && rows.equals(BEFORE)), "call " + call);
        assertEquals(List.of(), temporaryFiles());
        assertContinues(rows);
      }
    }
  }

  private void assertContinues(BitSet rows) throws IOException {
    changes.clear();
    change(2 * ROWS, true);
    open().write(changes, 3);
    disk.restart();
    rows.set(2 * ROWS);
    assertEquals(rows, recovered());
  }

  @Test
  void theChangesOfAFailedStepLeaveNoTrace() throws IOException {
    WriteAheadLog log = filled();
    replaceAllRows();
    assertEquals(1, temporaryFiles().size());
    changes.clear();
    assertEquals(List.of(), temporaryFiles());
    change(0, false);
    log.write(changes, 2);
    assertEquals(range(1, ROWS), recovered());
  }

  @Test
  void theNextStepOverflowsWhileAWriteIsInFlight() throws IOException {
    WriteAheadLog log = filled();
    ChangeBuffer inFlight = new ChangeBuffer();
    range(0, ROWS / 2).stream().forEach(row -> change(row, false));
    changes.moveTo(inFlight);
    range(ROWS / 2, ROWS).stream().forEach(row -> change(row, false));
    change(0, true);
    assertEquals(2, temporaryFiles().size());

    log.write(inFlight, 1);
    BitSet rows = new BitSet();
    log.replay(into(rows));
    assertEquals(range(ROWS / 2, ROWS), rows);
    log.write(changes, 1);
    assertEquals(range(0, 1), recovered());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 600, 2 * SEGMENT_BYTES})
  void theWriteWaitsUntilAFullDiskHasSpace(int freeBytes) throws IOException {
    compacts = false;
    int[] waits = {0};
    whenFull = _ -> disk.limit(disk.space().usedBytes() + ++waits[0] * 4_000L);
    WriteAheadLog log = filled();
    disk.limit(disk.space().usedBytes() + freeBytes);
    replaceAllRows();
    assertTrue(changes.block().writerIndex() <= 4 * SEGMENT_BYTES + BlockFormat.HEAD);
    log.write(changes, 2);
    assertTrue(waits[0] > 0);
    disk.restart();
    assertEquals(AFTER, recovered());
  }

  @Test
  void aDamagedEndIsNotTakenForATornWrite() throws IOException {
    compacts = false;
    WriteAheadLog log = filled();
    replaceAllRows();
    log.write(changes, 2);
    long overflow = WalFileNames.numbers(disk, WalFileNames.LOG).last() - 1;
    byte[] bytes = disk.bytes(WalFileNames.log(overflow));
    Arrays.fill(bytes, bytes.length / 2, bytes.length, (byte) 0);
    assertThrows(UnreadableWalException.class, this::open);
  }

  @Test
  void aDeltaContainsTheDeletions() throws IOException {
    WriteAheadLog log = filled();
    log.copy().join().close();
    replaceAllRows();
    log.write(changes, 2);
    log.changes().join().close();
    BitSet rows = range(0, ROWS);
    try (SortedRowReader delta = new SortedRowReader(disk, WalFileNames.NEW + "changes", 0)) {
      while (delta.next()) {
        rows.set((int) delta.row().row().readLongLe(), delta.row().comes());
      }
    }
    assertEquals(AFTER, rows);
  }

  @Test
  void spilledChangesThatFitInTheSegmentAreOneBlock() throws IOException {
    segmentBytes = 256 * SEGMENT_BYTES;
    WriteAheadLog log = filled();
    long before = log.offset();
    replaceAllRows();
    log.write(changes, 2);

    assertEquals(before + 1, log.offset());
    assertEquals(List.of(), temporaryFiles());
    disk.restart();
    assertEquals(AFTER, recovered());
  }

  /** Earlier releases wrote insertions of any size as one block. */
  @Test
  void aLargeBlockIsReadInPiecesAndOnlyIfAllAreIntact() throws IOException {
    compacts = false;
    BitSet written = range(0, 3 * BlockReader.PIECE_BYTES / PADDING_BYTES);
    written.stream().forEach(row -> change(row, true));
    changes.begin(0, true).writeLongLE(0).writeZero(BlockReader.PIECE_BYTES + 1);
    changes.end();
    open().write(changes, 1);

    assertEquals(written, recovered());
    open().restore((_, _, row) -> assertTrue(row.array().length < 2 * BlockReader.PIECE_BYTES));

    byte[] bytes = disk.bytes(WalFileNames.log(2));
    bytes[3 * BlockReader.PIECE_BYTES] ^= 1;
    assertEquals(new BitSet(), recovered());
  }

  @Test
  void preparedChangesCountOnlyOnceTheyAreCommitted() throws IOException {
    WriteAheadLog log = filled();
    replaceAllRows();
    log.prepare(changes, 7);
    assertTrue(changes.isEmpty());
    disk.restart();
    assertEquals(BEFORE, recovered());

    log = open();
    log.allowOverflow(changes, SEGMENT_BYTES);
    assertFalse(log.prepared().has(8));
    log.prepared().commit(7, changes);
    assertTrue(changes.block().writerIndex() < 2 * SEGMENT_BYTES);
    changes.clear();
    change(0, false);
    change(0, true);
    log.write(changes, 1);
    log.prepared().commit(7, changes);
    log.write(changes, 1);
    assertFalse(log.prepared().has(7));
    disk.restart();
    assertEquals(AFTER, recovered());
  }

  @Test
  void aStoredPreparedFileIsReadUnlessItIsCorrupt() throws IOException {
    disk = disk.with(Path.of("src/test/resources/dev/dedalus/wal/prepared/version-1"));
    WriteAheadLog log = open();
    log.prepared().commit(7, changes);
    byte[] bytes = disk.bytes(WalFileNames.PREPARED);
    bytes[BlockFormat.SECTOR + BlockFormat.HEAD] ^= 1;
    assertFalse(log.prepared().has(7));
    assertThrows(UnreadableWalException.class, () -> log.prepared().commit(7, new ChangeBuffer()));

    log.write(changes, 1);
    assertEquals(range(3, 5), recovered());
  }

  private WriteAheadLog open() throws IOException {
    return new WriteAheadLog(
        disk,
        OWNER,
        new WalSettings(segmentBytes, whenFull, compacts ? Runnable::run : _ -> {}, _ -> {}));
  }

  private WriteAheadLog filled() throws IOException {
    WriteAheadLog log = open();
    log.allowOverflow(changes, SEGMENT_BYTES);
    BEFORE.stream().forEach(row -> change(row, true));
    assertTrue(changes.block().writerIndex() < 2 * SEGMENT_BYTES);
    log.write(changes, 1);
    return log;
  }

  private void replaceAllRows() {
    change(ROWS, true);
    BEFORE.stream().forEach(row -> change(row, false));
    change(ROWS + 1, true);
  }

  private void change(int row, boolean comes) {
    changes.begin(0, comes).writeLongLE(row).writeZero(PADDING_BYTES);
    changes.end();
  }

  private BitSet recovered() throws IOException {
    BitSet rows = new BitSet();
    open().restore(into(rows));
    return rows;
  }

  private static DurableRowSink into(BitSet rows) {
    return (_, comes, row) -> rows.set((int) row.readLongLe(), comes);
  }

  private List<String> temporaryFiles() {
    return disk.names().stream().filter(WalFileNames::isIncomplete).toList();
  }

  private static BitSet range(int from, int to) {
    BitSet rows = new BitSet();
    rows.set(from, to);
    return rows;
  }
}
