package dev.dedalus.library;

import static dev.dedalus.library.PaxosCluster.acceptor;
import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Acknowledged writes of {@code kv} survive f lost disks after replicas have lagged, and the log
 * stays bounded. The retention is four commands.
 */
class DurableWritesTest {
  private static final int BEYOND_RETENTION = 12;

  /** The retention, the commands of one report, and the marker. */
  private static final int LOG_MAX = 8;

  private int id;

  @Test
  void aWriteSurvivesALostDiskAfterAReplicaWasAbandoned() {
    assertTrue(readAfterLagAndLoss(store(1), 1).orElseThrow().startsWith("found"));
  }

  @Test
  @Tag("slow-simulation")
  void aWriteSurvivesTwoLostDisksAfterTwoReplicasWereAbandoned() {
    assertTrue(readAfterLagAndLoss(store(2), 2).orElseThrow().startsWith("found"));
  }

  @Test
  @Tag("slow-simulation")
  void theSixthRevisionLosesThatWrite() {
    PaxosCluster store =
        new PaxosCluster(
            LibraryVariant.small("kv", Map.of("retention", 1), LibrarySources.REVISION_6), 0);
    assertEquals(Optional.empty(), readAfterLagAndLoss(store, 1));
  }

  /** The last f replicas lag, and the first f replicas and acceptors then lose their disks. */
  private Optional<String> readAfterLagAndLoss(PaxosCluster store, int f) {
    int replicas = store.nodes("replica").size();
    IntStream.range(replicas - f, replicas).forEach(i -> store.network().crash(replica(i)));
    assertEquals(BEYOND_RETENTION, writeUntilPaused(store));
    store.client(1).call(++id, "put", "marker", "acknowledged");
    store.rounds(3);
    assertTrue(store.rows(replica(0), "paxos::log").size() <= LOG_MAX);
    assertTrue(store.rows(acceptor(0), "paxos::accepted").size() <= LOG_MAX);

    for (int i = 0; i < f; i++) {
      store.replaceDisk(replica(i));
      store.replaceDisk(acceptor(i));
    }
    IntStream.range(replicas - f, replicas).forEach(i -> store.network().start(replica(i)));
    return store.client(1).attempt(40, ++id, "get", "marker");
  }

  /** The acknowledged writes are then on one replica and on the acceptors. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow-simulation")
  void aLoneReplicaPausesAtTheBoundAndItsDiskMayBeLost(boolean losesDisk) {
    PaxosCluster store = store(1);
    store.network().crash(replica(2));
    assertEquals(BEYOND_RETENTION, writeUntilPaused(store));
    store.network().crash(replica(1));
    int first = id + 1;

    int answered = writeUntilPaused(store);
    store.rounds(10);

    assertTrue(answered > 0 && answered <= LOG_MAX, "answered " + answered);
    assertTrue(store.number(acceptor(0), "paxos::base") <= position(store, 1));
    if (losesDisk) {
      store.replaceDisk(replica(0));
      store.network().start(replica(1));
    } else {
      store.network().start(replica(2));
    }
    for (int key = first; key < first + answered; key++) {
      assertTrue(store.client(1).call(++id, "get", "k" + key).startsWith("found"), "k" + key);
    }
    assertEquals(BEYOND_RETENTION, writeUntilPaused(store));
  }

  /** A replica in a transfer reports where it will end, but cannot rebuild another one. */
  @Test
  @Tag("slow-simulation")
  void aReplicaInATransferIsNoCopy() {
    PaxosCluster store = store(1);
    store.network().crash(replica(2));
    writeUntilPaused(store);
    store.network().crash(replica(1));
    writeUntilPaused(store);
    store.network().start(replica(2));

    store.rounds(
        20,
        () -> {
          if (!store.retained(replica(2), "paxos::pulling").isEmpty()) {
            assertTrue(store.number(replica(0), "paxos::trimmed") <= position(store, 1));
          }
        });

    assertTrue(store.network().isReady(replica(2)));
    assertFalse(store.sent("paxos::fetch").isEmpty());
  }

  @Test
  @Tag("slow-simulation")
  void aProgramWithTwoReplicasPausesInsteadOfKeepingOneCopy() {
    String text =
        LibraryVariant.replace(
            ProgramLibrary.text("kv").orElseThrow(),
            Map.of("replica[2 * f + 1]", "replica[f + 1]"));
    PaxosCluster store = new PaxosCluster(LibraryVariant.small(text, Map.of("retention", 1)), 0);
    store.network().crash(replica(1));

    int answered = writeUntilPaused(store);
    store.replaceDisk(replica(0));
    store.network().start(replica(1));

    assertTrue(answered > 0 && answered <= LOG_MAX, "answered " + answered);
    assertTrue(store.client(1).call(++id, "get", "k" + answered).startsWith("found"));
  }

  /** Empty acceptors have no command, so the replicas that are ahead hold the only copies. */
  @Test
  @Tag("slow-simulation")
  void emptyAcceptorsStartOnlyAtAPositionThatTwoReplicasHaveReached() {
    PaxosCluster store = store(1);
    store.network().crash(replica(1));
    store.network().crash(replica(2));
    store.client(1).call(++id, "put", "marker", "acknowledged");
    store.nodes("acceptor").forEach(store::replaceDisk);
    store.cut(replica(0), store.nodes("replica").subList(1, 3), true);
    store.network().start(replica(1));
    store.network().start(replica(2));

    store.rounds(20);
    assertFalse(store.network().isReady(acceptor(0)));

    store.cut(replica(0), store.nodes("replica").subList(1, 3), false);
    store.awaitReady();
    store.replaceDisk(replica(0));
    assertTrue(store.client(1).call(++id, "get", "marker").startsWith("found"));
  }

  /** Writes the keys named after their ids, and returns the number of acknowledged writes. */
  private int writeUntilPaused(PaxosCluster store) {
    int answered = 0;
    while (answered < BEYOND_RETENTION
        && store.client(1).attempt(8, ++id, "put", "k" + id, "v").isPresent()) {
      store.rounds(1);
      answered++;
    }
    return answered;
  }

  /** Returns the position of a replica that may be down. */
  private static long position(PaxosCluster store, int replica) {
    return Long.parseLong(store.retained(replica(replica), "paxos::at").last().get(0).toString());
  }

  private static PaxosCluster store(int f) {
    return new PaxosCluster(LibraryVariant.small("kv", f), 0);
  }
}
