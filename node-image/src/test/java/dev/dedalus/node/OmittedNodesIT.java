package dev.dedalus.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.backup.BackupManifest;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.storage.StoredNode;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.BackupFile;
import dev.dedalus.transfer.RestoreReceiver;
import dev.dedalus.transfer.RowAssignment;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes that a backup omits start as lost, and rebuild every acknowledged write from the others.
 */
@Timeout(600)
class OmittedNodesIT {
  /** A backup of format 3, which the first slow test wrote. It must never be regenerated. */
  private static final Path STORED =
      Path.of("src/test/resources/dev/dedalus/transfer/quorum-write-3.backup");

  private static final int ITEMS = 40;

  @TempDir private Path before = Path.of("");
  @TempDir private Path after = Path.of("");
  private LoopbackNodes nodes = new LoopbackNodes();
  private int lastId;

  @AfterEach
  void close() throws Exception {
    nodes.close();
  }

  @Test
  void aStoredBackupOfFormat3RestoresItsOmittedNodeAsLost() throws Exception {
    try (BackupFile backup = BackupFile.open(STORED)) {
      assertTrue(new String(backup.contents().write(), UTF_8).contains("\"format\" : 3"));
      assertEquals(Set.of(new NodeValue("replica", 2)), backup.omitted());
    }
    Plan plan = LibraryPlans.written("quorum-write");
    BackupIT.restore(STORED, plan, after);
    assertEquals(List.of("replica-2-0"), lostNodes(plan));
  }

  /** Replica 1 has none of the items. As a first start, replica 2 would deny that they exist. */
  @Test
  @Tag("slow-storage")
  void anOmittedReplicaDoesNotVoteFromItsEmptyState() throws Exception {
    Plan plan = LibraryPlans.written("quorum-write");
    VersionedClient client = new VersionedClient(start(plan, before), 8);
    nodes.stop(replica(1, 0));
    client.put(0, ITEMS, 1);
    nodes.run(nodes.start(plan.placement(), replica(1, 0), 2));
    nodes.awaitReady(replica(1, 0));
    Path file = before.resolve("store.backup");
    var _ = backUp(plan, file, replica(2, 0));
    if (Boolean.getBoolean("accept") && !Files.exists(STORED)) {
      Files.copy(file, STORED);
    }
    try (BackupFile backup = BackupFile.open(file)) {
      assertEquals(Set.of(), backup.log("replica-1-0").rows().get("entries"));
    }

    restoreOverTheNetwork(file, plan);
    client = new VersionedClient(start(plan, after), 8);
    nodes.stop(replica(0, 0));
    client.assertVersions(0, ITEMS, 1);
  }

  @Test
  @Tag("slow-storage")
  void aShardedStoreRestoresIntoOtherPartitionsWithoutAReplicaAndAnAcceptor() throws Exception {
    Plan plan = shardedStore(2, 2);
    TestRouter router = start(plan, before);
    PhysicalNode acceptor = new PhysicalNode("acceptor", "acceptor", 2, 0);
    Path file = before.resolve("store.backup");
    for (int key = 0; key < ITEMS; key++) {
      assertEquals("stored", call(router, plan, "put", key, Value.of("v" + key)).split("@", -1)[0]);
    }
    BackupManifest backup = backUp(plan, file, replica(0, 1), acceptor);
    assertEquals(Set.of("acceptor-2-0", "replica-0-0", "replica-0-1"), backup.omitted().keySet());

    Plan next = shardedStore(4, 3);
    restoreOverTheNetwork(file, next);
    assertEquals(
        List.of("acceptor-2-0", "replica-0-0", "replica-0-1", "replica-0-2"), lostNodes(next));
    router = start(next, after);
    // Only the rebuilt replica can answer, and every quorum includes the rebuilt acceptor.
    nodes.stop(new PhysicalNode("acceptor", "acceptor", 0, 0));
    for (int partition = 0; partition < 3; partition++) {
      nodes.stop(replica(1, partition));
      nodes.stop(replica(2, partition));
    }
    for (int key = 0; key < ITEMS; key++) {
      String reply = call(router, next, "get", key);
      assertTrue(reply.endsWith(", \"v" + key + "\")"), reply);
    }
  }

  @Test
  @Tag("slow-storage")
  void aShardedStoreWithTwoReplicasGainsTheThirdInARestore() throws Exception {
    String two =
        ProgramLibrary.text("kv").orElseThrow().replace("replica[2 * f + 1]", "replica[f + 1]");
    Plan plan = shardedStore(LibraryPlans.program("kv", two), 2, 2);
    TestRouter router = start(plan, before);
    Path file = before.resolve("store.backup");
    for (int key = 0; key < ITEMS; key++) {
      assertEquals("stored", call(router, plan, "put", key, Value.of("v" + key)).split("@", -1)[0]);
    }
    backUp(plan, file, new PhysicalNode("acceptor", "acceptor", 2, 0));

    Plan next = shardedStore(4, 3);
    restoreOverTheNetwork(file, next);
    assertEquals(List.of("acceptor-2-0"), lostNodes(next));
    router = start(next, after);
    for (int partition = 0; partition < 3; partition++) {
      nodes.stop(replica(0, partition));
      nodes.stop(replica(1, partition));
    }
    for (int key = 0; key < ITEMS; key++) {
      String reply = call(router, next, "get", key);
      assertTrue(reply.endsWith(", \"v" + key + "\")"), reply);
    }
  }

  private static Plan shardedStore(int shards, int partitions) {
    return shardedStore(LibraryPlans.program("kv"), shards, partitions);
  }

  private static Plan shardedStore(CheckedProgram program, int shards, int partitions) {
    List<Step> steps =
        List.of(Step.sharding(shards), Step.shardPartitioning("replica", partitions));
    return ((PlanResult.Planned)
            Planner.follow(program, Workload.equalShares(program), Goals.NONE, steps))
        .plan();
  }

  /** Repeats a request to {@code kv} until it is answered, and returns the reply. */
  private String call(TestRouter router, Plan plan, String request, int key, Value... more)
      throws Exception {
    ClientValue session = new ClientValue(0, 1);
    Value id = Value.of(++lastId);
    List<Value> fields = new ArrayList<>(List.of(session, id, id, Value.of("k" + key)));
    fields.addAll(List.of(more));
    Shard shard = Shard.ofKey(Value.of("k" + key), plan.placement().shards());
    while (true) {
      router.send(
          shard,
          request,
          new NodeValue("proposer", 0),
          List.of(Row.of(fields.toArray(Value[]::new))));
      for (Optional<String> reply = router.next(); reply.isPresent(); reply = router.next()) {
        if (reply.get().contains("(" + id + ")") || reply.get().contains("(" + id + ",")) {
          return reply.get().substring(reply.get().indexOf(':') + 1);
        }
      }
    }
  }

  private TestRouter start(Plan plan, Path data) throws Exception {
    nodes = LoopbackNodes.trackingLosses(data);
    TestRouter router = nodes.run(plan.placement());
    for (PhysicalNode node : plan.placement().nodes()) {
      nodes.awaitReady(node);
    }
    return router;
  }

  /** Stops some nodes, takes a backup, and then stops all nodes. */
  private BackupManifest backUp(Plan plan, Path file, PhysicalNode... down) throws Exception {
    try (BackupSources sources = new BackupSources(plan)) {
      for (PhysicalNode node : Backup.nodes(plan)) {
        if (List.of(down).contains(node)) {
          nodes.stop(node);
        } else {
          sources.serve(node.name(), nodes.node(node.name()).pausable().orElseThrow());
        }
      }
      return sources.take(file).contents();
    } finally {
      nodes.close();
      nodes = new LoopbackNodes();
    }
  }

  private void restoreOverTheNetwork(Path file, Plan plan) throws Exception {
    try (BackupFile backup = BackupFile.open(file)) {
      String id = backup.contents().id();
      Map<String, Endpoint> endpoints = new TreeMap<>();
      List<FutureTask<?>> waiting = new ArrayList<>();
      for (PhysicalNode node : Backup.nodes(plan)) {
        RowAssignment assignment = new RowAssignment(plan.placement(), node, "plan");
        RestoreReceiver receiver =
            RestoreReceiver.open(0, after.resolve(node.name()), assignment, id);
        endpoints.put(node.name(), BackupSources.loopback(receiver.port()));
        waiting.add(
            new FutureTask<>(() -> {
              try (receiver) {
                return receiver.await();
              }
            }));
        Thread.ofPlatform().daemon().start(waiting.getLast());
      }
      Conversion conversion = backup.archive().conversionTo(plan.program(), List.of());
      assertEquals(
          waiting.size(),
          new RestoreCoordinator(id, Backup.hosts(plan.placement()), endpoints, conversion)
              .run(backup, new Unrecorded()));
      for (FutureTask<?> node : waiting) {
        var _ = node.get();
      }
    }
  }

  private static final class Unrecorded implements RestoreCoordinator.Completion {
    @Override
    public boolean isComplete() {
      return false;
    }

    @Override
    public void complete() {}
  }

  private List<String> lostNodes(Plan plan) throws IOException {
    List<String> lost = new ArrayList<>();
    for (String name : Backup.hosts(plan.placement()).keySet()) {
      StoredNode node = new StoredNode(after.resolve(name));
      assertEquals(node.recordedLoss().isEmpty(), node.hasWal(), name);
      node.recordedLoss().ifPresent(any -> lost.add(name));
    }
    return lost;
  }

  private static PhysicalNode replica(int instance, int partition) {
    return new PhysicalNode("replica", "replica", instance, partition);
  }
}
