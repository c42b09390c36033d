package dev.dedalus.cutover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.cutover.FenceId;
import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.MetadataFile;
import dev.dedalus.wal.SimulatedDisk;
import dev.dedalus.wal.SimulatedDisk.PowerFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FenceTest {
  private static final FenceId FIRST = new FenceId(7, 1);
  private static final FenceId SECOND = new FenceId(8, 1);

  private final SimulatedDisk disk = new SimulatedDisk(512, 0);

  private Fence restart() throws IOException {
    disk.restart();
    return Fence.on(disk);
  }

  @Test
  void aPowerFailureChangesNothing() throws IOException {
    assertFalse(Fence.on(disk).isRaised());
    Fence.on(disk).raise(FIRST);
    assertEquals(Optional.of("is fenced by attempt 7 of a migration"), restart().waitsFor());
    assertEquals(ProgressStatus.State.FENCED, restart().progress().orElseThrow().state());
    restart().lift(FIRST);
    assertFalse(restart().isRaised());
    assertEquals(7, restart().attempt());
  }

  @Test
  void aPowerFailureDuringTheNextFenceNeverLiftsTheLastOne() throws IOException {
    Fence.on(disk).raise(FIRST);
    for (int call = 1; restart().attempt() < SECOND.attempt(); call++) {
      Fence fence = restart();
      disk.failAt(call);
      try {
        fence.raise(SECOND);
      } catch (PowerFailure expected) {
        // The next round lets the write get one call further.
      }
      assertTrue(restart().isRaised(), "after call " + call);
    }
  }

  @Test
  void aFenceThatArrivesAfterItsRollbackIsRefused() throws IOException {
    Fence.on(disk).lift(FenceId.endOf(7));
    Fence fence = restart();
    IOException late = assertThrows(IOException.class, () -> fence.raise(FIRST));
    assertEquals("attempt 7 is over; the latest attempt is 7", late.getMessage());
    assertFalse(fence.isRaised());
  }

  @Test
  void theRollbackOfAnEarlierAttemptOrRoundHasNoEffect() throws IOException {
    Fence fence = Fence.on(disk);
    fence.raise(new FenceId(8, 2));
    fence.lift(FenceId.endOf(7));
    fence.lift(SECOND);
    assertTrue(fence.isRaised());
    assertTrue(restart().isRaised());
  }

  @Test
  void aFullDiskFailsTheFenceButLetsTheNodeResume() throws IOException {
    Fence fence = Fence.on(disk);
    disk.limit(0);
    assertThrows(IOException.class, () -> fence.raise(FIRST));
    assertThrows(IOException.class, () -> fence.lift(FenceId.endOf(7)));
    assertFalse(fence.isRaised());
  }

  @Test
  void aFileOfVersion1IsRead() throws IOException {
    Path folder = Path.of("src/test/resources/dev/dedalus/cutover/version-1");
    Fence fence = Fence.on(DirectoryDisk.look(folder));
    assertTrue(fence.isRaised());
    assertEquals(7, fence.attempt());
  }

  @Test
  void aLaterFormatIsRefused() throws IOException {
    MetadataFile.write(disk, Fence.NAME, "2 lifted 7 1".getBytes(StandardCharsets.UTF_8));
    IOException unknown = assertThrows(IOException.class, () -> Fence.on(disk));
    assertTrue(
        String.valueOf(unknown.getMessage()).endsWith("a format that this release does not know"));
  }
}
