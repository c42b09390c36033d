package dev.dedalus.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.transfer.ConsistentSnapshot;
import dev.dedalus.admin.transfer.ReplicaPositions;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.admin.transfer.ShardHost;
import dev.dedalus.admin.transfer.SnapshotSource;
import dev.dedalus.placement.Shard;
import dev.dedalus.replicas.ReplicaComparison;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.value.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The guard of a change of rules, and the comparison of replicas, on WALs with chosen rows. */
@Timeout(120)
class ReplicaChecksIT {
  private static final Value OWN = key(1);
  private static final Value FOREIGN = key(0);

  private final StoredReplicas replicas = new StoredReplicas();
  @TempDir private Path scratch = Path.of("");

  ReplicaChecksIT() throws IOException {}

  @AfterEach
  void close() {
    replicas.close();
  }

  private static Value key(int shard) {
    return IntStream.range(0, 100)
        .<Value>mapToObj(Value::of)
        .filter(new Shard(shard, 2)::owns)
        .findFirst()
        .orElseThrow();
  }

  /** Passes on changed snapshots, in pieces that never end at the boundary of a block. */
  private record Edited(SnapshotSource copies, UnaryOperator<byte[]> edit)
      implements SnapshotSource {
    @Override
    public SortedMap<String, ShardHost> nodes() {
      return copies.nodes();
    }

    @Override
    public long size(String node) throws IOException {
      return copies.size(node);
    }

    @Override
    public void write(String node, OutputStream to) throws IOException {
      ByteArrayOutputStream file = new ByteArrayOutputStream(Math.toIntExact(size(node)));
      copies.write(node, file);
      byte[] bytes = edit.apply(file.toByteArray());
      for (int from = 0; from < bytes.length; from += 777) {
        to.write(bytes, from, Math.min(777, bytes.length - from));
      }
    }
  }

  private String obstacle(UnaryOperator<byte[]> edit) throws IOException {
    try (ConsistentSnapshot copies =
        ConsistentSnapshot.copy(Backup.hosts(replicas.placement), replicas.endpoints)) {
      return ReplicaPositions.obstacleIn(
              new Edited(copies, edit), ReplicatedLog.of(replicas.placement.program()))
          .orElse("none");
    }
  }

  private String obstacle() throws IOException {
    return obstacle(UnaryOperator.identity());
  }

  @Test
  void rulesChangeOnlyAtEqualPositions() throws IOException {
    replicas.move(1, 6);
    assertEquals(
        "shard 1 of replica[0] is at log position 5, and another replica has reached 6",
        obstacle());
    replicas.move(0, 6);
    assertEquals("none", obstacle());
  }

  @Test
  void aReplicaInATransferHasNoPosition() throws IOException {
    replicas.insert(1, "data", OWN, Value.of("x".repeat(3_000_000)));
    replicas.insert(1, "loading");
    assertEquals("shard 1 of replica[1] is receiving a state transfer", obstacle());
  }

  @Test
  void theFirstEntryMustBeGoneOnceItIsApplied() throws IOException {
    replicas.insert(0, "log", Value.of(2), Value.of("second"));
    assertEquals("none", obstacle());
    replicas.insert(0, "log", Value.of(1), Value.of("first"));
    assertTrue(obstacle().startsWith("shard 1 of replica[0] still has the beginning of the log"));
    replicas.move(0, 1);
    replicas.move(1, 1);
    assertEquals("none", obstacle());
  }

  @Test
  void aDamagedSnapshotIsAnError() {
    UnaryOperator<byte[]> truncated = bytes -> Arrays.copyOf(bytes, bytes.length - 512);
    UnaryOperator<byte[]> flipped =
        bytes -> {
          bytes[40] ^= 1;
          return bytes;
        };
    for (UnaryOperator<byte[]> damage : List.of(truncated, flipped)) {
      assertEquals(
          "the snapshot of replica-0-0 is corrupt",
          assertThrows(IOException.class, () -> obstacle(damage)).getMessage());
    }
  }

  /** Runs a comparison that does not wait. The replicas make some changes after its first cut. */
  private ReplicaComparison.Result compare(Runnable... changes) throws IOException {
    Iterator<Runnable> left = List.of(changes).iterator();
    Scheduler scheduler =
        new Scheduler() {
          @Override
          public long nanos() {
            return 0;
          }

          @Override
          public void sleep(long nanos) {
            left.forEachRemaining(Runnable::run);
          }

          @Override
          public <T> List<Future<T>> invokeAll(List<Callable<T>> tasks)
              throws InterruptedException {
            return SYSTEM.invokeAll(tasks);
          }
        };
    return new ReplicaComparison(replicas.placement, replicas.endpoints, scheduler).run(scratch);
  }

  @Test
  void aDifferenceNamesItsShardAndRelation() throws IOException {
    replicas.insert(0, "data", OWN, Value.of("60"));
    replicas.insert(1, "data", OWN, Value.of("110"));
    assertEquals(
        List.of("1 replica.data 5"),
        compare().differences().stream()
            .map(pair -> pair.shard() + " " + pair.relation() + " " + pair.position())
            .toList());
  }

  @Test
  void foreignRowsTombstonesAndAnswersAreNoDifference() throws IOException {
    replicas.insert(0, "data", FOREIGN, Value.of("left behind"));
    replicas.insert(0, "data", OWN, Value.of(""));
    replicas.insert(0, "answers", Value.of(1));
    ReplicaComparison.Result result = compare();
    assertEquals(List.of(), result.differences());
    assertEquals(2, result.pairs().getLast().first().ignored());
  }

  /** By the time that replica 1 reaches position 6, replica 0 has moved on. */
  @Test
  void replicasAreComparedAtEqualPositionsOfDifferentCuts() throws IOException {
    replicas.move(0, 6);
    replicas.insert(0, "data", OWN, Value.of("at 6"));
    replicas.insert(1, "data", OWN, Value.of("at 5"));
    ReplicaComparison.Result result =
        compare(() -> {
          replicas.insert(0, "at", Value.of(7));
          replicas.delete(0, "data", OWN, Value.of("at 6"));
          replicas.move(1, 6);
          replicas.delete(1, "data", OWN, Value.of("at 5"));
          replicas.insert(1, "data", OWN, Value.of("at 6"));
        });
    assertEquals(List.of(), result.gaps());
    assertEquals(List.of(), result.differences());
    assertEquals(6, result.pairs().getLast().position());
    assertEquals(1, result.pairs().getLast().second().rows());
  }

  @Test
  void aReplicaThatStaysBehindIsNotCompared() throws IOException {
    replicas.move(0, 6);
    assertEquals(
        List.of("replica[0] and replica[1] were never at the same position in shard 1"),
        compare().gaps());
    try (Stream<Path> files = Files.list(scratch)) {
      assertEquals(4L * ReplicaComparison.CUTS_MAX, files.count());
    }
  }

  @Test
  void aReplicaThatIsDownIsNotCompared() throws IOException {
    replicas.endpoints.put(
        "replica-1-1",
        _ -> {
          throw new ConnectException("Connection refused");
        });
    assertEquals(
        new ReplicaComparison.Result(
            List.of(), List.of("replica-1-1 cannot be reached: Connection refused")),
        compare());
  }
}
