package dev.dedalus.operator.job;

import dev.dedalus.admin.backup.BackupArchive;
import dev.dedalus.admin.backup.ServedBackup;
import dev.dedalus.admin.s3.BackupStore;
import dev.dedalus.admin.s3.S3Url;
import dev.dedalus.admin.transfer.ReplicaPositions;
import dev.dedalus.admin.transfer.TransferContext;
import dev.dedalus.crds.Restore;
import dev.dedalus.crds.resource.ClusterRestore;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Conversion;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * Fetches the backup for one attempt at a {@link ClusterRestore}. A backup is downloaded and
 * checked completely before any node receives a row, so a damaged object changes nothing.
 *
 * @param secret the directory of the mounted Secret
 * @param download the file for the backup
 */
record RestoreRun(JobCluster cluster, JobSettings.Wanted wanted, Path secret, Path download) {
  /**
   * Finds the backup. The operator stores the result before any node receives rows. All attempts
   * therefore send the same backup, even if a later one appears in the meantime.
   */
  JobResult resolve() throws IOException {
    S3Url object = fetch();
    try (BackupArchive backup = open(object)) {
      return describe(backup, object);
    }
  }

  /**
   * Sends the backup, unless the result reports a misalignment.
   *
   * @param aligned the file that replaces the backup, if an earlier container has written it
   */
  JobResult restore(Path aligned, TransferContext context) throws IOException {
    String planName = Objects.requireNonNull(wanted.plan());
    JobCluster.Nodes nodes = cluster.nodes(planName);
    Placement placement = nodes.plan().placement();
    ClusterRestore restore =
        new ClusterRestore(
            cluster, cluster.protocol(), wanted.awaited(), planName, placement, nodes.endpoints());
    if (restore.isComplete()) {
      var _ = restore.release();
      return new JobResult(null, null);
    }
    Optional<S3Url> object = Files.exists(aligned) ? Optional.empty() : Optional.of(fetch());
    try (BackupArchive backup =
        object.isPresent()
            ? open(object.get())
            : BackupArchive.open(aligned, "the aligned backup")) {
      Conversion conversion = restore.conversionOf(backup, false);
      Optional<String> obstacle =
          ReplicaPositions.obstacleIn(backup, backup.program().logsBefore(placement.program()));
      if (obstacle.isPresent()) {
        return new JobResult(null, null, obstacle.get());
      }
      try (ServedBackup served = new ServedBackup(backup, context.network().orElseThrow())) {
        var _ = restore.send(served, conversion, context);
      }
      return object.isPresent() ? describe(backup, object.get()) : new JobResult(null, null);
    }
  }

  private S3Url fetch() throws IOException {
    S3Url url = cluster.settings().url();
    try (BackupStore store = cluster.settings().store(secret)) {
      S3Url object = isLatest() ? store.latest(url) : store.find(url, wanted.backup());
      store.download(object, download);
      return object;
    }
  }

  private boolean isLatest() {
    return wanted.backup().equals(Restore.LATEST);
  }

  private BackupArchive open(S3Url object) throws IOException {
    BackupArchive backup = BackupArchive.open(download, object.toString());
    try {
      String id = backup.contents().id();
      if (!isLatest() && !id.equals(wanted.backup())) {
        throw new IOException(
            "%s contains backup %s instead of %s".formatted(object, id, wanted.backup()));
      }
      for (String node : backup.nodes().keySet()) {
        backup.write(node, OutputStream.nullOutputStream());
      }
      return backup;
    } catch (IOException unusable) {
      backup.close();
      throw unusable;
    }
  }

  private JobResult describe(BackupArchive backup, S3Url object) throws IOException {
    return new JobResult(
        JobResult.Backup.of(backup.contents(), object.toString(), Files.size(download)), null);
  }
}
