package dev.dedalus.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.StorageStatus.Cause;
import dev.dedalus.transport.PeerPositions;
import dev.dedalus.transport.WalPosition;
import dev.dedalus.wal.SimulatedDisk;
import dev.dedalus.wal.SimulatedDisk.PowerFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A node compares its WAL with the positions that its peers remember. */
class RollbackTest {
  private final SimulatedNodeDisk node = SimulatedNodeDisk.alone(true, 1);

  private void assertFenced(Cause cause, WalPosition remembered) throws IOException {
    node.guard().check("peer", remembered);
    assertTrue(node.guard().isFenced());
    assertInstanceOf(StorageLostException.class, node.stops.getFirst());
    node.disk.restart();
    assertEquals(Set.of(), node.start());
    assertEquals(cause, node.storage().status().loss().orElseThrow().cause());
    assertAdmitted(remembered);
  }

  private void assertAdmitted(WalPosition remembered) {
    node.guard().check("peer", remembered);
    assertFalse(node.guard().isFenced());
  }

  @Test
  void oneMissingWriteIsDetected() throws IOException {
    node.start();
    WalPosition inCopy = node.insert(1);
    SimulatedDisk copy = node.disk.copy();
    WalPosition later = node.insert(2);
    node.disk = copy;
    assertEquals(Set.of(1L), node.start());
    assertAdmitted(inCopy);
    assertFenced(Cause.ROLLED_BACK, later);
  }

  @Test
  void rollbackIsDetectedAfterTheNodeHasWrittenPastThePosition() throws IOException {
    node.start();
    SimulatedDisk copy = node.disk.copy();
    node.start();
    WalPosition later = node.insert(1);
    node.disk = copy;
    for (int i = 0; i < 2 * WalHistory.RUNS_MAX / 3; i++) {
      node.start();
      node.insert(i);
    }
    assertFenced(Cause.ROLLED_BACK, later);
  }

  @Test
  void positionOlderThanTheHistoryIsAdmitted() throws IOException {
    node.start();
    WalPosition old = node.insert(1);
    for (int i = 0; i < WalHistory.RUNS_MAX + 2; i++) {
      node.start();
      assertAdmitted(old);
    }
    assertEquals(WalHistory.RUNS_MAX, node.storage().history().runs().size());
  }

  @Test
  void emptyDiskIsDetectedWithoutAStartRecord() throws IOException {
    node.start();
    WalPosition before = node.insert(1);
    node.loseDisk();
    node.start();
    assertFenced(Cause.EMPTY, before);
  }

  @Test
  void copyFromBeforeTheUpgradeIsDetected() throws IOException {
    node.openWithoutHistory().close();
    SimulatedDisk copy = node.disk.copy();
    node.start();
    WalPosition later = node.insert(1);
    node.disk = copy;
    node.start();
    assertFenced(Cause.ROLLED_BACK, later);
  }

  @Test
  void copyFromBeforeTheLastLossIsDetected() throws IOException {
    PeerPositions peer = new PeerPositions(Map.of());
    node.hasStartRecord = true;
    node.start();
    peer.remember("node", node.insert(1));
    SimulatedDisk copy = node.disk.copy();
    node.loseDisk();
    node.start();
    peer.remember("node", node.insert(2));
    peer.remember("node", node.insert(3));
    node.disk = copy;
    node.start();
    assertFenced(Cause.ROLLED_BACK, peer.recall("node").orElseThrow());
  }

  @Test
  void restoredNodeIgnoresWhatASurvivingRouterRemembers() throws IOException {
    node.start();
    WalPosition before = node.insert(1);
    node.loseDisk();
    node.openWithoutHistory().close();
    node.isRestored = true;
    node.start();
    assertAdmitted(before);
  }

  @Test
  void powerFailuresAndRunsOfAnEarlierReleaseCauseNoAlarm() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    List<WalPosition> reported = new ArrayList<>();
    for (int life = 0; life < 400; life++) {
      node.disk.failAt(1 + random.nextInt(60));
      try {
        if (life % 50 == 49) {
          node.openWithoutHistory().rest();
        }
        node.start();
        reported.forEach(this::assertAdmitted);
        assertTrue(node.storage().status().loss().isEmpty(), "life " + life);
        while (true) {
          reported.add(node.insert(random.nextInt(50)));
        }
      } catch (PowerFailure expected) {
        node.disk.restart();
      }
    }
    assertTrue(reported.size() > 1000, "reports " + reported.size());
  }
}
