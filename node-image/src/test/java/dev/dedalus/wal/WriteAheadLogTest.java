package dev.dedalus.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.frame.WireInput;
import dev.dedalus.wal.SimulatedDisk.PowerFailure;
import dev.dedalus.wal.UnreadableWalException.Reason;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteAheadLogTest {
  private static final long SMALL_FILES = 64 * 1024;
  private static final SegmentHeader OWNER =
      new SegmentHeader(
          "store-0-0",
          "abc",
          new LinkedHashMap<>(),
          List.of(
              new SegmentHeader.DurableRelation("one", List.of("int")),
              new SegmentHeader.DurableRelation("two", List.of("int"))));

  /** Tier 1 injects a fault at one disk call in this many. */
  private static final int SAMPLE_STRIDE = 5;

  private final List<String> said = new ArrayList<>();
  private boolean failedWithReserve;

  private WriteAheadLog open(Disk disk, SegmentHeader header) throws IOException {
    return new WriteAheadLog(
        disk,
        header,
        new WalSettings(
            SMALL_FILES,
            because -> {
              throw because;
            },
            Runnable::run,
            said::add));
  }

  /** The rows of a log as texts: relation and number. */
  private static Set<String> rows(WriteAheadLog log) throws IOException {
    Set<String> rows = new TreeSet<>();
    log.restore((relation, comes, row) -> {
      String text = relation + ":" + row.readLongLe();
      assertTrue(comes || rows.contains(text), text);
      if (comes) {
        rows.add(text);
      } else {
        rows.remove(text);
      }
    });
    return rows;
  }

  /** Changes some rows, and says what there is then. */
  private static Set<String> change(
      ChangeBuffer changes, Set<String> before, SplittableRandom random) {
    Set<String> after = new TreeSet<>(before);
    for (int i = random.nextInt(40); i >= 0; i--) {
      int relation = random.nextInt(2);
      long number = random.nextLong(300);
      boolean comes = !after.remove(relation + ":" + number);
      if (comes) {
        after.add(relation + ":" + number);
      }
      changes.begin(relation, comes).writeLongLE(number).writeZero((int) (number % 3) * 10);
      changes.end();
    }
    return after;
  }

  /**
   * A log that is written, and now and then copied, until the disk fails, and again after that.
   *
   * @param hasPower whether the disk only refuses, so that what was written is there
   * @return whether it failed
   */
  private boolean runUntilFailure(SimulatedDisk disk, long call, long seed, boolean hasPower)
      throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    Set<String> stands = new TreeSet<>();
    Set<String> written = stands;
    boolean failed = false;
    for (int life = 0; life < 3; life++) {
      if (life == 0 && hasPower) {
        disk.refuseAt(call);
      } else if (life == 0) {
        disk.failAt(call);
      }
      try {
        WriteAheadLog log = open(disk, OWNER);
        Set<String> found = rows(log);
        assertTrue(found.equals(stands) || found.equals(written), "call " + call);
        stands = found;
        for (int i = 0; i < 90; i++) {
          ChangeBuffer changes = new ChangeBuffer();
          written = change(changes, stands, random);
          log.write(changes, life);
          stands = written;
          if (random.nextInt(8) == 0) {
            log.rest();
          } else if (random.nextInt(20) == 0) {
            requireCopy(log, stands);
          } else if (random.nextInt(5) == 0) {
            log.endCopies();
          }
        }
        if (hasPower) {
          disk.restart();
        }
      } catch (PowerFailure expected) {
        failed = true;
        disk.restart();
        failedWithReserve |= disk.names().contains(WalFileNames.reserve(0));
      } catch (IOException refused) {
        assertEquals("Input/output error", refused.getMessage());
        failed = true;
        disk.refuseAt(Long.MAX_VALUE - disk.calls());
      }
    }
    return failed;
  }

  /** A copy has what stood, if the disk lets it be made. */
  private static void requireCopy(WriteAheadLog log, Set<String> stands) throws IOException {
    var copy = log.copy();
    if (!copy.isCompletedExceptionally()) {
      assertTrue(copy.join().size() > 14L * stands.size());
    }
  }

  /** Whatever the power does, everything that was written is there, and nothing by halves. */
  @ParameterizedTest
  @ValueSource(ints = {512, 4096})
  void recoversFromAFailureAtSampledCalls(int sectorBytes) throws IOException {
    recoversFromFailures(sectorBytes, SAMPLE_STRIDE);
  }

  @ParameterizedTest
  @ValueSource(ints = {512, 4096})
  @Tag("slow-simulation")
  void recoversFromAFailureAtEveryCall(int sectorBytes) throws IOException {
    recoversFromFailures(sectorBytes, 1);
  }

  private void recoversFromFailures(int sectorBytes, int stride) throws IOException {
    long call = 1;
    while (runUntilFailure(new SimulatedDisk(sectorBytes, call), call, call, false)) {
      call += stride;
    }
    assertTrue(call > 200, "calls " + call);
    assertTrue(failedWithReserve, "no failure found a reserved segment");
    assertEquals(
        0, said.stream().filter(line -> line.contains("damaged")).count(), said.toString());
  }

  /** A disk that refuses, from any call on, ends the node; the next start has everything. */
  @Test
  void recoversFromAnErrorAtSampledCalls() throws IOException {
    recoversFromErrors(SAMPLE_STRIDE);
  }

  @Test
  @Tag("slow-simulation")
  void recoversFromAnErrorAtEveryCall() throws IOException {
    recoversFromErrors(1);
  }

  private void recoversFromErrors(int stride) throws IOException {
    long call = 1;
    while (runUntilFailure(new SimulatedDisk(512, call), call, call, true)) {
      call += stride;
    }
    assertTrue(call > 200, "calls " + call);
  }

  private SimulatedDisk smallLog() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(512, 0);
    WriteAheadLog log = open(disk, OWNER);
    for (int i = 0; i < 3; i++) {
      ChangeBuffer changes = new ChangeBuffer();
      changes.begin(0, true).writeLongLE(i);
      changes.end();
      log.write(changes, 7);
    }
    log.rest();
    return disk;
  }

  /** A changed byte is found, or one that says nothing. */
  @Test
  void noChangedByteIsTakenForTheTruth() throws IOException {
    SimulatedDisk disk = smallLog();
    String name = WalFileNames.log(1);
    Set<String> right = rows(open(disk, OWNER));
    assertEquals(3, right.size());
    byte[] bytes = disk.bytes(name);
    int found = 0;
    for (int at = 0; at < bytes.length; at++) {
      bytes[at] ^= 0x10;
      try {
        assertEquals(right, rows(open(disk, OWNER)), "byte " + at);
      } catch (UnreadableWalException damaged) {
        found++;
      }
      bytes[at] ^= 0x10;
    }
    assertTrue(found > 3 * (BlockFormat.HEAD + 14), "found " + found);
  }

  @Test
  void damageIsNamedWithFileAndPlace() throws IOException {
    SimulatedDisk disk = smallLog();
    disk.bytes(WalFileNames.log(1))[BlockFormat.SECTOR + 40] ^= 1;
    UnreadableWalException damaged =
        assertThrows(UnreadableWalException.class, () -> open(disk, OWNER));
    assertTrue(
        String.valueOf(damaged.getMessage())
            .contains(
                "/log-000000000001 is corrupt at byte 512: the block is invalid, but a valid block"
                    + " follows at byte 1024"),
        damaged.getMessage());
  }

  @Test
  void anotherOwnersLogIsRefused() throws IOException {
    SimulatedDisk disk = smallLog();
    SegmentHeader other =
        new SegmentHeader("store-1-0", "abd", new LinkedHashMap<>(), OWNER.relations());
    UnreadableWalException refused =
        assertThrows(UnreadableWalException.class, () -> open(disk, other));
    assertTrue(
        String.valueOf(refused.getMessage())
            .endsWith(
                " contains the WAL of store-0-0 in plan abc, but this node is store-1-0 in plan abd"),
        refused.getMessage());
  }

  @Test
  void aLifeIsLaterThanAllBefore() throws IOException {
    assertEquals(7, open(smallLog(), OWNER).lifeMillis());
  }

  /** What comes and goes needs no more room than what is there, however long it goes on. */
  @Test
  void aLogDoesNotGrowForEver() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(512, 0);
    disk.limit(8 * SMALL_FILES);
    WriteAheadLog log = open(disk, OWNER);
    for (int i = 0; i < 20_000; i++) {
      ChangeBuffer changes = new ChangeBuffer();
      changes.begin(0, true).writeLongLE(i);
      changes.end();
      if (i >= 100) {
        changes.begin(0, false).writeLongLE(i - 100);
        changes.end();
      }
      log.write(changes, 1);
    }
    assertEquals(100, rows(open(disk, OWNER)).size());
    assertTrue(disk.names().size() <= 8, disk.names().toString());
  }

  @Test
  void aCopyAndItsDeltasEqualTheState() throws Exception {
    followCopy(false);
  }

  /** A node that is the source of a migration may also serve the repair of a peer. */
  @Test
  void snapshotsDuringACopyKeepTheSegmentsOfItsNextDelta() throws Exception {
    followCopy(true);
  }

  /** Clients wait for the last delta of a migration. */
  @Test
  void aDeltaStartsNoSegment() throws Exception {
    SimulatedDisk disk = new SimulatedDisk(512, 0);
    WriteAheadLog log = open(disk, OWNER);
    log.copy().join().close();
    long offset = log.offset();
    for (int round = 0; round < 3; round++) {
      log.changes().join().close();
    }
    assertEquals(offset, log.offset());
  }

  private void followCopy(boolean withSnapshots) throws Exception {
    SimulatedDisk disk = new SimulatedDisk(512, 0);
    WriteAheadLog log = open(disk, OWNER);
    SplittableRandom random = new SplittableRandom(1);
    DurableStateModel stands = new DurableStateModel();
    DurableStateModel followed = new DurableStateModel();
    Set<String> rows = new TreeSet<>();
    for (int pass = 0; pass < 20; pass++) {
      for (int i = random.nextInt(400); i > 0; i--) {
        ChangeBuffer changes = new ChangeBuffer();
        rows = change(changes, rows, random);
        stands.take(DurableStateModel.copy(changes));
        log.write(changes, 1);
        if (withSnapshots && i % 100 == 0) {
          log.snapshot().join().close();
        }
      }
      try (Disk.DiskFile copy = (pass == 0 ? log.copy() : log.changes()).join();
          Disk.DiskFile file = disk.open("copied-" + pass)) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        copy.copyTo(bytes);
        file.write(ByteBuffer.wrap(bytes.toByteArray()), 0);
      }
      try (SnapshotFile changes = SnapshotFile.open(disk, "copied-" + pass)) {
        while (changes.next()) {
          followed.take(changes.number(), changes.comes(), changes.bytes());
        }
      }
      assertEquals(stands, followed, "pass " + pass);
    }
    log.endCopies();
    assertThrows(CompletionException.class, () -> log.changes().join());
  }

  @Test
  void aLogMayBeginWithRowsInOrder() throws Exception {
    SimulatedDisk disk = new SimulatedDisk(512, 0);
    ChangeBuffer row = new ChangeBuffer();
    WriteAheadLog log = open(disk, OWNER);
    InitialSnapshot first = log.begin();
    for (int i = 0; i < 1000; i++) {
      assertTrue(first.add(i / 500, number(i)));
      assertFalse(first.add(i / 500, number(i)), "once");
    }
    assertFalse(first.add(0, number(2000)), "in order");
    first.finish();
    row.add(0, true, number(2000));
    log.write(row, 1);
    disk.restart();
    WriteAheadLog again = open(disk, OWNER);
    assertFalse(again.isNew());
    assertEquals(1001, rows(again).size());
  }

  @Test
  void damagedFirstSnapshotHasNoFallback() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(512, 0);
    InitialSnapshot first = open(disk, OWNER).begin();
    assertTrue(first.add(0, number(1)));
    first.finish();
    disk.bytes(WalFileNames.snapshot(1))[BlockFormat.SECTOR + 40] ^= 1;
    assertEquals(Reason.CORRUPT, failure(disk));
  }

  private static WireInput number(int number) {
    byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    return new WireInput(bytes, 0, bytes.length);
  }

  @Test
  void aSnapshotThatIsDamagedHasOneBeforeIt() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(512, 0);
    WriteAheadLog log = open(disk, OWNER);
    Set<String> rows = new TreeSet<>();
    SplittableRandom random = new SplittableRandom(1);
    while (WalFileNames.numbers(disk, WalFileNames.SNAPSHOT).size() < 2) {
      ChangeBuffer changes = new ChangeBuffer();
      rows = change(changes, rows, random);
      log.write(changes, 1);
    }
    long newest = WalFileNames.numbers(disk, WalFileNames.SNAPSHOT).last();
    disk.bytes(WalFileNames.snapshot(newest))[700] ^= 1;
    assertEquals(rows, rows(open(disk, OWNER)));
    assertTrue(
        said.getLast().endsWith("; recovering from the previous snapshot and segments"),
        said.toString());
  }

  @Test
  void blockWhoseFsyncFailedIsMadeDurableBeforeTheNextOne() throws IOException {
    for (int seed = 0; seed < 20; seed++) {
      SimulatedDisk disk = new SimulatedDisk(512, seed);
      WriteAheadLog before = open(disk, OWNER);
      disk.refuseAt(2);
      assertThrows(IOException.class, () -> insert(before, 1));
      disk.refuseAt(Long.MAX_VALUE - disk.calls());
      insert(open(disk, OWNER), 2);
      disk.restart();
      assertEquals(Set.of("0:1", "0:2"), rows(open(disk, OWNER)), "seed " + seed);
    }
  }

  @Test
  void everyTruncationThatLosesABlockIsReported() throws IOException {
    int written = BlockFormat.SECTOR + 3 * 1024;
    for (int size = 0; size < written + 1024; size += size % 512 < 40 ? 1 : 59) {
      SimulatedDisk disk = new SimulatedDisk(512, 0);
      WriteAheadLog log = open(disk, OWNER);
      for (int i = 0; i < 3; i++) {
        insert(log, i);
      }
      disk.truncate(WalFileNames.log(1), size);
      if (size < written + BlockFormat.SECTOR) {
        assertEquals(Reason.TRUNCATED, failure(disk), "size " + size);
      } else {
        insert(open(disk, OWNER), 3);
        assertEquals(4, rows(open(disk, OWNER)).size(), "size " + size);
      }
    }
  }

  @Test
  void aSegmentForOneLargeBlockHasRoomForItsEndBlock() throws IOException {
    for (int bytes = 20_000; bytes < 20_000 + BlockFormat.SECTOR; bytes += 17) {
      SimulatedDisk disk = endingWithARowOf(bytes);
      long sectors = 2L + Math.ceilDiv(blockBytes(bytes), BlockFormat.SECTOR);
      assertEquals(sectors * BlockFormat.SECTOR, disk.size(WalFileNames.log(2)));
      assertEquals(Set.of("0:1"), rows(open(disk, OWNER)));
    }
  }

  @Test
  void aSegmentThatAReleaseMadeTooShortOpensWhole() throws IOException {
    int bytes = 40 * BlockFormat.SECTOR;
    long released =
        BlockFormat.HEAD + OWNER.write(7).length() + blockBytes(bytes) + 2L * BlockFormat.SECTOR;
    SimulatedDisk disk = endingWithARowOf(bytes);
    assertTrue(released < disk.size(WalFileNames.log(2)));
    disk.truncate(WalFileNames.log(2), (int) released);
    SimulatedDisk shorter = disk.copy();

    insert(open(disk, OWNER), 2);
    assertEquals(2, rows(open(disk, OWNER)).size());
    shorter.truncate(WalFileNames.log(2), (int) released - 1);
    assertEquals(Reason.TRUNCATED, failure(shorter));
  }

  @Test
  void aDeltaOmitsRowsThatItsReceiverNeverHad() throws IOException {
    WriteAheadLog log = open(new SimulatedDisk(512, 0), OWNER);
    ChangeBuffer changes = new ChangeBuffer();
    changeRow(changes, 0, true);
    log.write(changes, 7);
    log.copy().join().close();
    Set<Long> received = new TreeSet<>(Set.of(0L));
    for (long first = 0; first < 3_000; first += 1_000) {
      for (long version = first; version < first + 1_000; version++) {
        changeRow(changes, version, false);
        changeRow(changes, version + 1, true);
      }
      log.write(changes, 7);
      assertTrue(applyDelta(log, received) < 10);
      assertEquals(Set.of(first + 1_000), received);
    }
  }

  private static void changeRow(ChangeBuffer changes, long number, boolean comes) {
    changes.begin(0, comes).writeLongLE(number);
    changes.end();
  }

  /** Returns the number of changes in the delta. */
  private static int applyDelta(WriteAheadLog log, Set<Long> to) throws IOException {
    int count = 0;
    try (SortedRowReader delta =
        new SortedRowReader(new SingleFileDisk(log.changes().join()), SingleFileDisk.NAME, 0)) {
      for (; delta.next(); count++) {
        long number = delta.row().row().readLongLe();
        var _ = delta.row().comes() ? to.add(number) : to.remove(number);
      }
    }
    return count;
  }

  private SimulatedDisk endingWithARowOf(int bytes) throws IOException {
    SimulatedDisk disk = new SimulatedDisk(512, 0);
    WriteAheadLog log =
        new WriteAheadLog(disk, OWNER, new WalSettings(SMALL_FILES, _ -> {}, _ -> {}, said::add));
    ChangeBuffer changes = new ChangeBuffer();
    log.write(changes, 7);
    changes.begin(0, true).writeLongLE(1).writeZero(bytes - Long.BYTES);
    changes.end();
    log.write(changes, 7);
    return disk;
  }

  private static int blockBytes(int rowBytes) {
    return BlockFormat.HEAD + ChangeCursor.HEAD + rowBytes;
  }

  @Test
  void missingNewestSegmentIsReported() throws IOException {
    SimulatedDisk disk = twoSegments();
    disk.delete(WalFileNames.log(2));
    assertEquals(Reason.TRUNCATED, failure(disk));
  }

  /** The first release did not record in an end block that the next segment exists. */
  @Test
  void startRecordsASuccessorThatTheEndBlockLacks() throws IOException {
    SimulatedDisk disk = twoSegments();
    try (BlockReader blocks = new BlockReader(disk, WalFileNames.log(1), 512)) {
      while (blocks.next() && blocks.kind() != BlockFormat.Kind.END) {
        assertTrue(blocks.position() < blocks.size());
      }
      ByteBuf end = BlockWriter.first(new byte[0]);
      BlockFormat.seal(end, BlockFormat.Kind.END, blocks.id(), blocks.number() - 1);
      disk.open(WalFileNames.log(1)).write(end.nioBuffer(), blocks.blockPosition());
    }
    assertFalse(rows(open(disk, OWNER)).isEmpty());
    disk.delete(WalFileNames.log(2));
    assertEquals(Reason.TRUNCATED, failure(disk));
  }

  /** Returns a WAL that has just started its second segment, and has no snapshot. */
  private SimulatedDisk twoSegments() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(512, 0);
    WriteAheadLog log = open(disk, OWNER);
    for (int i = 0; !disk.names().contains(WalFileNames.log(2)); i++) {
      insert(log, i);
    }
    disk.delete(WalFileNames.snapshot(2));
    return disk;
  }

  private Reason failure(Disk disk) {
    return assertThrows(UnreadableWalException.class, () -> open(disk, OWNER)).reason();
  }

  private static void insert(WriteAheadLog log, long number) throws IOException {
    ChangeBuffer changes = new ChangeBuffer();
    changes.begin(0, true).writeLongLE(number).writeZero(700);
    changes.end();
    log.write(changes, 1);
  }

  /** After an error nobody knows what is on disk: the node has to end. */
  @Test
  void anErrorIsNotPassedOver() throws IOException {
    SimulatedDisk disk = smallLog();
    WriteAheadLog log = open(disk, OWNER);
    disk.refuseAt(2);
    ChangeBuffer changes = new ChangeBuffer();
    changes.begin(0, true).writeLongLE(9);
    changes.end();
    assertThrows(IOException.class, () -> log.write(changes, 1));
  }
}
