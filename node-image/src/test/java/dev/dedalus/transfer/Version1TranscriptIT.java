package dev.dedalus.transfer;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.PreCopyTransfer;
import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.placement.Placement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Coordinators and nodes still exchange the lines that released versions send and expect. */
@Timeout(120)
class Version1TranscriptIT {
  /** Recorded between a coordinator and nodes of version 1. It must never be regenerated. */
  private static final Path TRANSCRIPT =
      Path.of("src/test/resources/dev/dedalus/transfer/copy-protocol-1.txt");

  private static final String NODE = "replica-0-0";

  @TempDir private Path scratch = Path.of("");
  @TempDir private Path directory = Path.of("");

  @Test
  void bothEndsOfAMigrationFollowTheTranscript() throws Exception {
    Placement from = ShardedStore.placement(ShardedStore.TEXT, 4, 2);
    Placement to = ShardedStore.placement(ShardedStore.CONVERTED, 8, 1);
    SourceNodes sources = new SourceNodes(from, scratch).change(400, 200);
    try (LoopbackNodes nodes = new LoopbackNodes()) {
      Map<String, Endpoint> old = Version1Endpoint.of(nodes.serve(sources));
      Map<String, Endpoint> targets = Version1Endpoint.of(nodes.targets(to, directory));
      RestoreCoordinator coordinator =
          new RestoreCoordinator(
              LoopbackNodes.ID, Backup.hosts(to), targets, ShardedStore.conversion(from, to));
      try (PreCopyTransfer transfer =
          new PreCopyTransfer(coordinator, Optional.empty(), List.of())) {
        transfer.begin(sources.nodes(), old);
        var _ = sources.change(100, 200);
        transfer.follow();
        transfer.release();
      }
      nodes.awaitTargets();
      sources.assertConverted(to, directory);
      // The recorded deltas were larger, because they also deleted rows that were never copied.
      assertLinesMatch(
          Files.readString(TRANSCRIPT).replace("bytes 3584", "bytes (3072|3584)").lines(),
          ("# source\n" + transcript(old) + "# target\n" + transcript(targets)).lines());
    }
  }

  private static String transcript(Map<String, Endpoint> endpoints) {
    return assertInstanceOf(Version1Endpoint.class, endpoints.get(NODE)).transcript();
  }
}
