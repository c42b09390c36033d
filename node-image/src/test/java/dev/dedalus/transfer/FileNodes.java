package dev.dedalus.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.admin.backup.BackupArchive;
import dev.dedalus.admin.backup.BackupDestination;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.wal.DirectoryDisk;
import dev.dedalus.wal.Disk;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** The two replicas of a {@link ShardedStore}, whose snapshots are files of random bytes. */
final class FileNodes implements PausableNode {
  final Plan plan;
  private final Path file;

  FileNodes(Path directory, int bytes) throws IOException {
    CheckedProgram program = ShardedStore.program(ShardedStore.TEXT);
    plan =
        ((PlanResult.Planned)
                Planner.follow(program, Workload.equalShares(program), Goals.NONE, List.of()))
            .plan();
    file = directory.resolve("snapshot");
    SplittableRandom random = new SplittableRandom(1);
    byte[] piece = new byte[1 << 20];
    try (OutputStream out = Files.newOutputStream(file)) {
      for (int left = bytes; left > 0; left -= piece.length) {
        random.nextBytes(piece);
        out.write(piece, 0, Math.min(left, piece.length));
      }
    }
  }

  Set<String> names() {
    return Backup.hosts(plan.placement()).keySet();
  }

  @Override
  public CompletableFuture<Copy> pause(Extent extent) {
    try (Disk disk = DirectoryDisk.look(file.resolveSibling("."))) {
      return CompletableFuture.completedFuture(
          new Copy(CompletableFuture.completedFuture(disk.open("snapshot"))));
    } catch (IOException failed) {
      return CompletableFuture.failedFuture(failed);
    }
  }

  @Override
  public void resume() {}

  @Override
  public void endCopies() {}

  /** Returns a destination that runs an action once, in the middle of the first snapshot. */
  static BackupDestination interrupting(Path backup, Runnable action) {
    return manifest -> {
      BackupDestination.Pending pending = Backup.to(backup).open(manifest);
      OutputStream out =
          new FilterOutputStream(pending.out()) {
            private long bytesBefore = 100_000;

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
              if (bytesBefore > 0 && bytesBefore <= length) {
                action.run();
              }
              bytesBefore -= length;
              out.write(bytes, from, length);
            }
          };
      return new Redirected(pending, out);
    };
  }

  private record Redirected(BackupDestination.Pending pending, OutputStream out)
      implements BackupDestination.Pending {
    @Override
    public BackupDestination.Stored commit() throws IOException {
      return pending.commit();
    }

    @Override
    public void close() throws IOException {
      pending.close();
    }
  }

  /** Requires that a backup has the snapshot of each node. */
  void assertIn(Path backup) throws IOException {
    Path copy = file.resolveSibling("copy");
    try (BackupArchive archive = BackupArchive.open(backup, "the backup")) {
      assertEquals(names(), archive.nodes().keySet());
      for (String node : names()) {
        try (OutputStream out = Files.newOutputStream(copy)) {
          archive.write(node, out);
        }
        assertEquals(-1, Files.mismatch(file, copy), node);
      }
    }
  }
}
