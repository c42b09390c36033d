package dev.dedalus.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.StorageStatus.Cause;
import dev.dedalus.admin.health.StorageStatus.Loss;
import dev.dedalus.admin.health.StorageStatus.State;
import dev.dedalus.frame.WireInput;
import dev.dedalus.storage.SimulatedNodeDisk.Undecided;
import dev.dedalus.transport.DataState;
import dev.dedalus.transport.WalPosition;
import dev.dedalus.wal.InitialSnapshot;
import dev.dedalus.wal.SimulatedDisk;
import dev.dedalus.wal.SimulatedDisk.PowerFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a node finds in its directory when it starts. */
class NodeStorageTest {
  private static final String SEGMENT = "log-000000000001";

  private final SimulatedNodeDisk node = SimulatedNodeDisk.alone(false, 1);

  private Loss reported() {
    return assertThrows(Undecided.class, node::start).status.loss().orElseThrow();
  }

  private static void startWithRows(SimulatedNodeDisk node) throws IOException {
    assertEquals(Set.of(), node.start());
    assertEquals(State.INTACT, node.storage().status().state());
    node.insert(1);
    node.insert(2);
  }

  private static List<String> setAside(SimulatedNodeDisk node) {
    return node.disk.names().stream().filter(name -> name.startsWith("lost-")).toList();
  }

  @Test
  void lossStaysKnownUntilItIsAcceptedAndTheNodeIsReady() throws IOException {
    startWithRows(node);
    node.hasStartRecord = true;
    node.loseDisk();
    Loss loss = reported();
    assertEquals(Cause.EMPTY, loss.cause());
    node.hasStartRecord = false;
    node.disk.restart();
    assertEquals(loss, reported());
    node.accepted.add(loss.id());
    assertEquals(Set.of(), node.start());
    node.insert(3);
    assertEquals(Set.of(3L), node.start());
    assertEquals(State.RECOVERING, node.storage().status().state());
    assertTrue(node.guard().isRecovering());
    node.guard().ready();
    node.disk.restart();
    assertEquals(Set.of(3L), node.start());
    assertEquals(State.INTACT, node.storage().status().state());

    node.hasStartRecord = true;
    node.loseDisk();
    assertNotEquals(loss.id(), reported().id(), "an old decision must not cover a new loss");
  }

  @Test
  void deletedSegmentsAreALossWithoutAStartRecord() throws IOException {
    startWithRows(node);
    node.disk.delete(SEGMENT);
    assertEquals(Cause.EMPTY, reported().cause());
  }

  @Test
  void truncationIsALoss() throws IOException {
    startWithRows(node);
    node.disk.truncate(SEGMENT, 1024);
    assertEquals(Cause.TRUNCATED, reported().cause());
  }

  @Test
  void walThatEndsBeforeItsLastStartIsALoss() throws IOException {
    startWithRows(node);
    node.start();
    node.disk.truncate(SEGMENT, 1024);
    node.disk.truncate(SEGMENT, 4096);
    assertEquals(Cause.TRUNCATED, reported().cause());
  }

  @Test
  void missingSnapshotOfRestoredRowsIsALoss() throws IOException {
    InitialSnapshot rows = node.openWithoutHistory().begin();
    assertTrue(rows.add(0, new WireInput(new byte[8], 0, 8)));
    rows.finish();
    assertEquals(Set.of(0L), node.start());
    node.disk.delete("snapshot-000000000001");
    assertEquals(Cause.CORRUPT, reported().cause());
  }

  @Test
  void repairedWalEndsTheLoss() throws IOException {
    startWithRows(node);
    node.disk.bytes(SEGMENT)[1024 + 33] ^= 1;
    assertEquals(Cause.CORRUPT, reported().cause());
    node.disk.bytes(SEGMENT)[1024 + 33] ^= 1;
    assertEquals(Set.of(1L, 2L), node.start());
    assertEquals(State.INTACT, node.storage().status().state());
  }

  @Test
  void corruptStorageFileIsALoss() throws IOException {
    startWithRows(node);
    node.disk.bytes(StorageFile.NAME)[40] ^= 1;
    Loss loss = reported();
    assertEquals(Cause.CORRUPT, loss.cause());
    assertEquals(loss, reported());
  }

  @Test
  void onlyTheLatestLossKeepsItsFilesUntilTheDiskIsFull() throws IOException {
    SimulatedNodeDisk recovering = SimulatedNodeDisk.alone(true, 1);
    recovering.start();
    for (int loss = 0; loss < 3; loss++) {
      recovering.insert(loss);
      recovering.disk.truncate(SEGMENT, 1024);
      assertEquals(Set.of(), recovering.start());
      String id = recovering.storage().status().loss().orElseThrow().id();
      assertEquals(List.of("lost-" + id + "-" + SEGMENT), setAside(recovering));
    }
    assertTrue(recovering.storage().freeSpace());
    assertEquals(List.of(), setAside(recovering));
    assertFalse(recovering.storage().freeSpace());
  }

  @Test
  void powerFailureAtAnyPointOfABlankStartForgetsNeitherTheLossNorTheFiles() throws IOException {
    boolean failed = true;
    int call = 0;
    while (failed) {
      SimulatedNodeDisk recovering = SimulatedNodeDisk.alone(true, ++call);
      startWithRows(recovering);
      recovering.disk.truncate(SEGMENT, 1030);
      recovering.disk.failAt(call);
      try {
        recovering.start();
        failed = false;
      } catch (PowerFailure expected) {
        failed = true;
      }
      recovering.disk.restart();
      assertEquals(Set.of(), recovering.start(), "call " + call);
      assertEquals(State.RECOVERING, recovering.storage().status().state(), "call " + call);
      assertEquals(1030, recovering.disk.bytes(setAside(recovering).getFirst()).length);
    }
    assertTrue(call > 30, "calls " + call);
  }

  @Test
  void fullDiskDoesNotPreventAStart() throws IOException {
    startWithRows(node);
    node.disk.limit(node.disk.names().stream().mapToLong(n -> node.disk.bytes(n).length).sum());
    assertEquals(Set.of(1L, 2L), node.start());
    node.storage().retryPostponed();
    assertNull(node.guard().position());

    node.disk.limit(Long.MAX_VALUE);
    node.storage().retryPostponed();
    long run = node.insert(3).run();
    assertEquals(run, StorageFile.read(node.disk).history().orElseThrow().runs().getLast().id());
  }

  @Test
  void fullDiskKeepsTheOldFilesUntilAPeerHasTheData() throws IOException {
    RecoverySources peer = new RecoverySources(List.of("store-1-0"), 1);
    SimulatedNodeDisk recovering =
        new SimulatedNodeDisk(
            new StorageRole(true, Set.of(), Set.of(), Set.of(), List.of(peer)), 1);
    startWithRows(recovering);
    recovering.disk.truncate(SEGMENT, 1024);
    recovering.start();
    NodeStorage storage = recovering.storage();
    assertFalse(storage.freeSpace());
    String id = storage.status().loss().orElseThrow().id();
    assertTrue(storage.keptFiles().orElseThrow().endsWith("accept loss " + id));
    assertEquals(1, setAside(recovering).size());

    storage.continueSearch(storage.search().with("store-1-0", DataState.READY));
    assertTrue(storage.freeSpace());
  }

  @Test
  void positionsOfPeersSurviveARestart() throws IOException {
    startWithRows(node);
    node.guard().positions().remember("peer", new WalPosition(1, 2, 3, 0));
    node.guard().positions().remember("peer", new WalPosition(4, 5, 6, 0));
    node.storage().close();
    node.disk.restart();
    node.start();
    assertEquals(new WalPosition(4, 5, 6, 1), node.guard().positions().recall("peer").get());
    node.disk.bytes(PeerPositionsFile.NAME)[40] ^= 1;
    assertEquals(Set.of(1L, 2L), node.start());
    assertTrue(node.guard().positions().all().isEmpty());
  }

  /** The files are those of a part that leads a recovery, and has followed another part. */
  @Test
  void readsTheStoredFormat() throws IOException {
    node.disk =
        new SimulatedDisk(512, 0).with(Path.of("src/test/resources/dev/dedalus/storage/version-1"));
    StorageState state = StorageFile.read(node.disk);
    assertEquals(
        new WalHistory(-7, WalHistory.Origin.LOSS, false, List.of(new WalHistory.Run(8, 9))),
        state.history().orElseThrow());
    assertEquals(
        new StorageState.Recovery(
            new StorageState.Finding(new Loss(Cause.ROLLED_BACK, "0a"), "why", false),
            false,
            true,
            false),
        state.recovery().orElseThrow());
    assertEquals("0b", state.followed().get("store-0-1"));
    assertEquals(
        new WalPosition(1, 2, 3, 4),
        new PeerPositionsFile(node.disk, line -> {}).positions().recall("store-1-0").get());
  }
}
