package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.backup.BackupWriter;
import dev.dedalus.admin.backup.LogCoverage;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Plan;
import dev.dedalus.transfer.Backup;
import dev.dedalus.transfer.PausableNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup omits a node only if the copies of the other nodes are known to suffice. */
@Timeout(300)
class BackupRefusalsIT {
  private static final String SHELF =
      """
      program shelf;
      request put(id: int, item: int) to all store;
      component store[5] survives 2 {
        recovers from peers;
        table items(item: int);
        items(i) :- put(_, _, i).
      }
      """;

  @TempDir private Path directory = Path.of("");
  private Optional<BackupSources> opened = Optional.empty();

  @AfterEach
  void close() {
    opened.ifPresent(BackupSources::close);
  }

  private static Plan plan(String text) {
    return LibraryPlans.written(LibraryPlans.program("shelf.ded", text));
  }

  private BackupSources serve(Plan plan, MemoryNetwork network) throws IOException {
    BackupSources sources = new BackupSources(plan);
    opened = Optional.of(sources);
    for (Map.Entry<String, MemoryWal> log : network.logs().entrySet()) {
      sources.serve(log.getKey(), log.getValue().withReadiness(Optional::empty));
    }
    return sources;
  }

  private BackupSources serve(String text) throws IOException {
    Plan plan = plan(text);
    return serve(plan, MemoryNetwork.logged(plan.placement(), 1));
  }

  private Path file() {
    return directory.resolve("shelf.backup");
  }

  private String refusal(BackupSources sources) throws IOException {
    IOException refused = assertThrows(IOException.class, () -> sources.take(file()));
    try (Stream<Path> files = Files.list(directory)) {
      assertEquals(List.of(), files.toList());
    }
    return String.valueOf(refused.getMessage());
  }

  @Test
  void survivesBoundsTheOmittedNodes() throws IOException {
    BackupSources sources = serve(SHELF).down("store-0-0").down("store-3-0");
    assertEquals(
        Set.of("store-0-0", "store-3-0"), sources.take(file()).contents().omitted().keySet());
    Files.delete(file());

    String refusal = refusal(sources.down("store-4-0"));
    assertTrue(refusal.contains("; store-4-0 cannot be reached: Connection refused. "), refusal);
    assertTrue(
        refusal.endsWith(
            "component store declares `survives 2`, and 3 of its 5 nodes are unavailable"),
        refusal);
  }

  @Test
  void aComponentMustRecoverFromPeers() throws IOException {
    assertEquals(
        "store-1-0 cannot be reached: Connection refused. A backup without this node could lose"
            + " acknowledged writes: component store does not declare `recovers from peers`",
        refusal(serve(SHELF.replace("recovers from peers;", "")).down("store-1-0")));
  }

  @Test
  void anUnreadyNodeIsCopiedButCountsAsAFailure() throws IOException {
    Plan plan = plan(SHELF);
    MemoryNetwork network = MemoryNetwork.logged(plan.placement(), 1);
    BackupSources sources = serve(plan, network).down("store-0-0");
    MemoryWal lagging = network.logs().lastEntry().getValue();
    sources.serve("store-4-0", lagging.withReadiness(() -> Optional.of("waits for `joined`")));
    assertEquals(Set.of("store-0-0"), sources.take(file()).contents().omitted().keySet());
    Files.delete(file());

    String refusal = refusal(sources.down("store-1-0"));
    assertTrue(refusal.endsWith("are unavailable (store-4-0 waits for `joined`)"), refusal);
  }

  @Test
  void aNodeThatRefusesTheCopyIsOmitted() throws IOException {
    BackupSources sources = serve(SHELF).serve("store-2-0", new Recovering());
    assertEquals(
        "store-2-0 cannot be copied: it is recovering",
        sources.take(file()).contents().omitted().firstEntry().getValue().reason());
  }

  private static final class Recovering implements PausableNode {
    @Override
    public CompletableFuture<Copy> pause(Extent extent) {
      return CompletableFuture.failedFuture(new IOException("it is recovering"));
    }

    @Override
    public void resume() {}

    @Override
    public void endCopies() {}
  }

  @Test
  void aMissingPermissionIsNotAFailureOfTheNode() throws IOException {
    Endpoint forbidden =
        millisMax -> {
          throw new Endpoint.ForbiddenException("status 403");
        };
    assertEquals(
        "store-1-0 cannot be reached: status 403",
        refusal(serve(SHELF).at("store-1-0", forbidden)));
  }

  @Test
  void aBackupOfAllNodesOmitsNone() throws IOException {
    BackupWriter writer = serve(SHELF).down("store-1-0").writer();
    assertThrows(
        IOException.class, () -> writer.take(BackupWriter.Coverage.ALL_NODES, Backup.to(file())));
    assertFalse(Files.exists(file()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"recovers from peers;", "survives 2"})
  void aRestoreNeedsTheSameDeclarations(String declaration) throws IOException {
    var _ = serve(SHELF).down("store-1-0").take(file());
    Plan weaker = plan(SHELF.replace(declaration, ""));
    Path nodes = directory.resolve("nodes");

    String refusal =
        String.valueOf(
            assertThrows(IOException.class, () -> BackupIT.restore(file(), weaker, nodes))
                .getMessage());
    assertTrue(
        refusal.startsWith("the backup omits store[1], which this program cannot rebuild"),
        refusal);
    assertFalse(Files.exists(nodes));
  }

  /** The kernel accepts connections for a frozen process. */
  @Test
  @Tag("slow-storage")
  void aFrozenNodeIsOmittedBeforeTheOthersPause() throws IOException {
    try (ServerSocket frozen = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      BackupSources sources =
          serve(SHELF).at("store-0-0", BackupSources.loopback(frozen.getLocalPort()));
      assertEquals(
          "store-0-0 did not respond within 10 s",
          sources.take(file()).contents().omitted().firstEntry().getValue().reason());
    }
  }

  /** A replica that is cut off keeps its old state, and does not learn that it is behind. */
  @Test
  @Tag("slow-storage")
  void aReadyReplicaBehindTheTrimmedLogIsNotEnough() throws Exception {
    Plan plan = LibraryPlans.written("kv");
    MemoryNetwork earlier = run(plan.placement(), 10);
    BackupSources sources = serve(plan, run(plan.placement(), 100)).down("replica-1-0");
    assertEquals(Set.of("replica-1-0"), sources.take(file()).contents().omitted().keySet());
    Files.delete(file());

    for (String replica : List.of("replica-0-0", "replica-2-0")) {
      MemoryWal cutOff = earlier.logs().tailMap(replica).firstEntry().getValue();
      sources.serve(replica, cutOff.withReadiness(Optional::empty));
    }
    String refusal = refusal(sources);
    Matcher slots =
        Pattern.compile("only reached slot (\\d+), and the log is trimmed below slot (\\d+)$")
            .matcher(refusal);
    assertTrue(slots.find(), refusal);
    // In both runs, the retries of the first request take equally many slots.
    assertEquals(
        100 - 10, Long.parseLong(slots.group(2)) - Long.parseLong(slots.group(1)), refusal);

    // `kubectl dedalus replace` makes the same check.
    LogCoverage coverage = LogCoverage.of(plan.placement()).orElseThrow();
    Map<String, Endpoint> running = new TreeMap<>(sources.writer().endpoints());
    running.remove("replica-1-0");
    String gap =
        coverage
            .objectionToLosing(new PhysicalNode("replica", "replica", 1, 0), running)
            .orElseThrow();
    assertTrue(refusal.endsWith(gap), gap);
    assertEquals(
        Optional.empty(),
        coverage.objectionToLosing(
            new PhysicalNode("replica", "replica", 0, 0),
            serve(plan, earlier).writer().endpoints()));
  }

  /** Runs requests, and then a simulated second in which the log is trimmed. */
  private static MemoryNetwork run(Placement placement, int requests) throws Exception {
    MemoryNetwork network = MemoryNetwork.logged(placement, 1);
    new MemoryClients(placement, network, 1).await(requests);
    for (long end = network.now() + 1_000_000_000L; network.now() < end; ) {
      network.round();
    }
    return network;
  }
}
