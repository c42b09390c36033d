package dev.dedalus.survivor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.SnapshotBuilder;
import dev.dedalus.transfer.StoredState;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.wal.SnapshotFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The choice of survivors and the refusals, on snapshots whose Raft tables the test writes. */
@Tag("tier-2")
class SurvivorBackupTest {
  private static final String PROGRAM =
      """
      program mail;
      request send(box: int) sharded by box -> done;
      reply done();
      channel note(box: int) sharded by box;
      service server survives 2 {
        table boxes(box: int) key (box) sharded by box;
        note{box: b + 1} :~ send{box: b}.
        done{} :~ send{}.
        boxes{box} :+ note{box}.
      }
      """;
  private static final Plan PLAN = twoShardsInTwoPartitions();
  private static final Instant NOW = Instant.ofEpochMilli(5_000);
  private static final long FOUNDED = 100;
  private static final long SOURCE_IN_SHARD_0 = FOUNDED * 64 + 31;
  private static final long NUMBERS = 4_194_304;

  @TempDir private Path scratch = Path.of("");
  private final SortedMap<String, Server> servers = new TreeMap<>();

  @Test
  void eachShardTakesItsMostUpToDateLog() throws IOException {
    server(0, 0, 1).entries(1, 1, 1, 1).with("boxes", 10, 1, 0);
    server(1, 0, 1).entries(1, 2).with("boxes", 11, 1, 0);
    server(0, 1, 1).entries(1, 1);
    server(3, 1, 2).entries(1, 1).with("boxes", 13, 1, 0);
    server(4, 1, 1).entries(1);

    SurvivorBackup backup = backup();

    assertEquals(
        List.of(false, true), backup.shards().stream().map(ShardReport::hasQuorum).toList());
    assertEquals(List.of(1L, 0L), backup.shards().stream().map(ShardReport::unapplied).toList());
    assertEquals(List.of(1L, 2L), backup.shards().stream().map(ShardReport::certainIndex).toList());
    assertEquals(List.of(row(11, 1, 0)), written(backup, "server-2-0", "boxes"));
    assertEquals(List.of(row(13, 1, 0)), written(backup, "server-0-1", "boxes"));
  }

  @Test
  void aLaterTermDoesNotReplaceAnAppliedEntry() throws IOException {
    server(0, 0, 2).entries(1, 2);
    server(1, 0, 1).entries(1, 3, 3);
    server(0, 1, 1).entries(1);
    assertEquals(0, backup().shards().getFirst().server().ordinal());
  }

  @Test
  void incompleteServersAreNoSurvivors() {
    server(0, 0, 1).entries(1);
    server(0, 1, 1).entries(1).with("raft::installing");
    server(1, 1, 0);
    server(2, 1, 0).entries(1).with("raft::floor", tuple(1, 5));
    requireRefusal(
        "shard 1 has no survivor: server[0] has only a part of a snapshot; server[1] has an empty log;"
            + " server[2] has not caught up since it lost its disk; server[3] is lost or unavailable");
  }

  @Test
  void anEntryAfterTheLogRaisesRevisionsAboveTheClockAndTheSurvivor() throws IOException {
    server(0, 0, 1).entries(1, 1);
    server(0, 1, 1).entries(1, 1).with("raft::revision_lead", 9_000_000);

    SurvivorBackup backup = backup();

    assertEquals(
        List.of(5_001_000L, 9_002_000L),
        backup.shards().stream().map(one -> one.revisionFloor().orElseThrow()).toList());
    assertEquals(List.of(row(3, 1, 256)), written(backup, "server-4-1", "raft::tail"));
    assertEquals(List.of(row(9_000_000)), written(backup, "server-4-1", "raft::revision_lead"));
  }

  @Test
  void aMessageFromAnUnappliedEntryNeedsAQuorumOfTheSender() throws IOException {
    server(0, 0, 1).entries(1, 1);
    server(0, 1, 1).entries(1).with("raft::high_water", SOURCE_IN_SHARD_0, 2 * NUMBERS);
    requireRefusal("shard 1 has a message from log entry 2 of shard 0");

    server(1, 0, 1).entries(1);
    server(2, 0, 1).entries(1);
    assertEquals(2, backup().shards().size());
  }

  @ParameterizedTest
  @CsvSource({"5", "6"})
  void anUnappliedDeliveryCountsAsReceived(int revision) {
    Value task =
        revision == 5
            ? tuple(0, SOURCE_IN_SHARD_0, 0, Value.bytes(""))
            : tuple(0, SOURCE_IN_SHARD_0, 7, Value.bytes(""), 1_024, Value.of(true));
    server(0, 0, 1).entries(1);
    server(0, 1, 1).entries(1).entry(1, 2 * NUMBERS, -3, task);
    requireRefusal("shard 1 has a message from log entry 2 of shard 0");
  }

  @Test
  void theMarksOfAnEarlierGroupDoNotCount() throws IOException {
    server(0, 0, 1).entries(1);
    server(0, 1, 1).entries(1).with("raft::high_water", SOURCE_IN_SHARD_0 - 64, 9 * NUMBERS);
    assertEquals(2, backup().shards().size());
  }

  /**
   * With one shard, the acknowledgement precedes the split, and the sender's slot may have moved.
   */
  @ParameterizedTest
  @CsvSource({"2, 1, 31", "1, 0, 32"})
  void anAcknowledgedMessageMustHaveBeenExecuted(int shards, int target, int slot)
      throws IOException {
    Value cursors = tuple(shards, new Value.SetValue(List.of(tuple(target, NUMBERS))));
    server(0, 0, 2).entries(1).entry(1, 0, -7, cursors);
    Server receiver = server(0, 1, 1).entries(1);
    requireRefusal("a message that the survivor of shard 1 has not executed");

    receiver.with("raft::high_water", FOUNDED * 64 + slot, NUMBERS);
    assertEquals(2, backup().shards().size());
  }

  private void requireRefusal(String cause) {
    String message = String.valueOf(assertThrows(IOException.class, this::backup).getMessage());
    assertTrue(message.contains(cause), message);
  }

  private Server server(int instance, int shard, int applied) {
    Server server = new Server(new PhysicalNode("server", "server", instance, shard));
    servers.put(server.node.name(), server);
    return server
        .with("raft::last_applied", applied)
        .with("raft::floor", tuple(0, 0))
        .with("raft::founded", FOUNDED);
  }

  private SurvivorBackup backup() throws IOException {
    StoredState copies =
        new StoredState() {
          @Override
          public SortedMap<String, ShardHost> nodes() {
            SortedMap<String, ShardHost> hosts = Backup.hosts(PLAN.placement());
            hosts.keySet().retainAll(servers.keySet());
            return hosts;
          }

          @Override
          public void read(String node, Reader reader) throws IOException {
            try (SnapshotFile rows =
                SnapshotFile.open(Objects.requireNonNull(servers.get(node)).write())) {
              reader.read(rows);
            }
          }
        };
    return new SurvivorBackup(RaftService.of(PLAN), copies, NOW, 1_000);
  }

  private List<Row> written(SurvivorBackup backup, String node, String table) throws IOException {
    Path file = Files.createTempFile(scratch, node, "");
    try (OutputStream out = Files.newOutputStream(file)) {
      backup.write(node, out, Files.createTempDirectory(scratch, node));
    }
    List<Row> found = new ArrayList<>();
    try (SnapshotFile rows = SnapshotFile.open(file)) {
      while (rows.next()) {
        if (rows.relation().name().equals(table)) {
          found.add(rows.row());
        }
      }
    }
    return found;
  }

  /** One shard of one server, with a log and at most one row of each other table. */
  private final class Server {
    private final PhysicalNode node;
    private final Map<String, Row> tables = new TreeMap<>();
    private final List<Row> log = new ArrayList<>();

    Server(PhysicalNode node) {
      this.node = node;
    }

    Server with(String table, Object... columns) {
      tables.put(table, row(columns));
      return this;
    }

    Server entries(int... terms) {
      for (int term : terms) {
        entry(term, 0, 0, Value.of(0));
      }
      return this;
    }

    void entry(int term, long id, int kind, Value fields) {
      Value operation = tuple(0, 0, Value.BytesValue.wrap(CanonicalBytes.of(fields)));
      log.add(row(log.size() + 1, term, 0, tuple(Value.ClientValue.NOBODY, id, kind, operation)));
      with("raft::tail", log.size(), term, 0);
    }

    Path write() throws IOException {
      Path file = Files.createTempFile(scratch, node.name(), "");
      WalSchema schema = WalSchema.of(PLAN.placement(), node, "");
      try (SnapshotBuilder snapshot =
              new SnapshotBuilder(schema, Files.createTempDirectory(scratch, node.name()));
          OutputStream out = Files.newOutputStream(file)) {
        for (Row entry : log) {
          snapshot.add(node.partition(), "raft::log", entry);
        }
        for (Map.Entry<String, Row> table : tables.entrySet()) {
          snapshot.add(node.partition(), table.getKey(), table.getValue());
        }
        snapshot.write(1, out);
      }
      return file;
    }
  }

  private static Row row(Object... columns) {
    return Row.of(
        Arrays.stream(columns)
            .map(one -> one instanceof Number number ? Value.of(number.longValue()) : (Value) one)
            .toList());
  }

  private static Value tuple(Object... elements) {
    return new Value.TupleValue(row(elements).values());
  }

  private static Plan twoShardsInTwoPartitions() {
    var checked =
        Checker.check(
            Parser.parse("mail.ded", PROGRAM).program().orElseThrow(),
            Map.of(),
            new LibraryFiles());
    CheckedProgram program =
        checked.program().orElseThrow(() -> new AssertionError(checked.diagnostics())).logged();
    List<Step> steps = List.of(Step.sharding(2), Step.shardPartitioning("server", 2));
    return ((PlanResult.Planned)
            Planner.follow(program, Workload.equalShares(program), Goals.NONE, steps))
        .plan();
  }
}
