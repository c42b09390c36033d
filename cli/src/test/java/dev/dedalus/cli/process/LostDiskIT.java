package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.admin.health.Readiness;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.admin.health.StorageStatus.Cause;
import dev.dedalus.admin.health.StorageStatus.State;
import dev.dedalus.cli.Outcome;
import dev.dedalus.storage.PeerPositionsFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of {@code dedalus run} find their directories empty, truncated or rolled back. */
@Timeout(600)
class LostDiskIT {
  private static final String SHELF =
      """
      program shelf;
      request put(id: int, key: string) -> stored;
      request get(id: int, key: string) -> found, absent;
      reply stored(id: int);
      reply found(id: int);
      reply absent(id: int);
      component store {
        table item(key: string);
        item(k)      :- put(_, _, k).
        stored@c(id) :~ put(c, id, _).
        found@c(id)  :~ get(c, id, k), item(k).
        absent@c(id) :~ get(c, id, k), !item(k).
      }
      """;

  /** A replica copies the rows of the other one only while it recovers. */
  private static final String MIRROR =
      """
      program mirror;
      request put(id: int, key: string) to all store -> stored;
      reply stored(id: int);
      channel want(asker: node);
      channel row(key: string);
      component store[2] survives 1 ready whole {
        recovers from peers as recovering;
        timer retry every 100ms;
        table item(key: string);
        table copied();
        item(k)      :- put(_, _, k).
        stored@c(id) :~ put(c, id, _).
        want@p(me)   :~ retry(), recovering(), !copied(), store(p), self(me), p != me.
        row@p(k)     :~ want(p), item(k).
        item(k)      :- row(k).
        copied()     :- row(_).
        whole()      :- self(_), !recovering().
        whole()      :- copied().
      }
      """;

  private static final String NODE = "store-0-0";
  private static final int KEYS = 8;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void nodeWithoutItsDirectoryWaitsForADecision() throws Exception {
    try (Running running = start(data(), program(SHELF))) {
      assertEquals("stored", ask(running, "put", "tea"));
      assertEquals(1, log("accept-loss", directory(NODE)).status());
      CliProcess.signal("STOP", running.member(NODE).path("process").asLong());
      Files.move(directory(NODE), work.resolve("gone"));
      Outcome verified = log("verify", data());
      assertEquals(1, verified.status());
      assertTrue(verified.errors().contains(NODE + " is missing"), verified.errors());
      running.kill(NODE);

      assertEquals(Cause.EMPTY, await(running, NODE, State.LOST).loss().orElseThrow().cause());
      running.command().awaitError("log accept-loss " + directory(NODE));
      assertTrue(Readiness.ask(health(running, NODE)).waitsFor().orElse("").contains("decision"));
      assertEquals(1, running.metric(NODE, "dedalus_storage_lost"));
      String status = InProcess.run(temporary, "status", "shelf").out();
      assertTrue(status.contains("lost its durable state"), status);
      assertEquals(1, log("verify", data()).status());

      assertEquals(0, log("accept-loss", directory(NODE)).status());
      await(running, NODE, State.INTACT);
      assertEquals("absent", getAfterRestart(running, "tea"));
      assertEquals(0, log("verify", data()).status());
    }
  }

  @Test
  @Tag("slow-storage")
  void truncatedSegmentStopsARunAndAMigrationUntilTheLossIsAccepted() throws Exception {
    String program = program(SHELF);
    try (Running running = start(data(), program)) {
      assertEquals("stored", ask(running, "put", "tea"));
    }
    try (RandomAccessFile segment =
        new RandomAccessFile(directory(NODE).resolve("log-000000000001").toFile(), "rw")) {
      segment.setLength(1030);
    }
    Outcome verified = log("verify", data());
    assertEquals(1, verified.status());
    assertTrue(verified.errors().contains("is truncated"), verified.errors());
    CliProcess refused = CliProcess.run(temporary, "run", "--data", data().toString(), program);
    assertEquals(3, refused.status(), refused.toString());
    assertTrue(refused.errors().contains("(truncated)"), refused.errors());
    Outcome migrated = InProcess.run(temporary, "run", "--data", data().toString(), split(SHELF));
    assertTrue(migrated.errors().contains("cannot migrate"), migrated.toString());
    assertEquals(0, log("accept-loss", directory(NODE)).status());
    try (Running running = start(data(), program)) {
      assertEquals("absent", ask(running, "get", "tea"));
    }
  }

  @Test
  @Tag("slow-storage")
  void rolledBackPartitionMakesAllPartitionsStartBlank() throws Exception {
    String recovers = SHELF.replace("table item", "recovers from peers; table item");
    try (Running running = start(data(), split(recovers))) {
      long process = running.member(NODE).path("process").asLong();
      CliProcess.signal("STOP", process);
      copy(directory(NODE), work.resolve("older"));
      CliProcess.signal("CONT", process);
      for (int key = 0; key < KEYS; key++) {
        assertEquals("stored", ask(running, "put", "k" + key));
      }
      CliProcess.signal("STOP", process);
      Files.move(directory(NODE), work.resolve("newer"));
      Files.move(work.resolve("older"), directory(NODE));
      running.kill(NODE);
      for (String node : List.of(NODE, "store-0-1")) {
        running.command().awaitError(node + ": the node has lost its durable state (rolled-back)");
        await(running, node, State.LOST);
      }
      assertEquals(0, log("accept-loss", data()).status());
      for (String node : List.of(NODE, "store-0-1")) {
        await(running, node, State.INTACT);
      }
      for (int key = 0; key < KEYS; key++) {
        assertEquals("absent", getAfterRestart(running, "k" + key));
      }
    }
  }

  @Test
  @Tag("slow-storage")
  void stoppedPeerRemembersAndTheRolledBackNodeRecovers() throws Exception {
    String program = program(MIRROR);
    Path older = work.resolve("older");
    start(data(), program).close();
    copy(data(), older);
    try (Running running = start(data(), program)) {
      assertEquals("stored", ask(running, "put", "tea"));
      running.command().await(() -> !log("verify", data()).out().contains("item 0"), "both rows");
      // Closing kills the processes, and a killed peer forgets the reports that it has not stored.
      byte[] before = storedPositions(older);
      running
          .command()
          .await(() -> !Arrays.equals(before, storedPositions(data())), "the peer's memory");
    }
    Files.move(directory(NODE), work.resolve("newer"));
    copy(older.resolve("nodes").resolve(NODE), directory(NODE));
    try (Running running = start(data(), program)) {
      running.command().awaitError(NODE + ": the node has lost its durable state (rolled-back)");
      await(running, NODE, State.INTACT);
      String verified = log("verify", data()).out();
      assertTrue(verified.contains(NODE + ": intact, copied 1, item 1"), verified);
    }
    try (Running running = start(older, program)) {
      assertEquals("stored", ask(running, "put", "jam"));
      assertFalse(running.command().errors().contains("lost"), running.command().errors());
    }
  }

  @Test
  @Tag("slow-storage")
  void storeWithoutAnyDiskStartsOnlyAfterTheLossesAreAccepted() throws Exception {
    String store = "crds/samples/store.yaml";
    try (Running running = start(data(), store)) {
      assertEquals(
          0, running.call("store", "put", "bucket=b", "key=k", "value=v", "ttl=0").status());
      assertEquals(1, log("accept-loss", data()).status());
    }
    Files.move(data().resolve("nodes"), work.resolve("gone"));
    Files.move(data().resolve("nodes.records"), work.resolve("gone.records"));

    CliProcess refused = CliProcess.run(temporary, "run", "--data", data().toString(), store);

    assertEquals(3, refused.status(), refused.toString());
    assertTrue(refused.errors().contains("no peer has the data"), refused.errors());
    assertTrue(refused.errors().contains("log accept-loss " + data() + "\n"), refused.errors());
    assertEquals(3, log("accept-loss", data()).out().lines().count());
    try (Running running = start(data(), store)) {
      Outcome read = running.call("store", "get", "bucket=b", "key=k");
      assertTrue(read.out().contains("absent"), read.toString());
    }
  }

  private Running start(Path data, String source) throws IOException {
    return Running.start(temporary, "--data", data.toString(), source);
  }

  private Path data() {
    return work.resolve("data");
  }

  private Path directory(String node) {
    return data().resolve("nodes").resolve(node);
  }

  private String program(String text) throws IOException {
    return Files.writeString(work.resolve("program.ded"), text).toString();
  }

  /** Writes a manifest whose plan has two partitions of the store. */
  private String split(String program) throws IOException {
    String manifest =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: shelf}
        spec:
          program: {inline: %s}
          workload: {transport: Binary, requests: [{name: put, share: 0.5}, {name: get, share: 0.5}]}
          goals: {maxPods: 5}
        """
            .formatted(JsonNodeFactory.instance.textNode(program));
    return Files.writeString(work.resolve("shelf.yaml"), manifest).toString();
  }

  private Outcome log(String action, Path path) {
    return InProcess.run(temporary, "log", action, path.toString());
  }

  /**
   * Reads a key, and retries after a timeout. A router that has not reconnected yet queues the
   * request for the node's previous incarnation, and drops it when it learns of the new one.
   */
  private static String getAfterRestart(Running running, String key) throws Exception {
    String reply = ask(running, "get", key);
    for (int retry = 0; retry < 2 && reply.contains("urn:dedalus:problem:time-out"); retry++) {
      reply = ask(running, "get", key);
    }
    return reply;
  }

  private static String ask(Running running, String request, String key) throws Exception {
    String body =
        running
            .post("/v1/requests/" + request, "application/json", "{\"key\":\"" + key + "\"}")
            .body();
    return body.replaceFirst("(?s).*\"reply\":\"(\\w+)\".*", "$1");
  }

  private static InetSocketAddress health(Running running, String node) {
    return new InetSocketAddress(
        InetAddress.getLoopbackAddress(), running.member(node).path("healthPort").asInt());
  }

  private static StorageStatus await(Running running, String node, State state) {
    InetSocketAddress health = health(running, node);
    running
        .command()
        .await(
            () -> StorageStatus.ask(health, 10_000).filter(now -> now.state() == state).isPresent(),
            node + " " + state);
    return StorageStatus.ask(health, 10_000).orElseThrow();
  }

  /** Returns the file in which the other replica stores the position of {@link #NODE}. */
  private static byte[] storedPositions(Path data) {
    Path file = data.resolve("nodes").resolve("store-1-0").resolve(PeerPositionsFile.NAME);
    try {
      return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }
}
