package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.admin.health.Readiness;
import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.cli.Outcome;
import dev.dedalus.cli.running.TemporaryDirectory;
import dev.dedalus.encoding.Json;
import dev.dedalus.engine.io.LoggedRelation;
import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.plan.Plan;
import dev.dedalus.survivor.SurvivorBackup;
import dev.dedalus.transfer.Backup;
import dev.dedalus.value.Row;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.Disk;
import dev.dedalus.wal.WalSettings;
import dev.dedalus.wal.WalSummary;
import dev.dedalus.wal.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The procedure of docs/operate/backups.md#recover-from-a-lost-quorum, with real processes. */
@Timeout(600)
class LostQuorumIT {
  private static final String STORE = "crds/samples/store.yaml";
  private static final int KEYS = 40;
  private static final long HOUR_OF_REVISIONS = 3_600_000_000L;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  @Tag("slow-storage")
  void aRunningSurvivorRestoresWithEveryKeyAndHigherRevisions() throws Exception {
    List<Long> versions = new ArrayList<>();
    try (Running old = Running.start(temporary, "--base", "--data", data().toString(), STORE)) {
      for (int key = 0; key < KEYS; key++) {
        versions.add(putIf(old, key, 0));
      }
      Servers servers = new Servers(old, data());
      var _ = servers.requireAgreement();
      servers.wipe(List.of("server-0-0", "server-1-0"));
      // After a restart, the survivor cannot become ready.
      old.kill("server-2-0");
      for (String server : servers.names()) {
        old.command().awaitError(server + " was killed");
      }
      require(
          3,
          "could lose acknowledged writes",
          InProcess.run(temporary, "backup", "store", "-o", file()));

      old.command().await(() -> backup("store").status() == 0, "the survivor to open its WAL");
      assertFalse(Readiness.ask(servers.health("server-2-0")).ready());
      require(1, "is in use", backup(data().toString()));
      require(
          0,
          "may be lost, even if it was acknowledged",
          backup("store", "--bump-revision=" + HOUR_OF_REVISIONS));
      require(1, "it is still running", refusedRestore(STORE));
    }
    try (Running restored = restore("--base", STORE)) {
      for (int key = 0; key < KEYS; key++) {
        assertEquals(versions.get(key), version(restored, key));
      }
      assertTrue(putIf(restored, 0, versions.getFirst()) > versions.getLast() + HOUR_OF_REVISIONS);
      var _ = new Servers(restored, work.resolve("restored")).requireAgreement();
    }
  }

  /**
   * Each write depends on the revision of the previous one, so a changed revision would lose it.
   */
  @Test
  @Tag("slow-storage")
  void unappliedEntriesGetTheirAcknowledgedRevisions() throws Exception {
    long version = 0;
    try (Running old = Running.start(temporary, "--base", "--data", data().toString(), STORE)) {
      old.signal("STOP", List.of("server-2-0"));
      for (int write = 0; write < 5; write++) {
        version = putIf(old, 0, version);
      }
      List<ProcessHandle> processes = old.command().children();
      old.command().close();
      processes.forEach(process -> process.onExit().join());
    }
    appendLogOfServer0ToServer2();
    lose("server-0-0", "server-1-0");

    Outcome taken = backup(data().toString(), "--output=json");
    require(0, "requests that timed out or failed may take effect", taken);
    JsonNode source = Json.MAPPER.readTree(taken.out()).at("/sources/0");
    assertTrue(source.path("unapplied").asInt() >= 5, source::toString);
    Path changed =
        Files.writeString(
            work.resolve("changed.yaml"),
            Files.readString(CliProcess.ROOT.resolve(STORE)).replace("f: 1", "f: 0"));
    require(1, "restore it with the same program", refusedRestore(changed.toString()));
    try (Disk _ = DirectoryDisk.take(wal("server-2-0"));
        CliProcess beside =
            CliProcess.run(
                temporary,
                "run",
                "--for=1s",
                "--data",
                work + "/beside",
                "--restore",
                file(),
                STORE)) {
      assertTrue(beside.errors().contains("it is running on"), beside::toString);
    }

    try (Running restored = restore("--base", STORE)) {
      assertEquals(version, version(restored, 0));
      assertTrue(putIf(restored, 0, version) > source.required("revisionFloor").asLong());
    }
  }

  /** Leaves the state of a follower that has received entries, but no news of their commit. */
  private void appendLogOfServer0ToServer2() throws IOException {
    Plan plan = PlanFile.read(data().resolve("plan.json"));
    WalSchema schema = WalSchema.of(plan.placement(), Backup.nodes(plan).get(2), plan.nodesHash());
    ChangeBuffer changes = new ChangeBuffer();
    for (int number = 0; number < schema.relations().size(); number++) {
      LoggedRelation table = schema.relations().get(number);
      String name = table.relation().name();
      if (Set.of("raft::log", "raft::tail", "raft::term").contains(name)) {
        Set<Row> own = rows("server-2-0", name);
        for (Row row : rows("server-0-0", name)) {
          if (!own.contains(row)) {
            changes.add(number, true, table.rows().bytes(row));
            if (!name.equals("raft::log")) {
              changes.add(number, false, table.rows().bytes(own.iterator().next()));
            }
          }
        }
      }
    }
    WalSettings settings =
        new WalSettings(
            WalSettings.FILE_BYTES,
            full -> {
              throw full;
            },
            Runnable::run,
            _ -> {});
    try (WriteAheadLog log =
        new WriteAheadLog(DirectoryDisk.take(wal("server-2-0")), schema.owner(), settings)) {
      log.write(changes, log.lifeMillis());
    }
  }

  private Set<Row> rows(String node, String table) throws IOException {
    var tables = Objects.requireNonNull(WalSummary.read(wal(node), _ -> {}).shards().get(0));
    return Objects.requireNonNull(tables.get(table));
  }

  @Test
  @Tag("slow-storage")
  void shardsWhoseMarksAgreeFinishTheirMessages() throws Exception {
    ReleasedDataIT.unpack("5/relay", data());
    lose("line-0-0", "line-2-0");
    require(0, "the shards' marks agree", backup(data().toString()));
    try (Running restored = restore(data() + "/plan.json")) {
      restored
          .command()
          .await(
              () ->
                  restored
                      .call("relay", "sum_up", "--output", "json")
                      .out()
                      .contains("\"visits\":200}"),
              "the last hop");
    }
  }

  /** Server 2 has only half of the keys. */
  @Test
  @Tag("slow-storage")
  void theShardsOfLibraryRevision3RestoreFromTheBetterServer() throws Exception {
    ReleasedDataIT.unpack("3/raft-4", data());
    lose("server-0-0");
    require(0, "server[1] (the best of 2 survivors, a quorum)", backup(data().toString()));
    try (Running restored = restore(data() + "/plan.json")) {
      for (int key = 0; key < 100; key++) {
        assertEquals(
            "v" + key, send(restored, "get", Map.of("key", "k" + key)).path("value").asText());
      }
    }
  }

  @Test
  @Tag("slow-storage")
  void libraryRevision4SkipsRevisionsToo() throws Exception {
    ReleasedDataIT.unpack("4/store", data());
    lose("server-0-0", "server-1-0");
    long floor = System.currentTimeMillis() * 1_000 + HOUR_OF_REVISIONS;
    require(
        0,
        "new revisions exceed",
        backup(data().toString(), "--bump-revision=" + HOUR_OF_REVISIONS));
    try (Running restored = restore(data() + "/plan.json")) {
      assertTrue(putIf(restored, -1, 0) > floor);
    }
  }

  @Test
  void aCorruptWalIsNoSurvivor() throws IOException {
    ReleasedDataIT.unpack("3/raft-1", data());
    lose("server-2-0");
    for (String name : List.of("log-000000000001", "snapshot-000000000002")) {
      Files.write(wal("server-0-0").resolve(name), new byte[100]);
    }
    Outcome taken = backup(data().toString());
    require(0, "server-0-0 has an unreadable WAL", taken);
    require(0, "server[1] (the only survivor)", taken);
    require(
        0, "v99", InProcess.run(temporary, "query", file(), "data{value}", "--allow-incomplete"));

    lose("server-1-0");
    require(3, "shard 0 has no survivor", backup(data().toString()));
  }

  @Test
  void otherProgramsAndWrongArgumentsAreRefused() throws IOException {
    ReleasedDataIT.unpack("3/kv-1", data());
    require(1, "not a durable service on one Raft log", backup(data().toString()));
    require(1, "is not a data directory", backup(work.toString()));
    require(2, "cannot be combined", backup("store", "--all-nodes"));
    require(2, "must be from 0 to", backup("store", "--bump-revision=-1"));
    require(
        2,
        "must be from 0 to",
        backup("store", "--bump-revision=" + (SurvivorBackup.BUMP_MAX + 1)));
    require(
        2,
        "needs --from-survivor",
        InProcess.run(temporary, "backup", "store", "-o", file(), "--bump-revision=1"));
    assertFalse(Files.exists(Path.of(file())));
  }

  private Path data() {
    return work.resolve("data");
  }

  private Path wal(String node) {
    return data().resolve("nodes").resolve(node);
  }

  private String file() {
    return work.resolve("survivor.backup").toString();
  }

  private void lose(String... nodes) throws IOException {
    for (String node : nodes) {
      new TemporaryDirectory(wal(node)).close();
    }
  }

  private Outcome backup(String... arguments) {
    return InProcess.run(temporary, concat(arguments, "backup", "--from-survivor", "-o", file()));
  }

  private Running restore(String... arguments) throws IOException {
    return Running.start(
        temporary, concat(arguments, "--data", work + "/restored", "--restore", file()));
  }

  private Outcome refusedRestore(String manifest) {
    return InProcess.run(
        temporary,
        "run",
        "--base",
        "--for=1s",
        "--data",
        work + "/restored",
        "--restore",
        file(),
        manifest);
  }

  private static String[] concat(String[] last, String... first) {
    return Stream.concat(Stream.of(first), Stream.of(last)).toArray(String[]::new);
  }

  private static void require(int status, String text, Outcome outcome) {
    assertEquals(status, outcome.status(), outcome::toString);
    assertTrue((outcome.out() + outcome.errors()).contains(text), outcome::toString);
  }

  private static long putIf(Running running, int key, long version) throws Exception {
    JsonNode stored =
        send(
            running,
            "put_if",
            Map.of(
                "bucket", "b", "key", "k" + key, "version", version, "value", "v" + key, "ttl", 0));
    assertFalse(stored.has("key"), "a conflict: " + stored);
    return stored.required("version").asLong();
  }

  private static long version(Running running, int key) throws Exception {
    JsonNode found = send(running, "get", Map.of("bucket", "b", "key", "k" + key));
    assertEquals("v" + key, found.path("value").asText());
    return found.required("version").asLong();
  }

  private static JsonNode send(Running running, String request, Map<String, Object> fields)
      throws Exception {
    var reply =
        running.post(
            "/v1/requests/" + request + "?timeout=60s",
            "application/json",
            Json.MAPPER.writeValueAsString(fields));
    assertEquals(200, reply.statusCode(), reply::body);
    return Json.MAPPER.readTree(reply.body()).path("fields");
  }
}
