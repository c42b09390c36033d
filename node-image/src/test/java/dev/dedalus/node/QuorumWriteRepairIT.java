package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.RewriteResult;
import dev.dedalus.rewrite.Step;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replicas of {@code quorum-write} lose their disks, and repair themselves before they are ready.
 */
@Timeout(600)
class QuorumWriteRepairIT {
  private static final NodeValue COORDINATOR = new NodeValue("coordinator", 0);

  @TempDir private Path data = Path.of("");
  private LoopbackNodes nodes = new LoopbackNodes();

  @BeforeEach
  void createNodes() {
    nodes = LoopbackNodes.trackingLosses(data);
  }

  @AfterEach
  void close() throws Exception {
    nodes.close();
  }

  /** The store has 8 MB, which is two messages and many chunks. */
  @Test
  void everyItemSurvivesTheLossOfEachDiskUnderLoad() throws Exception {
    replaceEachDiskUnderLoad(placement(1, 1), 1, 2_000, 4_000);
  }

  /** The health port stays plain, because probes and Prometheus have no certificate. */
  @Test
  void aReplicaRepairsItselfOverMutualTls() throws Exception {
    nodes.requireTls();
    Placement placement = placement(1, 1);
    VersionedClient client = start(placement, 4_000);
    client.put(0, 200, 1);
    nodes.replaceDisks(placement, List.of(replica(0)));
    nodes.awaitReady(replica(0));
    nodes.stop(replica(1));
    client.assertVersions(0, 200, 1);

    int port = nodes.node(replica(0).name()).healthPort();
    TlsStatus.Answer answer =
        TlsStatus.ask(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 20_000);
    TlsStatus.Peers peers = ((TlsStatus.Reported) answer).status().peers().orElseThrow();
    assertEquals(PeerTlsMode.REQUIRE, peers.mode());
    assertEquals(0, peers.plaintextConnections());
    assertTrue(
        HealthPortClient.get(port, "/metrics")
            .contains("dedalus_tls_certificate_expiry_timestamp_seconds{port=\"peer\"}"));
  }

  @Test
  @Tag("slow-storage")
  void partitionedReplicasAndCoordinators() throws Exception {
    replaceEachDiskUnderLoad(placement(1, 2), 1, 2_000, 4_000);
  }

  @Test
  @Tag("slow-storage")
  void twoOfFiveDisksAtATime() throws Exception {
    replaceEachDiskUnderLoad(placement(2, 1), 2, 2_000, 4_000);
  }

  @Test
  @Tag("slow-storage")
  void moreItemsThanATickMayDerive() throws Exception {
    replaceEachDiskUnderLoad(placement(1, 1), 1, 1_010_000, 8);
  }

  /** The first peer lacks the item, so one copy would not be enough. */
  @Test
  void aReplicaWaitsForAQuorumOfIntactPeers() throws Exception {
    Placement placement = placement(1, 1);
    VersionedClient client = start(placement, 8);
    nodes.stop(replica(1));
    client.put(0, 1, 1);
    nodes.run(nodes.start(placement, replica(1), 2));
    nodes.stop(replica(2));
    nodes.replaceDisks(placement, List.of(replica(0)));
    nodes.awaitReadiness(replica(0), "waits for replica-2-0");

    // A crash during the repair does not end it.
    nodes.restart(placement, replica(0), 2);
    nodes.awaitReadiness(replica(0), "waits for replica-2-0");
    assertFalse(client.isGetAnswered(0));

    nodes.run(nodes.start(placement, replica(2), 2));
    nodes.awaitReady(replica(0));
    nodes.stop(replica(2));
    client.assertVersions(0, 1, 1);
  }

  /** An acknowledgement from before the loss must not count towards a quorum afterwards. */
  @Test
  void aRepairCancelsTheOpenVotesOfTheReplica() throws Exception {
    Placement placement = placement(1, 1);
    TestRouter router = nodes.run(placement);
    awaitAll(placement);
    nodes.stop(replica(1));
    nodes.stop(replica(2));
    Row put =
        Row.of(new ClientValue(0, 1), Value.of(1), Value.of("k"), Value.of(1), Value.bytes("v"));
    router.send("put", COORDINATOR, List.of(put));
    PhysicalNode coordinator = new PhysicalNode("coordinator", "coordinator", 0, 0);
    nodes.awaitRows(coordinator, "wrote", 1);

    // The restart drops the writes that the coordinator has queued for the other replicas.
    nodes.restart(placement, coordinator, 2);
    nodes.run(nodes.start(placement, replica(1), 2));
    nodes.run(nodes.start(placement, replica(2), 2));
    nodes.awaitRows(coordinator, "wrote", 1);
    nodes.replaceDisks(placement, List.of(replica(0)));
    nodes.awaitReady(replica(0));
    nodes.stop(coordinator);
    assertEquals(0L, nodes.durableRows(coordinator));
  }

  @Test
  void moreThanFLossesWaitForADecision() throws Exception {
    Placement placement = placement(1, 1);
    VersionedClient client = start(placement, 8);
    nodes.stop(replica(1));
    client.put(0, 10, 1);
    nodes.run(nodes.start(placement, replica(1), 2));
    nodes.replaceDisks(placement, List.of(replica(0), replica(1)));
    nodes.awaitReadiness(replica(0), "replica-1-0 (it has lost its disk too)");
    nodes.acceptLosses();
    awaitAll(placement);
    nodes.stop(replica(2));
    client.assertVersions(0, 10, 1);
  }

  private void replaceEachDiskUnderLoad(Placement placement, int atOnce, int items, int bytes)
      throws Exception {
    VersionedClient client = start(placement, bytes);
    client.put(0, items, 1);
    AtomicBoolean loading = new AtomicBoolean(true);
    CompletableFuture<Integer> load =
        CompletableFuture.supplyAsync(
            () -> load(client, items, loading), Thread::startVirtualThread);
    int replicas = placement.program().component("replica").instances();
    for (int first = 0; first < replicas; first += atOnce) {
      List<PhysicalNode> lost = replicas(placement, first, first + atOnce);
      nodes.replaceDisks(placement, lost);
      awaitAll(placement);
    }
    loading.set(false);
    int version = load.get();
    client.assertVersions(0, items, 1);
    client.assertVersions(items, 10, version);
  }

  /** Checks that each get sees the preceding put, and returns the last version. */
  private static int load(VersionedClient client, int first, AtomicBoolean loading) {
    int version = 0;
    try {
      do {
        client.put(first, 10, ++version);
        client.assertVersions(first, 10, version);
        client.assertVersions(version % (first - 10), 10, 1);
      } while (loading.get());
    } catch (Exception failed) {
      throw new AssertionError(failed);
    }
    assertTrue(version > 1, "the load made no progress");
    return version;
  }

  private VersionedClient start(Placement placement, int contentBytes) throws Exception {
    VersionedClient client = new VersionedClient(nodes.run(placement), contentBytes);
    awaitAll(placement);
    return client;
  }

  private void awaitAll(Placement placement) throws Exception {
    for (PhysicalNode node : placement.nodes()) {
      nodes.awaitReady(node);
    }
  }

  private static PhysicalNode replica(int instance) {
    return new PhysicalNode("replica", "replica", instance, 0);
  }

  private static List<PhysicalNode> replicas(Placement placement, int from, int to) {
    return placement.nodes().stream()
        .filter(node -> node.component().equals("replica"))
        .filter(node -> node.instance() >= from && node.instance() < to)
        .toList();
  }

  private static Placement placement(int f, int partitions) {
    String text =
        ProgramLibrary.text("quorum-write").orElseThrow().replace("f: int = 1", "f: int = " + f);
    Placement placement = Placement.asWritten(LibraryPlans.program("quorum-write", text));
    int number = 0;
    for (String part : partitions == 1 ? List.<String>of() : List.of("coordinator", "replica")) {
      Step step = Step.partitioning("co-hash-partitioning", part, new TreeMap<>(), partitions);
      placement =
          ((RewriteResult.Applied) RewriteCatalogue.apply(placement, step, ++number)).placement();
    }
    return placement;
  }
}
