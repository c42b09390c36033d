package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.backup.BackupWriter;
import dev.dedalus.admin.plan.RecordedProgram;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.query.HighestRows;
import dev.dedalus.query.QueryException;
import dev.dedalus.query.QueryTable;
import dev.dedalus.replicas.StoredTables;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.BackupFile;
import dev.dedalus.transfer.OfflineRestore;
import dev.dedalus.transfer.RestoreReceiver;
import dev.dedalus.transfer.RowAssignment;
import dev.dedalus.transfer.SnapshotServer;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Migrations, restores, queries and repairs of local watermarks, on real nodes. */
class WatermarkTransferIT {
  private static final String ID = "a0b1c2d3e4f5";
  private static final String PAGES =
      """
      program pages;
      request put(id: int, s: int, p: int) to any unit -> stored;
      reply stored(id: int);
      component unit[2] survives 1 {
        recovers from peers by merging page from 1;
        table page(s: int, p: int);
        table highest(s: int, p: int) init (0, 0) keep max(p);
        page(s, p)    :- put(_, _, s, p).
        highest(s, p) :- put(_, _, s, p).
        stored@c(id)  :~ put(c, id, _, _).
        forget page(s, p) :- highest(s, h), p < h - 2.
      }
      """;

  @TempDir private Path temporary = Path.of("");

  private final List<AutoCloseable> opened = new ArrayList<>();

  /** A plan whose nodes run. */
  private record Running(Plan plan, LoopbackNodes nodes, TestRouter router) {
    void put(int instance, long s, long... positions) throws Exception {
      for (long p : positions) {
        router.send(
            "put",
            new NodeValue("unit", instance),
            List.of(Row.of(new ClientValue(0, 1), Value.of(p), Value.of(s), Value.of(p))));
        var _ = router.await(1);
      }
    }
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 3", "3, 2", "3, 1"})
  void aMigrationGivesEveryPartitionTheMaximum(int before, int after) throws Exception {
    Running old = run(plan(PAGES, before), "old");
    old.put(0, 1, 1, 2, 3, 4, 5, 6);
    Plan next = plan(PAGES, after);
    SortedMap<String, InetSocketAddress> waiting = new TreeMap<>();
    ExecutorService threads = Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
    opened.add(threads::shutdownNow);
    LoopbackNodes nodes = nodes("new");
    List<Future<NodeProcess>> started = new ArrayList<>();
    for (PhysicalNode node : next.placement().nodes()) {
      RestoreReceiver receiver =
          RestoreReceiver.open(
              0,
              temporary.resolve("new").resolve(node.name()),
              new RowAssignment(next.placement(), node, "plan"),
              ID);
      opened.add(receiver);
      waiting.put(
          node.name(), new InetSocketAddress(InetAddress.getLoopbackAddress(), receiver.port()));
      started.add(
          threads.submit(() ->
              nodes.start(next.placement(), node, System.currentTimeMillis(), receiver.await())));
    }
    try (PreCopyTransfer transfer =
        new PreCopyTransfer(
            new RestoreCoordinator(
                ID, Backup.hosts(next.placement()), Endpoint.at(waiting), Conversion.NONE),
            Optional.empty(),
            List.of())) {
      transfer.begin(Backup.hosts(old.plan().placement()), sources(old.plan(), old.nodes()));
      old.put(0, 1, 7, 8, 9);
      transfer.transferDelta();
      fill(old);
      transfer.transferDelta();
      transfer.release();
    }
    for (Future<NodeProcess> node : started) {
      nodes.run(node.get());
    }
    assertMerged(next, nodes);
  }

  @ParameterizedTest
  @CsvSource({"1, 3", "3, 2", "3, 1"})
  void aRestoreGivesEveryPartitionTheMaximum(int before, int after) throws Exception {
    Running old = run(plan(PAGES, before), "old");
    fill(old);
    Running next = restore(old, plan(PAGES, after));
    assertMerged(next.plan(), next.nodes());
  }

  @Test
  void aChangedProgramSeesOnlyTheMaximum() throws Exception {
    Running old = run(plan(PAGES, 3), "old");
    fill(old);
    Running next =
        restore(
            old,
            plan(PAGES.replace("forget", "table saw(h: int); saw(h) :- highest(1, h). forget"), 1));
    assertEquals(
        "[(20)]",
        rows(backup(next.plan(), next.nodes()), next.plan(), "saw").getFirst().toString());
  }

  @Test
  void aRestoreRefusesATableThatWouldKeepEveryPartitionsRow() throws Exception {
    CheckedProgram plain = LibraryPlans.program("pages", PAGES.replace(" keep max(p)", ""));
    assertEquals(
        Conversion.NONE,
        new RecordedProgram(PlanJson.write(plan(PAGES, 1))).conversionTo(plain, List.of()));
    RecordedProgram partitioned = new RecordedProgram(PlanJson.write(plan(PAGES, 3)));
    assertEquals(Conversion.NONE, partitioned.conversionTo(plan(PAGES, 1).program(), List.of()));
    String message =
        String.valueOf(
            assertThrows(IOException.class, () -> partitioned.conversionTo(plain, List.of()))
                .getMessage());
    assertTrue(message.startsWith("the declaration of unit.highest has changed"), message);
  }

  @Test
  void aQueryShowsTheMaximumOfEachLogicalNode() throws Exception {
    Running running = run(plan(PAGES, 3), "old");
    fill(running);
    running.put(1, 1, 3, 4, 5);
    BackupFile backup = backup(running.plan(), running.nodes());
    assertEquals(3, Set.copyOf(rows(backup, running.plan(), "highest")).size());
    QueryTable table = QueryTable.of(running.plan().program()).getLast();
    StoredTables tables = new StoredTables(running.plan().placement(), backup, 0);
    List<Row> rows = new ArrayList<>();
    tables.read(table, rows::add);
    assertEquals(
        "[(0, 0), (1, 20), (2, 30), (3, 31), (4, 32), (0, 0), (1, 5)]",
        rows.stream().sorted().map(row -> row.slice(1, 3)).toList().toString());
    HighestRows limited = new HighestRows(table, new Relation.Register(List.of(0), 1, true), 1000);
    assertThrows(QueryException.class, () -> tables.read(table, limited));
  }

  /** A surviving watermark would let its partition forget rows that the blank node must keep. */
  @Test
  void aLostDiskResetsTheWatermarksOfAllPartitions() throws Exception {
    Plan plan = plan(PAGES, 3);
    LoopbackNodes nodes = LoopbackNodes.trackingLosses(temporary);
    opened.add(nodes::close);
    Running running = start(plan, nodes);
    fill(running);
    running.put(1, 1, 3, 4, 5);
    nodes.replaceDisks(plan.placement(), first(plan).subList(0, 1));
    for (PhysicalNode sibling : first(plan).subList(1, 3)) {
      var _ = nodes.node(sibling.name()).failed().get(TestRouter.SECONDS_MAX, TimeUnit.SECONDS);
      nodes.restart(plan.placement(), sibling, 2);
    }
    BackupFile repaired = backup(plan, nodes);
    rows(repaired, plan, "highest").forEach(own -> assertEquals("[(0, 0)]", own.toString()));
    assertEquals("[(1, 3), (1, 4), (1, 5)]", pages(repaired, plan));
  }

  /** Leaves one partition with watermarks that wrap around, and would then release every page. */
  private static void fill(Running running) throws Exception {
    running.put(0, 1, LongStream.rangeClosed(10, 20).toArray());
    for (int s = 2; s <= 4; s++) {
      running.put(0, s, 28 + s, Long.MIN_VALUE, Long.MIN_VALUE + 1);
    }
  }

  private void assertMerged(Plan plan, LoopbackNodes nodes) throws Exception {
    // The first step merges the rows, and these nodes are ready before it.
    for (PhysicalNode node : first(plan)) {
      nodes.awaitRows(node, "highest", 5);
    }
    BackupFile backup = backup(plan, nodes);
    for (Set<Row> own : rows(backup, plan, "highest")) {
      assertEquals("[(0, 0), (1, 20), (2, 30), (3, 31), (4, 32)]", own.toString());
    }
    assertEquals("[(1, 18), (1, 19), (1, 20), (2, 30), (3, 31), (4, 32)]", pages(backup, plan));
  }

  private static String pages(BackupFile backup, Plan plan) throws IOException {
    return rows(backup, plan, "page").stream().flatMap(Set::stream).sorted().toList().toString();
  }

  /** The rows in each partition of the first logical node. */
  private static List<Set<Row>> rows(BackupFile backup, Plan plan, String table)
      throws IOException {
    List<Set<Row>> rows = new ArrayList<>();
    for (PhysicalNode node : first(plan)) {
      rows.add(Objects.requireNonNullElse(backup.log(node.name()).rows().get(table), Set.of()));
    }
    return rows;
  }

  private static List<PhysicalNode> first(Plan plan) {
    return plan.placement().nodes().stream().filter(node -> node.instance() == 0).toList();
  }

  private Running restore(Running old, Plan next) throws Exception {
    new OfflineRestore(backup(old.plan(), old.nodes()), next.placement(), "plan", Conversion.NONE)
        .write(temporary.resolve("new"));
    return run(next, "new");
  }

  private BackupFile backup(Plan plan, LoopbackNodes nodes) throws Exception {
    Path file = temporary.resolve("backup-" + opened.size());
    var _ =
        new BackupWriter("pages", plan, sources(plan, nodes))
            .take(BackupWriter.Coverage.AVAILABLE_NODES, Backup.to(file));
    BackupFile backup = BackupFile.open(file);
    opened.add(backup);
    return backup;
  }

  private SortedMap<String, Endpoint> sources(Plan plan, LoopbackNodes nodes) throws Exception {
    SortedMap<String, Endpoint> endpoints = new TreeMap<>();
    for (PhysicalNode node : plan.placement().nodes()) {
      nodes.awaitReady(node);
      SnapshotServer server = SnapshotServer.start(0, nodes.node(node.name()).pausable());
      opened.add(server);
      endpoints.put(node.name(), BackupSources.loopback(server.port().orElseThrow()));
    }
    return endpoints;
  }

  private LoopbackNodes nodes(String directory) {
    LoopbackNodes nodes = new LoopbackNodes(temporary.resolve(directory));
    opened.add(nodes::close);
    return nodes;
  }

  private Running run(Plan plan, String directory) throws Exception {
    return start(plan, nodes(directory));
  }

  private static Running start(Plan plan, LoopbackNodes nodes) throws Exception {
    TestRouter router = nodes.run(plan.placement());
    for (PhysicalNode node : plan.placement().nodes()) {
      nodes.awaitReady(node);
    }
    return new Running(plan, nodes, router);
  }

  /** A plan with one partition is unoptimized, and so has no guard. */
  private static Plan plan(String text, int partitions) {
    CheckedProgram program = LibraryPlans.program("pages", text);
    Step step = Step.partitioning("watermark-partitioning", "unit", new TreeMap<>(), partitions);
    List<Step> steps = partitions == 1 ? List.of() : List.of(step);
    return ((PlanResult.Planned)
            Planner.follow(program, Workload.equalShares(program), Goals.NONE, steps))
        .plan();
  }
}
