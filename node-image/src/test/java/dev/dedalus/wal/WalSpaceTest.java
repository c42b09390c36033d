package dev.dedalus.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.wal.SimulatedDisk.PowerFailure;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A WAL on a small disk: a copy cannot fill the disk, and a full disk is freed again. */
class WalSpaceTest {
  private static final long SEGMENT = 32 * 1024;
  private static final long DISK = 64 * SEGMENT;
  private static final int ROW = 2_000;
  private static final int ROWS = 30;
  private static final SegmentHeader OWNER =
      new SegmentHeader(
          "store-0-0",
          "abc",
          new LinkedHashMap<>(),
          List.of(new SegmentHeader.DurableRelation("one", List.of("bytes"))));

  private final List<String> logged = new ArrayList<>();
  private final DurableStateModel expected = new DurableStateModel();
  private SimulatedDisk disk = new SimulatedDisk(512, 0);
  private int rows = ROWS;
  private long written;
  private int stalls;

  private WriteAheadLog open(Executor background) throws IOException {
    DiskFullHandler full =
        because -> {
          if (++stalls > 3) {
            throw because;
          }
        };
    return new WriteAheadLog(disk, OWNER, new WalSettings(SEGMENT, full, background, logged::add));
  }

  /** Inserts rows, and deletes the oldest so that the state keeps its size. */
  private void churn(WriteAheadLog log, int count) throws Exception {
    for (int i = 0; i < count; i++, written++) {
      ChangeBuffer changes = new ChangeBuffer();
      change(changes, written, true);
      if (written >= rows) {
        change(changes, written - rows, false);
      }
      byte[] copy = DurableStateModel.copy(changes);
      log.write(changes, 1);
      expected.take(copy);
    }
  }

  private static void change(ChangeBuffer changes, long row, boolean insert) {
    changes.begin(0, insert).writeLongLE(row).writeZero(ROW - Long.BYTES);
    changes.end();
  }

  private void assertRecovers(WriteAheadLog log) throws IOException {
    DurableStateModel recovered = new DurableStateModel();
    log.restore(recovered::take);
    assertEquals(expected, recovered);
  }

  /** Allows for two snapshots, two batches of segments, the active one and its successor. */
  private void assertFreed() {
    assertTrue(disk.space().usedBytes() <= 14 * SEGMENT, disk.names()::toString);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCopyFailsBeforeItsSegmentsFillTheDisk(boolean withDeltas) throws Exception {
    disk.limit(DISK);
    WriteAheadLog log = open(Runnable::run);
    churn(log, 100);
    log.copy().join();
    for (int round = 0; round < 20; round++) {
      churn(log, 50);
      if (withDeltas && logged.isEmpty()) {
        log.changes().join();
      }
    }
    assertEquals(0, stalls);
    assertEquals(
        "java.io.IOException: the changes since the last copy were not retained, because the node's"
            + " disk is nearly full; retry with fewer writes or with more disk space",
        assertThrows(CompletionException.class, () -> log.changes().join()).getMessage());
    log.endCopies();
    assertFreed();
    assertRecovers(open(Runnable::run));
  }

  @Test
  void theEndOfACopyFreesItsSegmentsWithoutAnotherWrite() throws Exception {
    WriteAheadLog log = open(Runnable::run);
    log.copy().join();
    churn(log, 500);
    log.changes().join();
    assertTrue(disk.space().usedBytes() > DISK);
    log.endCopies();
    assertFreed();
    assertRecovers(open(Runnable::run));
  }

  @Test
  void aRestartFreesTheSegmentsOfAnInterruptedCopyEvenBeforeItsRowsAreLoaded() throws Exception {
    retainSegments();
    WriteAheadLog log = open(Runnable::run);
    log.checkSpace();
    assertFreed();
    assertRecovers(log);
  }

  private void retainSegments() throws Exception {
    WriteAheadLog log = open(Runnable::run);
    churn(log, 100);
    log.copy().join();
    churn(log, 300);
  }

  @Test
  void aDiskThatRetainedSegmentsHaveFilledIsFreedWhenTheWriterStalls() throws Exception {
    retainSegments();
    disk.limit(disk.space().usedBytes());
    WriteAheadLog log = open(Runnable::run);
    churn(log, 100);
    assertFalse(log.isShortOfSpace());
    assertFreed();
    assertRecovers(open(Runnable::run));
  }

  @Test
  void aPowerFailureWhileAFullDiskIsFreedLosesNothing() throws Exception {
    boolean failed = true;
    for (int call = 1; failed; call += 13) {
      WalSpaceTest run = new WalSpaceTest();
      run.disk = new SimulatedDisk(512, call);
      run.retainSegments();
      run.disk.limit(run.disk.space().usedBytes());
      WriteAheadLog log = run.open(Runnable::run);
      run.disk.failAt(call);
      try {
        log.checkSpace();
        failed = false;
        run.assertFreed();
      } catch (PowerFailure expectedFailure) {
        // The recovery below is the subject of this test.
      }
      run.disk.restart();
      run.assertRecovers(run.open(Runnable::run));
    }
  }

  @Test
  void aCompactionWithoutSpaceIsRetriedWhenTheDiskHasGrown() throws Exception {
    Queue<Runnable> neverRun = new ArrayDeque<>();
    rows = 300;
    churn(open(neverRun::add), 600);
    disk.limit(disk.space().usedBytes());
    WriteAheadLog log = open(Runnable::run);
    log.checkSpace();
    log.checkSpace();
    assertTrue(log.isShortOfSpace());
    assertEquals(List.of("cannot compact the WAL: No space left on device"), logged);
    disk.limit(2 * DISK);
    log.checkSpace();
    assertFalse(log.isShortOfSpace());
    assertRecovers(log);
  }

  @Test
  void fourTimesTheStateAndThreeSegmentsSufficeForAnyAmountOfChurn() throws Exception {
    rows = 300;
    disk.limit(4L * rows * ROW + 3 * SEGMENT);
    WriteAheadLog log = open(Runnable::run);
    for (int round = 0; round < 6; round++) {
      churn(log, 250);
      log.copy().join();
      log.endCopies();
    }
    churn(log, 1_000);
    assertEquals(0, stalls);
    assertEquals(List.of(), logged);
    assertRecovers(open(Runnable::run));
  }

  @Test
  void theDurableSizeFollowsDeletionsAndIsCorrectedByASnapshot() throws Exception {
    WriteAheadLog log = open(Runnable::run);
    churn(log, 200);
    double full = ROWS * (ROW + 6);
    assertEquals(full, (double) log.durableBytes(), ROW);
    ChangeBuffer changes = new ChangeBuffer();
    for (int absent = 1; absent <= 10; absent++) {
      change(changes, -absent, false);
    }
    log.write(changes, 1);
    assertEquals(full - 10 * ROW, (double) log.durableBytes(), ROW);
    log.copy().join();
    assertEquals(full, (double) log.durableBytes(), ROW);
    WriteAheadLog again = open(Runnable::run);
    assertRecovers(again);
    assertEquals(full, (double) again.durableBytes(), 0);
  }

  /** The smallest size makes a run of each row, and the largest merges three runs at a time. */
  @ParameterizedTest
  @ValueSource(ints = {1, 20_000, 400_000})
  void aCompactionWithLittleMemoryMergesInSeveralPasses(int memoryBytes) throws Exception {
    Queue<Runnable> neverRun = new ArrayDeque<>();
    rows = 300;
    churn(open(neverRun::add), memoryBytes == 1 ? 320 : 1_500);
    long last = WalFileNames.numbers(disk, WalFileNames.LOG).last();
    new Compaction(disk, memoryBytes).run(Optional.empty(), 1, last, OWNER.write(1));
    assertTrue(disk.names().stream().noneMatch(name -> name.startsWith(WalFileNames.NEW)));
    assertRecovers(open(neverRun::add));
  }

  /** The second compaction covers fewer segments, so rows that the first one left would show. */
  @Test
  void aFailedCompactionLeavesNothingToTheNext() throws Exception {
    Queue<Runnable> neverRun = new ArrayDeque<>();
    churn(open(neverRun::add), 60);
    long last = WalFileNames.numbers(disk, WalFileNames.LOG).last();
    int memoryBytes = 10 * ROW;
    SimulatedDisk healthy = disk.copy();
    new Compaction(healthy, memoryBytes).run(Optional.empty(), 1, last, OWNER.write(1));
    long calls = healthy.calls();
    new Compaction(healthy, memoryBytes).run(Optional.empty(), 1, 3, OWNER.write(1));

    for (long call = 1; call <= calls; call++) {
      SimulatedDisk failing = disk.copy();
      Compaction compaction = new Compaction(failing, memoryBytes);
      failing.refuseAt(call);
      assertThrows(
          IOException.class, () -> compaction.run(Optional.empty(), 1, last, OWNER.write(1)));
      failing.refuseAt(Long.MAX_VALUE - failing.calls());
      compaction.run(Optional.empty(), 1, 3, OWNER.write(1));

      assertEquals(rowsOfSnapshot(healthy, 3), rowsOfSnapshot(failing, 3), "call " + call);
    }
  }

  private static DurableStateModel rowsOfSnapshot(Disk from, long number) throws Exception {
    DurableStateModel found = new DurableStateModel();
    try (BlockReader blocks = new BlockReader(from, WalFileNames.snapshot(number), ROW)) {
      while (blocks.next()) {
        if (blocks.kind() == BlockFormat.Kind.CHANGES) {
          new ChangeCursor(blocks.body()).forEach(found::take);
        }
      }
    }
    return found;
  }

  @ParameterizedTest
  @CsvSource({"64, 3", "32, 1"})
  void segmentsAreCompactedInBatchesOnlyWithAmpleSpace(int diskSegments, int batch)
      throws Exception {
    disk.limit(diskSegments * SEGMENT);
    WriteAheadLog log = open(Runnable::run);
    churn(log, 100);
    for (int round = 0; round < 50; round++) {
      churn(log, 3);
      NavigableSet<Long> snapshots = WalFileNames.numbers(disk, WalFileNames.SNAPSHOT);
      assertEquals(batch, snapshots.last() - snapshots.first());
      assertTrue(disk.space().usedBytes() <= (7 + 2 * batch) * SEGMENT, disk.names()::toString);
    }
    assertRecovers(open(Runnable::run));
  }

  @Test
  void aCopyGetsTheSpaceOfTheReservedSegments() throws Exception {
    WriteAheadLog log = open(Runnable::run);
    for (int i = 0; !disk.names().contains(WalFileNames.reserve(1)); i++) {
      assertTrue(i < 200, "no segment is reserved");
      churn(log, 1);
    }
    disk.limit(disk.space().usedBytes());
    log.copy().join();
    assertFalse(disk.names().contains(WalFileNames.reserve(0)));
    assertEquals(0, stalls);
    assertRecovers(open(Runnable::run));
  }
}
